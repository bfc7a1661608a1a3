// Ten learners with controllers, whose time ends in the same second.

import { quoteShellWord } from '../../../src/base/text/shell-word.ts'
import { locateExamHome, readClassAttempt } from '../../../src/class/exam/attempt.ts'
import { requireClass } from '../../../src/class/store.ts'
import { readAllLines } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { allowSeats, listenOnLoopback, newInstructor, newToken } from '../../class/instructor.ts'
import { inMinutes } from '../../course/with-grading.ts'
import { examId, fullPoints, work, writeSmallCourse } from '../../on-request/class/crash/crash.ts'
import type { BenchRow } from './measure.ts'

const students = Array.from({ length: 10 }, (_, index) => `s${index + 1}`)
const exam = examId(1)

/** Holds and grades the exam. @returns the milliseconds from its end until the last learner was stopped, and saved */
const holdExam = async () => {
  await allowSeats(students.length + 3)
  const stopListening = await listenOnLoopback()
  const opens = inMinutes(-5)
  const instructor = await newInstructor('bench-exam', (course) => writeSmallCourse(course, 1, { opens, minutes: 600 }))
  const tell = (text: string): void => void process.stderr.write(`         ${text}\n`)
  try {
    const small = ['--memory', '0.5', '--disk', '0.2', '--first-port', '22601']
    tell('building the seats')
    await instructor.succeed('class', 'create', ...students, ...small, '--server', await newToken({}, 'quorate-bench'))
    tell('beginning the exams')
    const holding = instructor.start('class', 'exam', exam)
    await holding.saw('Learners can begin')
    for (const student of students)
      await instructor.onExamDesk(student, `quorate exam --yes; quorate exec all -- sh -ec ${quoteShellWord(work)}`)
    // The exam closes for all at once.
    const home = locateHome(instructor.environment)
    const closes = inMinutes(4)
    writeSmallCourse(instructor.course, 1, { opens, closes, minutes: 600 })
    await instructor.succeed('class', 'add', '--yes')
    tell('saving')
    await holding.saw('Grading the exams')
    tell('grading')
    const began = performance.now()
    const { code, stderr } = await holding.done
    const graded = performance.now() - began
    if (code !== 0) throw new Error(stderr)
    const { learners } = await requireClass(home)
    const attempts = await Promise.all(learners.map((one) => readClassAttempt(home, one, exam)))
    const last = (times: readonly (string | undefined)[]): number =>
      Math.max(...times.map((time) => Date.parse(time ?? ''))) - Date.parse(closes)
    const journals = await Promise.all(learners.map((learner) => readAllLines(locateExamHome(home, learner, exam))))
    const stopped = last(journals.map((lines) => lines.find(({ event }) => event === 'exam-stopped')?.at))
    const saved = last(attempts.map((attempt) => attempt?.savedAt))
    const lost = students.filter((student) => !stderr.includes(`${student}: ${fullPoints} of ${fullPoints} points\n`))
    if (lost.length > 0) throw new Error(`${lost.join(', ')} lost points: ${stderr}`)
    return { stopped, saved, graded }
  } finally {
    await instructor.remove()
    await stopListening()
  }
}

let held: ReturnType<typeof holdExam> | undefined

const row = (what: string, key: keyof Awaited<ReturnType<typeof holdExam>>, budget?: number): BenchRow => ({
  what: `ten exams that end at once: ${what}`,
  unit: 'ms',
  budget,
  runs: 1,
  isLong: true,
  isOnlyByName: true,
  needsLab: false,
  run: async () => {
    held ??= holdExam()
    return (await held)[key]
  }
})

export const examRows: readonly BenchRow[] = [
  row('until the last desk has ended its shells', 'stopped', 10_000),
  row('until the last is saved', 'saved'),
  row('grading them, each with all points', 'graded')
]
