// A submission gets today's ids first, because a renamed item would otherwise lose its evidence, hints and dates.

import type { Course, CourseLab } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { findExam, listExams, listGradedDrills, listGradedLabs } from '../../course/grading/exam.ts'
import { type Attempt, findAttempts } from '../../lab/store/attempts.ts'
import type { JournalLine } from '../../lab/store/journal-line.ts'
import { drillsPart } from '../../score/drills.ts'
import { findNearest } from '../../text/nearest.ts'
import { type EditDecision, getLabId, type SubmissionFinding } from '../finding.ts'
import type { Submission } from '../submission/submission.ts'

/** This type pairs a submission with its journal, in the form that `rewriteExamsAsLabs` returns. */
export interface HandedIn {
  readonly submission: Submission
  readonly journal: readonly JournalLine[]
  /** These renames have been applied to the submission and to the journal. */
  readonly renames?: readonly Rename[] | undefined
}

/** An exam is a lab here. A drill belongs to its exam, or to the lab `drills`. */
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

/** The journal names a drill of the homework without its lab. */
const makeDrillItemId = (drill: string): string => (drill.includes('.') ? drill : `${drillsPart}.${drill}`)

const applyRenames = (handedIn: HandedIn, renames: readonly Rename[]): HandedIn => {
  if (renames.length === 0) return handedIn
  const { submission, journal } = handedIn
  const find = (kind: string, id: string) => renames.find((one) => one.kind === kind && one.from === id)?.to
  const labId = (lab: string): string => find('lab', lab) ?? lab
  const itemId = (kind: string, id: string): string => find(kind, id) ?? `${labId(getLabId(id))}.${stripLabId(id)}`
  const name = (kind: Kind, lab: string, old: string): string => stripLabId(itemId(kind, `${lab}.${old}`))
  const withKeys = <T>(record: Record<string, T>, rename: (key: string) => string): Record<string, T> =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [rename(key), value]))
  const withCheck = <T extends { check: string }>(entry: T): T => ({ ...entry, check: itemId('check', entry.check) })
  const renameLine = (line: JournalLine): JournalLine => {
    if ('exam' in line) return { ...line, exam: labId(line.exam) }
    if ('drill' in line) {
      const item = itemId('drill', makeDrillItemId(line.drill))
      return { ...line, drill: getLabId(item) === drillsPart ? stripLabId(item) : item }
    }
    if (!('lab' in line)) return line
    const lab = labId(line.lab)
    if ('task' in line && line.task !== undefined) return { ...line, lab, task: name('task', line.lab, line.task) }
    if ('question' in line) return { ...line, lab, question: name('question', line.lab, line.question) }
    if (!('checks' in line)) return { ...line, lab }
    const solved = line.solved?.map((task) => name('task', line.lab, task))
    return { ...line, lab, solved, checks: withKeys(line.checks, (id) => name('check', line.lab, id)) }
  }
  const { labs, experiments, witnesses, excuses, claimed, asked } = submission
  const items = asked?.items.map((item) => ({
    ...item,
    id: itemId(item.kind, item.id),
    task: item.task && name('task', getLabId(item.id), item.task)
  }))
  return {
    renames: [...(handedIn.renames ?? []), ...renames],
    journal: journal.map(renameLine),
    submission: {
      ...submission,
      labs: labs.map(labId),
      workspaces: submission.workspaces?.map((workspace) => ({ ...workspace, labs: workspace.labs.map(labId) })),
      experiments: experiments.map(withCheck),
      witnesses: witnesses?.map(withCheck),
      excuses: excuses?.map(withCheck),
      claimed: { ...claimed, outcomes: withKeys(claimed.outcomes, (id) => itemId('check', id)) },
      asked: asked && items && { ...asked, items }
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

/** Lists each lab or exam that is gone, with the candidates for its new id. */
const listLabIds = (handedIn: HandedIn, { course, isEdited }: RenameRules): readonly Ids[] => {
  const attempts = findAttempts(handedIn.journal)
  const isGone = (id: string): boolean => ![...course.labs, ...listExams(course)].some((lab) => lab.id === id)
  return (isEdited ? handedIn.submission.labs.filter(isGone) : []).map((id) => {
    const attempt = attempts.get(id)
    const today = attempt ? findUntakenExams(attempts, attempt, course) : findSimilarLabs(handedIn, id, course)
    return { kind: 'lab', before: [id], today, matters: () => true, likely: attempt && today[0] }
  })
}

/** Lists each recorded drill that is gone. The candidates are the drills that are new or have the recorded cause. */
const listDrillIds = ({ submission, journal }: HandedIn, { course, drills }: RenameRules): readonly Ids[] => {
  const recorded = journal.flatMap((line) => {
    const recording = line.event === 'drill-ended' && submission.drills?.find(({ run }) => run === line.run)
    return recording ? { item: makeDrillItemId(line.drill), cause: recording.cause } : []
  })
  const isNew = (item: string): boolean => submission.asked?.items.every(({ id }) => id !== item) === true
  return recorded.flatMap(({ item, cause }): readonly Ids[] => {
    const part = getLabId(item)
    const names = part === drillsPart ? listGradedDrills(course) : (findExam(course, part)?.drills ?? [])
    if (names.includes(stripLabId(item))) return []
    const open = names.map((name) => `${part}.${name}`).filter((id) => !recorded.some((other) => other.item === id))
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

/** Gives a submission today's ids. A guessed rename counts for the points that are shown while the grade is held. */
export const applyTodaysIds = (original: HandedIn, rules: RenameRules) => {
  const findings: SubmissionFinding[] = []
  const rename = (handedIn: HandedIn, all: readonly Ids[]): HandedIn => {
    const pairs = all.map((ids) => pairIds(ids, rules.decisions))
    findings.push(...pairs.flatMap((paired) => paired.findings))
    return applyRenames(
      handedIn,
      pairs.flatMap(({ renames }) => renames)
    )
  }
  const withLabs = rename(original, listLabIds(original, rules))
  const labs = listGradedLabs(rules.course).filter(({ id }) => withLabs.submission.labs.includes(id))
  const ofItems = labs.flatMap((lab) => listIds(withLabs, lab, rules))
  const renamed = rename(withLabs, [...ofItems, ...listDrillIds(withLabs, rules)])
  return { ...renamed, hasRenames: renamed !== original, findings }
}
