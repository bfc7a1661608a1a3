import * as z from 'zod'
import { version } from '../../base/version.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { reportLabs } from '../../checks/judge/report.ts'
import { addExamToId } from '../../course/grading/exam-ids.ts'
import { listGradedParts, nameParts } from '../../course/grading/parts.ts'
import type { Values } from '../../course/variables.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { findAttempts, listHomeworkLines } from '../../progress/journal/attempts.ts'
import type { ChallengeResult } from '../../progress/journal/challenges.ts'
import type { JournalLine, SubmittedJournal } from '../../progress/journal/journal.ts'
import { foldExamGrade } from '../../progress/score/exams.ts'
import { addSums, type Grade, type LabGrade } from '../../progress/score/grade.ts'
import { applyTodaysExamIds } from '../edits/renames.ts'
import { foldExamReport } from '../exam-report.ts'
import type { OpenedSubmission } from '../submission/seal.ts'
import type { Submission } from '../submission/submission.ts'
import { readSubmittedJournal } from '../submission/upgrade-submission.ts'
import { reportWrongResults, reportWrongTimes } from './doubts.ts'
import { reportExamDoubts } from './exams.ts'
import type { GradingContext } from './grading-context.ts'
import { packHistory } from './history.ts'
import { judgeWork } from './judge-work.ts'
import { upgradeOpenBookWork } from './upgrade-open-book.ts'
import { reportTooOld } from './versions.ts'
import { addExamToFinding, splitByWork } from './works.ts'

export type { GradingContext }

/** Two learners have none of these values in common, unless they share work. */
export interface Fingerprints {
  readonly key: string
  readonly lab: string
  /** These are the ids of all testbeds in the journal. An import adds the ids from the other computer. */
  readonly earlierLabs?: readonly string[]
  readonly seed: string
  readonly machines: readonly string[]
  /** This fingerprint is the first line of the journal. */
  readonly journal: string
}

/** An empty journal has this fingerprint. */
export const noJournal = JSON.stringify('')

/** The result has the grade of a submission, and the contradictions that were found in the submission. */
export interface Regraded {
  readonly student: string
  readonly createdAt: string
  /** The date is the end of an exam, or else the start of the hand-in. A file with only answers may have no date. */
  readonly datedAt?: string | undefined
  /** `class grade` has written the file, so its date says nothing about the student. */
  readonly isByInstructor?: true
  /** These parts were handed in. The grade has all parts of the course, and gives the other parts no points. */
  readonly handedIn: readonly string[]
  /** This time is `datedAt`, or else the time of the last probe run on the controllers. */
  readonly at: string
  readonly values: Values
  /** Each exam has its own values. The key is the id of the exam. */
  readonly examValues?: Readonly<Record<string, Values>>
  readonly fingerprints: Fingerprints
  /** `packHistory` makes this text. */
  readonly history: string
  readonly report: CheckReport
  /** The list has the same results for the homework and for each exam, with the ids of their own labs. */
  readonly works: readonly {
    readonly exam: string | undefined
    readonly report: CheckReport
    readonly values: Values
  }[]
  readonly secondLook?: Submission['secondLook']
  /** The list has the best result of each challenge that the student has tried. */
  readonly challenges?: readonly ChallengeResult[]
  readonly grade: Grade
  readonly findings: readonly SubmissionFinding[]
}

/**
 * Grades a submission from its evidence, with the instructor's course: parses the recorded output again, judges checks
 * and answers, and adds up the score. The results that the submission claims are only compared, except for items that
 * have changed since the hand-in.
 */
