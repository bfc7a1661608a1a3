// A class knows more than its submissions do: who wrote them, and why some are missing.

import { existsSync } from 'node:fs'
import { findExam } from '../course/grading/exam.ts'
import { findAllowance } from '../grading/gradebook/adjustments.ts'
import type { AskedResults, ClassRecords, KnownClass } from '../grading/gradebook/class-records.ts'
import type { ComparedSubmission } from '../grading/gradebook/compare.ts'
import type { Gradebook, GradebookRow } from '../grading/gradebook/gradebook.ts'
import { createStudentFinder, type Enrolled } from '../grading/gradebook/roster.ts'
import { exportPublicKey, loadSigningKey } from '../grading/submission/key.ts'
import type { Messages } from '../i18n/messages.ts'
import type { SubmissionFinding } from '../i18n/subjects/submission-finding.ts'
import type { Home } from '../progress/store/home.ts'
import { findAdjustmentsFile } from './adjustments.ts'
import { type ClassAttempt, findAttemptError, listClassAttempts, readAttemptOrError } from './exam/attempt.ts'
import { findUnusedMinutes } from './exam/clock.ts'
import { type ClassMember, type ClassRegister, locateFetchedHome, readClass, readEndedClasses } from './store.ts'

/** Lists the learners without their logins. */
export const listRoster = ({ learners }: Pick<ClassRegister, 'learners'>): readonly Enrolled[] =>
  learners.map(({ student, name, email, username }) => ({
    student,
    ...(name && { name }),
    ...(email && { email }),
    ...(username && { username })
  }))

const isUsualInClass = (finding: SubmissionFinding): boolean =>
  finding.code === 'other-content' || finding.code === 'twice'

const readPublicKeys = async (home: Home, learners: readonly ClassMember[]): Promise<readonly string[]> => {
  const homes = learners.map((learner) => locateFetchedHome(home, learner)).filter(({ key }) => existsSync(key))
  return (await Promise.all(homes.map(loadSigningKey))).map(exportPublicKey)
}

/** Finds the removed class that wrote these files. A dispute after the term has to find the same gradebook. */
const findEndedClass = async (home: Home, files: readonly ComparedSubmission[]): Promise<ClassRegister | undefined> => {
  for (const register of await readEndedClasses(home)) {
    const keys = await readPublicKeys(home, register.learners)
    if (files.some((file) => file.kind === 'graded' && keys.includes(file.regraded.fingerprints.key))) return register
  }
  return undefined
}

/** Files from the instructor's machine need no remark that the course has changed, or that a lab was graded again. */
export const dropUsualClassFindings = async (
  home: Home,
  all: readonly ComparedSubmission[]
): Promise<readonly ComparedSubmission[]> => {
  const classes = [await readClass(home), ...(await readEndedClasses(home))]
  const keys = await readPublicKeys(
    home,
    classes.flatMap((register) => register?.learners ?? [])
  )
  return all.map((one) =>
    one.kind === 'graded' && keys.includes(one.regraded.fingerprints.key)
      ? { ...one, findings: one.findings.filter((finding) => !isUsualInClass(finding)) }
      : one
  )
}

interface Asked extends AskedResults {
  readonly home: Home
}

const whyNoResult = async (
  { home, course, messages }: Asked,
  learner: ClassMember,
  lab: string
): Promise<string | undefined> => {
  const exam = findExam(course, lab)
  const attempt = exam && (await readAttemptOrError(home, learner, lab))
  if (exam && attempt === undefined)
    return Date.now() < Date.parse(exam.closes) ? undefined : messages.class.exam.notTaken
  const text = attempt && findAttemptError(lab, attempt)?.render(messages)
  return text ? messages.cli.sentences([text.message, text.fix]) : learner.ungraded?.[lab]
}

/** Lists the remarks on a saved exam. `extraMinutes` is the present value in the adjustments. */
export const listExamRemarks = (
  attempt: ClassAttempt,
  extraMinutes: number | undefined,
  { class: { exam: words } }: Messages
): readonly string[] => {
  const unused = findUnusedMinutes(attempt, extraMinutes)
  return [
    ...(attempt.isThawedEarly ? [words.thawedEarly] : []),
    ...(unused > 0 ? [words.unusedMinutes(unused)] : []),
    ...(attempt.reopenings ?? []).map(words.wasReopened)
  ]
}

/** Adds to each learner's row why a result is missing, and what has happened in exams. */
export const addMissingResultReasons = async (
  gradebook: Gradebook,
  register: ClassRegister,
  asked: Asked
): Promise<Gradebook> => {
  const find = createStudentFinder(register.learners)
  const explain = async (row: GradebookRow): Promise<GradebookRow> => {
    const { student } = row.enrolled
    const learner = register.learners.find((one) => one.student === find(student)?.student)
    const isExcused = (lab: string): boolean =>
      row.findings.some(
        (one) => one.code === 'adjusted' && one.adjustment.kind === 'excused' && one.adjustment.lab === lab
      )
    const lacking = learner ? asked.labs.filter((lab) => !row.graded.includes(lab) && !isExcused(lab)) : []
    const reasons = await Promise.all(lacking.map((lab) => learner && whyNoResult(asked, learner, lab)))
    const findings = [...Map.groupBy(lacking, (_, index) => reasons[index])].flatMap(([why, labs]) =>
      why === undefined ? [] : ({ code: 'no-result', student, labs, why } as const)
    )
    const extra = findAllowance(
      row.findings.flatMap((finding) => (finding.code === 'adjusted' ? finding.adjustment : []))
    )?.extraMinutes
    const remarks = (learner ? await listClassAttempts(asked.home, learner) : [])
      .filter(({ exam }) => asked.labs.includes(exam))
      .flatMap(({ exam, ...attempt }) =>
        listExamRemarks(attempt, extra, asked.messages).map(
          (remark) => ({ code: 'exam-remark', student, exam, remark }) as const
        )
      )
    // The learners of a class submit nothing: the instructor grades.
    const own = row.findings.map((one) =>
      learner && one.code === 'labs-missing' ? { ...one, isInClass: true as const } : one
    )
    return { ...row, findings: [...own, ...findings, ...remarks] }
  }
  return { ...gradebook, rows: await Promise.all(gradebook.rows.map(explain)) }
}

/** Gives a gradebook what the classes of a home know. */
export const openClassRecords = (home: Home): ClassRecords => {
  const describe = (register: ClassRegister | undefined): KnownClass | undefined =>
    register && {
      learners: listRoster(register),
      addReasons: (gradebook, asked) => addMissingResultReasons(gradebook, register, { ...asked, home })
    }
  return {
    adjustmentsFile: findAdjustmentsFile(home),
    findPresent: async () => describe(await readClass(home)),
    findEnded: async (files) => describe(await findEndedClass(home, files)),
    dropUsualFindings: (files) => dropUsualClassFindings(home, files)
  }
}
