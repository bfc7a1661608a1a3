// A submission gets today's ids first, because a renamed item would otherwise lose its evidence, hints and dates.

import { findNearest } from '../../base/text/nearest.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { listExams } from '../../course/grading/exam.ts'
import { listGradedDrills, listGradedLabs } from '../../course/grading/parts.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { type Attempt, findAttempts } from '../../progress/journal/attempts.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { makeWorkspaceId, parseWorkspaceId } from '../../progress/store/workspace-id.ts'
import { type EditDecision, getLabId } from '../finding.ts'
import { mapItemIds, type Submission } from '../submission/submission.ts'

/** This type pairs a submission with its journal. */
export interface HandedIn {
  readonly submission: Submission
  readonly journal: readonly JournalLine[]
  /** These renames have been applied to the submission and to the journal. */
  readonly renames?: readonly Rename[] | undefined
}

/** An exam is renamed like a lab. The id of a drill begins with `drills`. */
type Kind = 'lab' | 'task' | 'check' | 'question' | 'drill'

/** The ids are `<lab>` or `<lab>.<name>`. */
interface Rename {
  readonly kind: Kind
  readonly from: string
  readonly to: string
}

const stripLabId = (id: string): string => id.slice(id.indexOf('.') + 1)

/** Ids from a submission go into lines that the instructor copies, so other texts are ignored. */
const isId = (text: string): boolean => /^[a-z0-9.-]{1,200}$/.test(text)

const unique = (ids: readonly string[]): readonly string[] => [...new Set(ids)]

/** Finds the id that the learner had. Values and causes are drawn by the original ids of exams and drills. */
export const findFormerId = ({ renames }: HandedIn, kind: Kind, id: string): string =>
  renames?.find((one) => one.kind === kind && one.to === id)?.from ?? id

const makeDrillItemId = (drill: string): string => `drills.${drill}`

const applyRenames = (handedIn: HandedIn, renames: readonly Rename[]): HandedIn => {
  if (renames.length === 0) return handedIn
  const { submission, journal } = handedIn
  const find = (kind: string, id: string) => renames.find((one) => one.kind === kind && one.from === id)?.to
  const labId = (lab: string): string => find('lab', lab) ?? lab
  const itemId = (kind: string, id: string): string => find(kind, id) ?? `${labId(getLabId(id))}.${stripLabId(id)}`
  const name = (kind: Kind, lab: string, old: string): string => stripLabId(itemId(kind, `${lab}.${old}`))
  const withKeys = <T>(record: Record<string, T>, rename: (key: string) => string): Record<string, T> =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [rename(key), value]))
  const drillId = (drill: string): string => stripLabId(itemId('drill', makeDrillItemId(drill)))
  const renameWorkspace = (line: JournalLine): JournalLine => {
    const { kind, name: exam } = parseWorkspaceId(line.workspace)
    return kind === 'exam' ? { ...line, workspace: makeWorkspaceId(kind, labId(exam)) } : line
  }
  const renameLine = (line: JournalLine): JournalLine => {
    if ('exam' in line) return { ...line, exam: labId(line.exam) }
    if ('drill' in line) return { ...line, drill: drillId(line.drill) }
    if (!('lab' in line)) return line
    const lab = labId(line.lab)
    if ('task' in line && line.task !== undefined) return { ...line, lab, task: name('task', line.lab, line.task) }
    if ('question' in line) return { ...line, lab, question: name('question', line.lab, line.question) }
    if (!('checks' in line)) return { ...line, lab }
    const solved = line.solved?.map((task) => name('task', line.lab, task))
    return { ...line, lab, solved, checks: withKeys(line.checks, (id) => name('check', line.lab, id)) }
  }
  const { labs, workspaces, asked } = submission
  const items = asked?.items.map((item) => ({ ...item, task: item.task && name('task', getLabId(item.id), item.task) }))
  return {
    renames: [...(handedIn.renames ?? []), ...renames],
    journal: journal.map((line) => renameWorkspace(renameLine(line))),
    submission: {
      ...mapItemIds({ ...submission, asked: asked && items && { ...asked, items } }, (id, kind) => itemId(kind, id)),
      labs: labs.map((id) => drillId(labId(id))),
      workspaces: workspaces?.map((workspace) => ({ ...workspace, labs: workspace.labs.map(labId) }))
    }
  }
}

