import { findGroup, getOnlyItemId, nameParts, type Part, partGroups } from '../../course/grading/parts.ts'
import type { Adjustment, SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { ChallengeResult } from '../../progress/journal/challenges.ts'
import { type Grade, joinGroups, type LabGrade, makeEmptyGrade } from '../../progress/score/grade.ts'
import { findTopWeight, settleDoubt } from '../finding.ts'
import { sumHelp } from '../scoring/help.ts'
import { type CsvValue, toCsv } from '../table/csv.ts'
import { adjustGrade, findGivenCredit, isExcused, remarkOnAdjustments } from './adjustments.ts'
import { reportLateHandIns } from './after-deadline.ts'
import { listChallengeColumns } from './challenge-results.ts'
import { type ComparedSubmission, createStudentKey } from './compare.ts'
import { findCountedResult, getHandInTime, sortNewestFirst } from './counted.ts'
import { type CountingRules, lacksVerdicts, weighFindings } from './held-back.ts'
import { toComparable } from './names.ts'
import { createStudentFinder, createStudentGuesser, type Enrolled, type FindStudent } from './roster.ts'
import { mapUngradedFiles } from './ungraded.ts'

/**
 * A `graded` grade is ready to use, and a `withheld` grade needs a person's look first. A `missing` student submitted
 * nothing that could be graded, and an `excused` student is excused from all requested labs.
 */
export type Standing = 'graded' | 'withheld' | 'missing' | 'excused'

/** A row is one student of a class. */
export interface GradebookRow {
  readonly enrolled: Enrolled
  readonly standing: Standing
  /** This file is the newest submission that counts. */
  readonly file?: string
  readonly submittedAt?: string
  /** The grade covers the requested labs that are not excused. A `missing` or `excused` student has no grade. */
  readonly grade?: Grade
  /** These labs were handed in, or graded by the instructor. The other labs have no result, which is not 0. */
  readonly graded: readonly string[]
  readonly findings: readonly SubmissionFinding[]
  /** The list has all files of the student, newest first. */
  readonly files: readonly GradedSubmission[]
  /** This file seems to belong to a missing student, but could not be read or was rejected. */
  readonly ungraded?: ComparedSubmission
  /** The map gives the file that counts for each lab. */
  readonly sources?: ReadonlyMap<string, GradedSubmission>
}

/** A gradebook has the students of the roster in the roster's order, and then the other students. */
export interface Gradebook {
  readonly rows: readonly GradebookRow[]
  /** These files could not be read, so their students are unknown. */
  readonly refused: readonly ComparedSubmission[]
  /** The list has every file with its findings. */
  readonly judged: readonly ComparedSubmission[]
}

export type GradedSubmission = Extract<ComparedSubmission, { kind: 'graded' }>

export interface Scope extends CountingRules {
  /** The instructor asks for these parts. */
  readonly parts: readonly Omit<Part, 'title'>[]
  readonly adjustments: readonly Adjustment[]
}

const listNamed = ({ grade }: GradebookRow, name: string): readonly LabGrade[] =>
  grade?.labs.filter(({ id, group }) => id === name || group === name) ?? []

/** Finds the result of a part, or the sum of a group in which a part has a result. */
export const findLabGrade = (row: GradebookRow, name: string): LabGrade | undefined => {
  const named = listNamed(row, name)
  if (!named.some(({ id }) => row.graded.includes(id))) return undefined
  return named.find(({ id }) => id === name) ?? joinGroups(named)[0]
}

export const listAdjustments = ({ findings }: GradebookRow): readonly Adjustment[] =>
  findings.flatMap((finding) => (finding.code === 'adjusted' ? finding.adjustment : []))

/** Tells whether the instructor has given the points of a part, or of each part of a group. */
export const isSetByHand = (row: GradebookRow, name: string): boolean => {
  const [named, adjustments] = [listNamed(row, name), listAdjustments(row)]
  return named.length > 0 && named.every(({ id }) => findGivenCredit(adjustments, id) !== undefined)
}

/** Makes a gradebook of submissions. Without a roster, it has all students who submitted something. */
export const buildGradebook = (
  all: readonly ComparedSubmission[],
  roster: readonly Enrolled[] | undefined,
  { adjustments, ...scope }: Scope
): Gradebook => {
  const find = createStudentFinder(roster ?? [])
  const likely = createStudentGuesser(roster ?? [])
  const known = new Set(roster?.map(({ student }) => toComparable(student)))
  const compared = roster === undefined ? all : all.map((one) => comparedToRoster(one, find, likely))
  const keyOf = createStudentKey(find)
  const exceptions = Map.groupBy(adjustments, ({ student }) => toComparable(find(student)?.student ?? student))
  const files = Map.groupBy(compared.filter(isGraded), keyOf)
  const labs = scope.parts.map(({ id }) => id)
  const judged = compared.map((file): ComparedSubmission => {
    if (!isGraded(file)) return file
    const key = keyOf(file)
    const work = { ...scope, labs, files: files.get(key) ?? [], adjustments: exceptions.get(key) ?? [] }
    const findings = weighFindings(work, file)
    // Only all files together show which labs a student lacks, so that finding belongs to the row.
    return { ...file, findings: findings.filter(({ code }) => code !== 'labs-missing') }
  })
  const byStudent = Map.groupBy(judged.filter(isGraded), keyOf)
  const strangers = [...byStudent]
    .flatMap(([name, [one]]) => (one === undefined || known.has(name) ? [] : [{ student: one.regraded.student }]))
    .sort((one, other) => byNumber.compare(one.student, other.student))
  const ungradedOf = mapUngradedFiles(roster ?? [], judged)
  const rows = [...(roster ?? []), ...strangers].map((one) => {
    const key = toComparable(one.student)
    const row = rowOf(one, byStudent.get(key) ?? [], { ...scope, adjustments: exceptions.get(key) ?? [] })
    const ungraded = row.standing === 'missing' ? ungradedOf.get(one) : undefined
    return ungraded ? { ...row, ungraded, findings: [...row.findings, ...ungraded.findings] } : row
  })
  return { rows, refused: judged.filter(({ kind }) => kind === 'refused'), judged }
}

const isGraded = (one: ComparedSubmission): one is GradedSubmission => one.kind === 'graded'

/** The collator sorts numbers in names as numbers: s-2 comes before s-10. */
const byNumber = new Intl.Collator('en', { numeric: true })

const comparedToRoster = (
  one: ComparedSubmission,
  find: FindStudent,
  likelyFor: (typed: string) => string | undefined
): ComparedSubmission => {
  if (one.kind === 'refused') return one
  const { student, fingerprints } = one.regraded
  const enrolled = find(student)
  if (enrolled === undefined) {
    const likely = likelyFor(student)
    const finding = { code: 'not-in-roster', student, ...(likely === undefined ? {} : { likely }) } as const
    return { ...one, findings: [...one.findings, finding] }
  }
  const isOther = enrolled.seed !== undefined && enrolled.seed !== fingerprints.seed
  return isOther ? { ...one, findings: [...one.findings, { code: 'seed-not-assigned', student }] } : one
}

/** Takes each lab's result from the file in which it counts. @param scope has the adjustments of this student */
const rowOf = (
  enrolled: Enrolled,
  own: readonly GradedSubmission[],
  { parts, adjustments, counts }: Scope
): GradebookRow => {
  const results = parts
    .filter(({ id }) => !isExcused(adjustments, id))
    .map((part) => {
      const { id } = part
      const { source, lab = makeEmptyGrade(part), findings = [] } = findCountedResult(own, id, counts) ?? {}
      const isGiven = findGivenCredit(adjustments, id) !== undefined
      return {
        part,
        source,
        lab,
        isGiven,
        hasResult: source !== undefined || isGiven,
        findings: isGiven ? [] : findings
      }
    })
  const files = sortNewestFirst(own)
  const adjusted = remarkOnAdjustments(adjustments, parts)
  if (results.length === 0 && parts.length > 0)
    return { enrolled, files, standing: 'excused', graded: [], findings: adjusted }
  const graded = results.flatMap(({ hasResult, lab }) => (hasResult ? lab.id : []))
  // A file of another course may have none of the labs. That file needs a look while a result is missing.
  const isStray = ({ findings }: GradedSubmission): boolean =>
    graded.length < results.length && findings.some(({ code, settled }) => code === 'other-course' && !settled)
  const sources = files.filter((file) => results.some(({ source }) => source === file) || isStray(file))
  if (graded.length + sources.length === 0) return { enrolled, files, standing: 'missing', graded, findings: adjusted }
  const lacking = nameParts(
    results.flatMap(({ hasResult, part }) => (hasResult ? [] : part)),
    parts
  )
  const ofFiles = files.flatMap((file) => {
    if (isStray(file) || results.some(({ source, isGiven }) => source === file && !isGiven)) return file.findings
    // No points come from this file, so only its missing verdicts can hold the grade back.
    const notes = sources.includes(file) ? file.findings.filter((finding) => !lacksVerdicts(finding)) : []
    return [...notes.map(settleDoubt), ...file.findings.filter(lacksVerdicts)]
  })
  const findings: readonly SubmissionFinding[] = [
    ...new Map(ofFiles.map((finding) => [JSON.stringify(finding), finding])).values(),
    ...(lacking.length > 0 ? [{ code: 'labs-missing', labs: lacking } as const] : []),
    ...results.flatMap((result) => result.findings),
    ...reportLateHandIns(
      enrolled.student,
      own,
      results.filter(({ isGiven }) => !isGiven),
      adjustments
    ),
    ...adjusted
  ]
  const labs = results.map(({ lab }) => lab)
  const [newest] = sources
  return {
    enrolled,
    files,
    sources: new Map(results.flatMap(({ lab, source }) => (source ? [[lab.id, source]] : []))),
    standing: findTopWeight(findings) === 'withheld' ? 'withheld' : 'graded',
    ...(newest && { file: newest.file, submittedAt: getHandInTime(newest) }),
    grade: adjustGrade(labs, adjustments),
    graded,
    findings
  }
}

const helpCells = ({ grade }: GradebookRow): readonly CsvValue[] => {
  if (grade === undefined) return ['', '', '']
  const { hints, revealedPoints, revealedTasks } = sumHelp(grade.labs)
  return [hints, revealedPoints, revealedTasks.join(' ')]
}

const challengeCell = (result: ChallengeResult | undefined): CsvValue => {
  if (result?.passedAt === undefined) return result ? 'not passed' : ''
  if (result.isCauseNamed) return 'cause named'
  return result.help === 0 ? 'passed' : `help ${result.help}`
}

/** Formats the gradebook as CSV. The column names are for programs, and are the same in every language. */
export const formatGradebookCsv = (
  { rows }: Gradebook,
  parts: readonly Pick<Part, 'id' | 'kind' | 'source'>[],
  words: { readonly finding: (finding: SubmissionFinding) => string }
): string => {
  const challenges = listChallengeColumns(rows)
  const members = parts.filter(findGroup)
  const labs = [
    ...parts.flatMap((part) => (findGroup(part) ? [] : part.id)),
    ...partGroups.filter((group) => members.some((part) => findGroup(part) === group))
  ]
  const creditCell = (row: GradebookRow, id: string): CsvValue =>
    row.standing === 'withheld' && !isSetByHand(row, id) ? '' : (findLabGrade(row, id)?.credit ?? '')
  return toCsv(
    [
      'student',
      'name',
      'email',
      'standing',
      'credit',
      'points',
      'possible',
      ...labs,
      'submitted',
      'file',
      'remarks',
      'hints',
      'revealed_points',
      'revealed_tasks',
      ...challenges.map(({ name }) => name),
      // The name of a challenge is taken by the column that says how it was passed.
      ...members.map(getOnlyItemId)
    ],
    rows.map((row, index): readonly CsvValue[] => [
      row.enrolled.student,
      row.enrolled.name ?? '',
      row.enrolled.email ?? '',
      row.standing,
      // A number could be copied as a grade.
      row.standing === 'withheld' ? '' : (row.grade?.credit ?? ''),
      row.grade?.points ?? '',
      row.grade?.possible ?? '',
      ...labs.map((id) => creditCell(row, id)),
      row.submittedAt ?? '',
      row.file ?? row.ungraded?.file ?? '',
      row.findings.map((finding) => words.finding(finding)).join(' '),
      ...helpCells(row),
      ...challenges.map(({ cells }) => challengeCell(cells[index])),
      ...members.map(({ id }) => creditCell(row, id))
    ])
  )
}
