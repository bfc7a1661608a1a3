// A renamed id would cut an item off from its evidence, its hints and its dates. So a file gets today's ids before it is judged.

import type { CourseLab } from '../../course/course.ts'
import type { JournalLine } from '../../lab/store/journal-line.ts'
import { nearest } from '../../text/nearest.ts'
import { type EditDecision, type Finding, labOf } from '../finding.ts'
import type { Submission } from '../submission/submission.ts'

/** A submission, with its journal as `withExamsAsLabs` returns it. */
export interface HandedIn {
  readonly submission: Submission
  readonly journal: readonly JournalLine[]
}

type Kind = 'lab' | 'task' | 'check' | 'question'

/** The ids are `<lab>` or `<lab>.<name>`. */
interface Rename {
  readonly kind: Kind
  readonly from: string
  readonly to: string
}

const nameOf = (id: string): string => id.slice(id.indexOf('.') + 1)

/** Ids from a file go into lines that the instructor copies, so other texts are ignored. */
const isId = (text: string): boolean => /^[a-z0-9.-]{1,200}$/.test(text)

const unique = (ids: readonly string[]): readonly string[] => [...new Set(ids)]

const applyRenames = (handedIn: HandedIn, renames: readonly Rename[]): HandedIn => {
  if (renames.length === 0) return handedIn
  const { submission, journal } = handedIn
  const find = (kind: string, id: string) => renames.find((one) => one.kind === kind && one.from === id)?.to
  const labId = (lab: string): string => find('lab', lab) ?? lab
  const itemId = (kind: string, id: string): string => find(kind, id) ?? `${labId(labOf(id))}.${nameOf(id)}`
  const name = (kind: Kind, lab: string, old: string): string => nameOf(itemId(kind, `${lab}.${old}`))
  const withKeys = <T>(record: Record<string, T>, rename: (key: string) => string): Record<string, T> =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [rename(key), value]))
  const withCheck = <T extends { check: string }>(entry: T): T => ({ ...entry, check: itemId('check', entry.check) })
  const renameLine = (line: JournalLine): JournalLine => {
    if (!('lab' in line)) return line
    const lab = labId(line.lab)
    if ('task' in line) return { ...line, lab, task: name('task', line.lab, line.task) }
    if ('question' in line) return { ...line, lab, question: name('question', line.lab, line.question) }
    if (!('checks' in line)) return { ...line, lab }
    const solved = line.solved?.map((task) => name('task', line.lab, task))
    return { ...line, lab, solved, checks: withKeys(line.checks, (id) => name('check', line.lab, id)) }
  }
  const { labs, experiments, witnesses, excuses, claimed, asked } = submission
  const items = asked?.items.map((item) => ({
    ...item,
    id: itemId(item.kind, item.id),
    task: item.task && name('task', labOf(item.id), item.task)
  }))
  return {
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

/** The ids of one kind: in the file, and in today's course. */
interface Ids {
  readonly kind: Kind
  readonly before: readonly string[]
  readonly today: readonly string[]
  /** Whether points depend on what has become of an id. */
  readonly matters: (id: string) => boolean
}

export interface RenameRules {
  /** The labs that count. */
  readonly labs: readonly CourseLab[]
  /** The ids of all labs and exams of the course. */
  readonly known: readonly string[]
  /** Whether the learner handed in with another version of the course. */
  readonly isEdited: boolean
  readonly hintCost: number
  readonly decisions: readonly EditDecision[]
}

const listIds = ({ submission, journal }: HandedIn, lab: CourseLab, rules: RenameRules): readonly Ids[] => {
  const { isEdited, hintCost } = rules
  const ids = (names: readonly string[]) => unique(names).map((name) => `${lab.id}.${name}`)
  const idsOf = (items: readonly { readonly id: string }[]) => ids(items.map(({ id }) => id))
  const lines = journal.filter((line) => 'lab' in line && line.lab === lab.id)
  const answers = lines.filter((line) => line.event === 'answered')
  // With the instructor's own course, the file has today's ids, and only its journal may have older ones.
  const items = isEdited ? submission.asked?.items.filter(({ id }) => labOf(id) === lab.id) : undefined
  const checks = Object.keys(submission.claimed.outcomes).filter((id) => labOf(id) === lab.id)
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

/** A lab that is gone, beside the labs that have most of its checks and questions. */
const listLabIds = ({ submission, journal }: HandedIn, { labs, known, isEdited }: RenameRules): readonly Ids[] =>
  submission.labs
    .filter((id) => isEdited && !known.includes(id) && !journal.some((line) => 'exam' in line && line.exam === id))
    .map((id) => {
      const answered = journal.flatMap((line) => (line.event === 'answered' && line.lab === id ? line.question : []))
      const checks = Object.keys(submission.claimed.outcomes).filter((check) => labOf(check) === id)
      const names = unique([...checks.map(nameOf), ...answered])
      const isSimilar = (lab: CourseLab): boolean =>
        2 * [...lab.checks, ...lab.quiz].filter((item) => names.includes(item.id)).length > names.length
      const today = labs.filter((lab) => !submission.labs.includes(lab.id) && isSimilar(lab)).map((lab) => lab.id)
      return { kind: 'lab', before: [id], today, matters: () => true }
    })

/** Pairs the ids that are gone with the new ones. A pair that the instructor has not confirmed is a guess, and gets a finding. */
const pairIds = ({ kind, before, today, matters }: Ids, decisions: readonly EditDecision[]) => {
  const allGone = before.filter((id) => isId(id) && !today.includes(id))
  const renames = decisions.flatMap(({ item, to }): readonly Rename[] =>
    to !== undefined && allGone.includes(item) && today.includes(to) ? [{ kind, from: item, to }] : []
  )
  const isRemoved = (id: string): boolean => decisions.some(({ action, item }) => action === 'regrade' && item === id)
  const gone = allGone.filter((id) => !isRemoved(id) && !renames.some(({ from }) => from === id))
  const added = today.filter((id) => !before.includes(id) && !renames.some(({ to }) => to === id))
  const guess = (id: string): string | undefined => {
    if (gone.length === added.length) return added[gone.indexOf(id)]
    const name = nearest(nameOf(id), added.map(nameOf))
    return added.find((other) => nameOf(other) === name)
  }
  const open = added.length === 0 ? [] : gone.filter(matters).map((item) => ({ item, to: guess(item) }))
  return {
    renames: [...renames, ...open.flatMap(({ item, to }) => (to === undefined ? [] : { kind, from: item, to }))],
    findings: open.map(({ item, to }): Finding => ({ code: 'edited-item', why: 'renamed', item, ...(to && { to }) }))
  }
}

/** The file with today's ids. A guess counts for the points that are shown while the grade is held back. */
export const withTodaysIds = (original: HandedIn, rules: RenameRules) => {
  const findings: Finding[] = []
  const rename = (handedIn: HandedIn, all: readonly Ids[]): HandedIn => {
    const pairs = all.map((ids) => pairIds(ids, rules.decisions))
    findings.push(...pairs.flatMap((paired) => paired.findings))
    return applyRenames(
      handedIn,
      pairs.flatMap(({ renames }) => renames)
    )
  }
  const withLabs = rename(original, listLabIds(original, rules))
  const labs = rules.labs.filter(({ id }) => withLabs.submission.labs.includes(id))
  const ofItems = labs.flatMap((lab) => listIds(withLabs, lab, rules))
  const renamed = rename(withLabs, ofItems)
  return { ...renamed, hasRenames: renamed !== original, findings }
}