/** These lists have the ids of one kind: in the submission, and in today's course. */
interface Ids {
  readonly kind: Kind
  readonly before: readonly string[]
  readonly today: readonly string[]
  /** Tells whether points depend on what has become of an id. */
  readonly matters: (id: string) => boolean
  /** This id is the best guess, if more than the ids is known. */
  readonly likely?: string | undefined
}

export interface RenameRules {
  readonly course: Course
  readonly drills: readonly Drill[]
  /** The course is edited if the learner handed in with another version of it. */
  readonly isEdited: boolean
  readonly decisions: readonly EditDecision[]
}

const listIds = ({ submission, journal }: HandedIn, lab: CourseLab, rules: RenameRules): readonly Ids[] => {
  const { isEdited, course } = rules
  const hintCost = course.file.grading?.hintCost ?? 0
  const ids = (names: readonly string[]) => unique(names).map((name) => `${lab.id}.${name}`)
  const idsOf = (items: readonly { readonly id: string }[]) => ids(items.map(({ id }) => id))
  const lines = journal.filter((line) => 'lab' in line && line.lab === lab.id)
  const answers = lines.filter((line) => line.event === 'answered')
  // With the instructor's own course, the submission has today's ids, and only its journal may have older ids.
  const items = isEdited ? submission.asked?.items.filter(({ id }) => getLabId(id) === lab.id) : undefined
  const checks = Object.keys(submission.claimed.outcomes).filter((id) => getLabId(id) === lab.id)
  const checked = ids(lines.flatMap((line) => (line.event === 'checked' ? Object.keys(line.checks) : [])))
  const questions = items?.filter(({ kind }) => kind === 'question').map(({ id }) => id)
  const tasks = ids(items?.flatMap(({ task }) => task ?? []) ?? [])
  const costly = ids(
    lines.flatMap((line) => (line.event === 'solved' || (line.event === 'hint' && hintCost > 0) ? line.task : []))
  )
  return [
    {
      kind: 'task',
      before: unique([...tasks, ...costly]),
      today: idsOf(lab.tasks),
      matters: (id) => costly.includes(id)
    },
    { kind: 'check', before: isEdited ? checks : checked, today: idsOf(lab.checks), matters: () => isEdited },
    {
      kind: 'question',
      before: questions ?? ids(answers.map(({ question }) => question)),
      today: idsOf(lab.quiz),
      matters: () => isEdited
    }
  ]
}

/** Finds the labs that have most of the checks and questions of a lab that is gone. */
const findSimilarLabs = ({ submission, journal }: HandedIn, id: string, course: Course): readonly string[] => {
  const answered = journal.flatMap((line) => (line.event === 'answered' && line.lab === id ? line.question : []))
  const checks = Object.keys(submission.claimed.outcomes).filter((check) => getLabId(check) === id)
  const names = unique([...checks.map(stripLabId), ...answered])
  const isSimilar = (lab: CourseLab): boolean =>
    2 * [...lab.checks, ...lab.quiz].filter((item) => names.includes(item.id)).length > names.length
  return listGradedLabs(course).flatMap((lab) => (!submission.labs.includes(lab.id) && isSimilar(lab) ? lab.id : []))
}

/** Lists the exams that the learner has not taken, beginning with the exam that opened nearest to the attempt. */
const findUntakenExams = (
  attempts: ReadonlyMap<string, Attempt>,
  { begunAt }: Attempt,
  course: Course
): readonly string[] => {
  const distanceOf = (opens: string): number => Math.abs(Date.parse(opens) - Date.parse(begunAt))
  return listExams(course)
    .filter(({ id }) => !attempts.has(id))
    .toSorted((first, second) => distanceOf(first.opens) - distanceOf(second.opens))
    .map(({ id }) => id)
}

/** Lists each lab that is gone, with the candidates for its new id. */
const listLabIds = (handedIn: HandedIn, { course, isEdited }: RenameRules): readonly Ids[] =>
  handedIn.submission.labs
    .filter((id) => isEdited && !course.parts.some((part) => part.id === id) && !findAttempts(handedIn.journal).has(id))
    .map((id) => ({ kind: 'lab', before: [id], today: findSimilarLabs(handedIn, id, course), matters: () => true }))

