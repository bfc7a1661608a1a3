import { cpSync, existsSync, renameSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { discardTypedKeys } from '../../src/cli/output/confirm.ts'
import { en } from '../../src/i18n/en/index.ts'
import { readJournal } from '../../src/progress/journal/journal.ts'
import { readHand } from '../../src/progress/store/classroom.ts'
import { type Home, locateHome } from '../../src/progress/store/home.ts'
import { ensureLearner } from '../../src/progress/store/learner.ts'
import { followExam } from '../../src/testbed/exam/exam-notices.ts'
import { courseWith, inMinutes, openExam } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { key, Screen, Window, type WindowOptions } from './window.ts'

const patiently = { timeout: 20_000 }

const courseOf = (grading: string): string =>
  courseWith(grading, (folder) => cpSync('test/fixtures/courses/screens', folder, { recursive: true }))

const open = (folder: string, options: WindowOptions = {}): Promise<Window> =>
  Window.open({ course: relative('test/fixtures/courses', folder), lab: 'quorum', ...options })

const skipMinutes = (minutes: number): void => {
  vi.setSystemTime(Date.now() + minutes * 60_000)
  onTestFinished(() => void vi.useRealTimers())
}

const examOf = (lab: string, opens: number, closes: number): string =>
  `{ exams: [{ id: midterm, labs: [${lab}], opens: ${inMinutes(opens)}, closes: ${inMinutes(closes)}, minutes: 60 }] }`

const beganAgo = (minutes: number) => async (home: Home) =>
  writeFileSync(
    home.journal,
    `${JSON.stringify({ at: inMinutes(-minutes), previous: '', event: 'exam-begun', exam: 'midterm' })}\n`
  )

describe('`!` in a desk', () => {
  it('takes a sentence as the question, and runs none of its letters as a key', async () => {
    vi.stubEnv('QUORATE_GATE', '/none')
    const window = await Window.open({ lab: 'quorum' })
    await window.shows('Quorum: who may decide')
    window.press(`!why a quorum? 为什么${key.enter}`)
    await window.shows('Your hand is up', 'Quorum: who may decide')
    expect(await readHand(window.home)).toMatchObject({ question: 'why a quorum? 为什么' })
    expect((await readJournal(window.home)).filter(({ event }) => ['hint', 'answered'].includes(event))).toEqual([])
    window.press('!')
    await window.shows('why a quorum?', 'Ctrl-D lower')
    window.press('\u0004')
    await window.waitFor(() => !existsSync(window.home.hand))
  })
})

describe('an exam that opens', () => {
  it('leaves the learner in the lesson of another lab', async () => {
    const window = await open(courseOf(examOf('later', 10, 60)))
    await window.shows('Three nodes')
    skipMinutes(20)
    await window.shows('An exam is open: press E', 'Three nodes')
    window.press(key.right)
    await window.shows('ping -c 1')
    window.press('E')
    expect(await window.exited).toEqual({ target: 'exam', locale: 'en' })
  })

  it('covers the lesson of its own lab, ignores the keys for it, and gives it back at the end', async () => {
    const window = await open(courseOf(examOf('quorum', 10, 60)))
    await window.shows('Three nodes')
    skipMinutes(20)
    await window.shows('is closed, because it is part of the exam midterm')
    window.press(`qEy${key.enter}`)
    skipMinutes(50)
    await window.shows('Three nodes')
  })
})

it('an open UI in a desk follows each replacement of the course', async () => {
  vi.stubEnv('QUORATE_GATE', '/none')
  const link = join(folderWith({}), 'labs')
  const replaceCourse = (closesIn: number): void => {
    symlinkSync(courseOf(examOf('quorum', -9, closesIn)), `${link}.new`)
    renameSync(`${link}.new`, link)
  }
  replaceCourse(-1)
  const window = await Window.open({ course: relative('test/fixtures/courses', link) })
  await window.shows(/Quorum: who may decide +open/)
  replaceCourse(60)
  await window.shows(/Quorum: who may decide +locked/)
  replaceCourse(-1)
  await window.shows(/Quorum: who may decide +open/)
})

it('the lists of keys and of commands offer nothing that an exam refuses', async () => {
  const window = await open(courseOf(openExam('quorum')), { prepare: beganAgo(1), size: { columns: 120, rows: 70 } })
  await window.shows('E ends it')
  const refused = (['hint', 'build', 'repair', 'faults', 'handIn', 'drills', 'lesson'] as const).map(
    (command) => en.tui.keys[command].long
  )
  for (const [opening, title] of [
    ['?', en.tui.keys.first],
    ['x:', en.tui.palette.title]
  ] as const) {
    window.press(opening)
    await window.shows(title, en.tui.keys.exam.long)
    expect(refused.filter((words) => window.screen.text.includes(words))).toEqual([])
  }
})

describe("on the learner's own machine", () => {
  it('the UI warns before the end of an exam', async () => {
    const window = await open(courseOf(openExam('quorum')), { prepare: beganAgo(56) })
    await window.shows(/Your exam ends in \d minutes/)
  })

  it('a plain shell gets the warning and the end', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({}) })
    await ensureLearner(home)
    const courseFolder = courseOf(openExam('quorum'))
    skipMinutes(0)
    await beganAgo(56)(home)
    const told: string[] = []
    const tell = (text: string): void => {
      told.push(text)
      skipMinutes(3)
    }
    await followExam({ home, courseFolder, messages: en }, tell, new AbortController().signal)
    expect(told).toEqual([en.exam.warning(4), en.exam.warning(1), en.exam.isOver])
  })
})

it('keys that were typed for the UI do not reach the question after it', async () => {
  const { keys, stdin } = new Screen({ columns: 80, rows: 24 })
  keys.write('qE')
  const discarding = discardTypedKeys(new AbortController().signal, stdin)
  keys.write(`y${key.enter}`)
  await discarding
  keys.write('n')
  await vi.waitFor(() => expect(String(keys.read())).toBe('n'), patiently)
})