export const regradeSubmission = async (opened: OpenedSubmission, grading: GradingContext): Promise<Regraded> => {
  const { course, edits: decisions = [] } = grading
  const findings: SubmissionFinding[] = opened.isSigned ? [] : [{ code: 'signature' }]
  const chained = readJournalOrReport(opened.submission, findings)
  const isSameCourse = opened.submission.course.digest === grading.digest
  const isEdited = !isSameCourse && opened.submission.course.id === course.file.id
  const original = { submission: opened.submission, journal: chained.lines }
  const renamed = applyTodaysExamIds(original, { course, isEdited, decisions })
  const { submission, journal } = renamed
  const looks = [...submission.looks, ...(submission.workspaces ?? []).flatMap((workspace) => workspace.looks)]
  const { startedAt, savedAt, isByInstructor } = findOwnResult(looks, journal) ?? {}
  const at = startedAt ?? looks.at(-1)?.at ?? submission.createdAt
  const works = await Promise.all(
    upgradeOpenBookWork(splitByWork(renamed, course, decisions)).map((work) => judgeWork(work, grading, isEdited, at))
  )
  const [homework] = works
  const exams = works.flatMap(({ exam, handedIn, values }) => (exam && handedIn.length > 0 ? { id: exam, values } : []))
  const handedIn = [...(homework?.handedIn ?? []), ...exams.map(({ id }) => id)]
  const labs = works.flatMap(({ exam, grade }) => (exam ? foldExamGrade(exam, grade) : grade.labs))
  const ofHandIn = labs.filter(({ id }) => handedIn.includes(id))
  const report = reportLabs(
    works.flatMap((work) => (work.exam ? foldExamReport(work.exam, work.report) : work.report).labs),
    0
  )
  const withExam = (exam: string | undefined, finding: SubmissionFinding): SubmissionFinding =>
    exam ? addExamToFinding(exam, finding) : finding
  const changed = works.flatMap(({ exam, changedItems }) =>
    changedItems.map((id) => (exam ? addExamToId(exam, id) : id))
  )
  const [before, now] = [submission.claimed.credit, addSums(ofHandIn).credit]
  const isAsHandedIn = isSameCourse && works.every((work) => work.isAsHandedIn)
  findings.push(
    ...works.flatMap((work) => work.findings.map((finding) => withExam(work.exam, finding))),
    ...exams.flatMap(({ id }) => reportExamDoubts(journal, id)),
    ...(startedAt && savedAt ? [{ code: 'saved-later', startedAt, savedAt } as const] : []),
    ...reportCourseDifferences(submission, ofHandIn, grading),
    ...reportTooOld(submission, course.file.grading?.minVersion),
    ...reportWrongTimes({ ...submission, looks }, journal, grading.now),
    ...(isAsHandedIn ? reportWrongResults(submission, report, ofHandIn, listHomeworkLines(journal)) : []),
    ...renamed.findings,
    ...(isEdited && (changed.length > 0 || before !== now)
      ? [{ code: 'points-changed', before, now, items: changed } as const]
      : [])
  )
  const { student, createdAt, lab, seed } = submission
  const [exam] = handedIn.length === 1 ? exams : []
  const datedAt = z.iso.datetime().safeParse(exam && findAttempts(journal).get(exam.id)?.stoppedAt).data ?? startedAt
  const fingerprints = {
    key: opened.key,
    lab: lab.id,
    earlierLabs: chained.lines.flatMap((line) => (line.event === 'lab-created' ? line.id : [])),
    seed,
    machines: [...new Set(works.flatMap(({ machines }) => machines.map(({ id }) => id)))],
    journal: JSON.stringify(chained.lines[0] ?? '')
  }
  return {
    student,
    createdAt,
    datedAt,
    ...(isByInstructor && { isByInstructor }),
    handedIn,
    at: datedAt ?? at,
    values: homework?.values ?? {},
    examValues: Object.fromEntries(exams.map(({ id, values }) => [id, values])),
    fingerprints,
    history: packHistory(listHomeworkLines(chained.lines)),
    report,
    works: works.flatMap(({ exam, report, values }) => (report.labs.length > 0 ? { exam, report, values } : [])),
    secondLook: submission.secondLook,
    ...(homework?.challenges.length ? { challenges: homework.challenges } : {}),
    grade: { ...addSums(labs), labs },
    findings
  }
}

/** Finds a result of this hand-in. Unlike earlier hand-ins, it has a journal line after its first probe run. */
const findOwnResult = ([first]: Submission['looks'], journal: readonly JournalLine[]) => {
  const line = journal.filter((line) => line.event === 'checked').findLast(({ startedAt }) => startedAt !== undefined)
  return first && line && Date.parse(line.at) >= Date.parse(first.at) ? line : undefined
}

const readJournalOrReport = (submission: Submission, findings: SubmissionFinding[]): SubmittedJournal => {
  try {
    const chained = readSubmittedJournal(submission)
    if (chained.brokenAt !== undefined) findings.push({ code: 'journal', line: chained.brokenAt })
    return chained
  } catch {
    findings.push({ code: 'journal-unreadable' })
    return { lines: [] }
  }
}

const reportCourseDifferences = (
  { course: { id, digest }, quorate, claimed }: Submission,
  submitted: readonly LabGrade[],
  grading: GradingContext
): readonly SubmissionFinding[] => {
  const expected = grading.course.file.id
  const parts = listGradedParts(grading.course)
  const missing = nameParts(
    parts.filter((part) => !submitted.some((own) => own.id === part.id)),
    parts
  )
  if (id !== expected) return [{ code: 'other-course', found: id, expected }]
  const { possible } = addSums(submitted)
  return [
    ...(digest === grading.digest || possible === claimed.possible
      ? []
      : [{ code: 'other-total', found: claimed.possible, expected: possible } as const]),
    ...(digest === grading.digest ? [] : [{ code: 'other-content' } as const]),
    ...(quorate === version ? [] : [{ code: 'other-version', found: quorate, expected: version } as const]),
    ...(missing.length === 0 ? [] : [{ code: 'labs-missing', labs: missing } as const])
  ]
}