/** Lists each recorded drill that is gone. The candidates are the drills that are new or have the recorded cause. */
const listDrillIds = ({ submission, journal }: HandedIn, { course, drills }: RenameRules): readonly Ids[] => {
  const recorded = journal.flatMap((line) => {
    const recording = line.event === 'drill-ended' && submission.drills?.find(({ run }) => run === line.run)
    return recording ? { item: makeDrillItemId(line.drill), cause: recording.cause } : []
  })
  const isNew = (item: string): boolean => submission.asked?.items.every(({ id }) => id !== item) === true
  return recorded.flatMap(({ item, cause }): readonly Ids[] => {
    const names = listGradedDrills(course)
    if (names.includes(stripLabId(item))) return []
    const open = names.map(makeDrillItemId).filter((id) => !recorded.some((other) => other.item === id))
    const likely = [...open.filter(isNew), ...open].find((id) =>
      drills.some((drill) => drill.id === stripLabId(id) && drill.causes.some((one) => one.id === cause))
    )
    return [
      {
        kind: 'drill',
        before: [item],
        today: open.filter((id) => id === likely || isNew(id)),
        matters: () => true,
        likely
      }
    ]
  })
}

/** Pairs the ids that are gone with the new ids. A pair that the instructor has not confirmed gets a finding. */
const pairIds = ({ kind, before, today, matters, likely }: Ids, decisions: readonly EditDecision[]) => {
  const allGone = before.filter((id) => isId(id) && !today.includes(id))
  const renames = decisions.flatMap(({ item, to }): readonly Rename[] =>
    to !== undefined && allGone.includes(item) && today.includes(to) ? [{ kind, from: item, to }] : []
  )
  const isRemoved = (id: string): boolean => decisions.some(({ action, item }) => action === 'regrade' && item === id)
  const gone = allGone.filter((id) => !isRemoved(id) && !renames.some(({ from }) => from === id))
  const added = today.filter((id) => !before.includes(id) && !renames.some(({ to }) => to === id))
  const guess = (id: string): string | undefined => {
    if (likely !== undefined) return likely
    if (gone.length === added.length) return added[gone.indexOf(id)]
    const name = findNearest(stripLabId(id), added.map(stripLabId))
    return added.find((other) => stripLabId(other) === name)
  }
  const open = added.length === 0 ? [] : gone.filter(matters).map((item) => ({ item, to: guess(item) }))
  return {
    renames: [...renames, ...open.flatMap(({ item, to }) => (to === undefined ? [] : { kind, from: item, to }))],
    findings: open.map(
      ({ item, to }): SubmissionFinding => ({ code: 'edited-item', why: 'renamed', item, ...(to && { to }) })
    )
  }
}

/** A guessed rename counts for the points that are shown while the grade is held. */
const renameAll = (handedIn: HandedIn, all: readonly Ids[], decisions: readonly EditDecision[]) => {
  const pairs = all.map((ids) => pairIds(ids, decisions))
  const renames = pairs.flatMap((paired) => paired.renames)
  return { ...applyRenames(handedIn, renames), findings: pairs.flatMap(({ findings }) => findings) }
}

/** Gives the exams of a whole submission today's ids. */
export const applyTodaysExamIds = (
  original: HandedIn,
  { course, isEdited, decisions }: Omit<RenameRules, 'drills'>
) => {
  const attempts = findAttempts(original.journal)
  const gone = [...attempts.values()].filter(
    ({ exam }) => isEdited && original.submission.labs.includes(exam) && !course.parts.some(({ id }) => id === exam)
  )
  const all = gone.map((attempt): Ids => {
    const today = findUntakenExams(attempts, attempt, course)
    return { kind: 'lab', before: [attempt.exam], today, matters: () => true, likely: today[0] }
  })
  return renameAll(original, all, decisions)
}

/** Gives the labs, items and drills of the homework, or of one exam, today's ids. */
export const applyTodaysIds = ({ submission, journal }: HandedIn, rules: RenameRules) => {
  const withLabs = renameAll({ submission, journal }, listLabIds({ submission, journal }, rules), rules.decisions)
  const labs = listGradedLabs(rules.course).filter(({ id }) => withLabs.submission.labs.includes(id))
  const ofItems = labs.flatMap((lab) => listIds(withLabs, lab, rules))
  const renamed = renameAll(withLabs, [...ofItems, ...listDrillIds(withLabs, rules)], rules.decisions)
  return {
    ...renamed,
    hasRenames: renamed.renames !== undefined,
    findings: [...withLabs.findings, ...renamed.findings]
  }
}
