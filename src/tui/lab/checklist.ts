import type { CheckResult, Outcome } from '../../checks/judge/outcome.ts'
import { getShownOutcome, getTaskState, type TaskState } from '../../checks/judge/task-state.ts'
import { toOneLine } from '../../checks/judge/text.ts'
import { nameNodes, quoteText } from '../../checks/wording/quotations.ts'
import { type CourseLab, isExperiment, isOfQuestions } from '../../course/course.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import type { TaskDefinition } from '../../course/schema/lab.ts'
import { fillPlaceholders as fillIn, type Values } from '../../course/variables.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import type { LabProgress } from '../../progress/score/progress.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { Size } from '../frame/layout.ts'
import { type ListRows, speakList } from '../frame/spoken-list.ts'
import {
  chosenSign,
  cursorSign,
  doubtfulIcon,
  type Icon,
  inHandIcon,
  outcomeIcons,
  taskIcons,
  unknownIcon
} from '../frame/theme.ts'

/** An entry is a check of a lab, with its result if it has a result. */
export interface Entry {
  readonly definition: CheckDefinition
  readonly title: string
  readonly result: CheckResult | undefined
  /** The list shows this outcome. */
  readonly outcome: Outcome | undefined
  /** The check passed last at this time. */
  readonly passedAt: string | undefined
  /** The check has passed before, but fails now, while the machine is overloaded. */
  readonly isDoubtful?: boolean
}

/** A group has the checks of a task. */
export interface Group {
  readonly task: TaskDefinition
  readonly title: string
  readonly entries: readonly Entry[]
  /** The value is true if the lesson is open at this task. */
  readonly isInHand: boolean
  /** In a lab of questions, the task has `of` questions, and `right` of them were answered correctly. */
  readonly questions?: { readonly right: number; readonly of: number }
}

/** This much is known of the learner's progress, besides the latest results. */
export interface Known {
  /** These questions were answered correctly. */
  readonly understood?: readonly string[]
  /** The map has the time at which each check passed last, by the check's name within the lab. */
  readonly passedAt?: Readonly<Record<string, string>>
  /** The points in the header count these checks. They stay ticked until there is a newer result. */
  readonly passing?: readonly string[]
  /** The lesson is open at this task. */
  readonly task?: string | undefined
  /** The last result of the checks with these full ids does not count. */
  readonly doubtful?: readonly string[] | undefined
}

/** Groups all checks of a lab by task, in the order of the lesson. */
export const groupChecks = (
  lab: CourseLab,
  results: readonly CheckResult[],
  locale: Locale,
  values: Values,
  known: Known = {}
): readonly Group[] =>
  lab.tasks.map((task) => ({
    task,
    title: fillIn(task.title[locale], values),
    isInHand: task.id === known.task,
    ...(isOfQuestions(lab) && { questions: questionsOf(lab, task, known.understood ?? []) }),
    entries: lab.checks
      .filter((definition) => definition.task === task.id)
      .map((definition) => {
        const result = results.find(({ id }) => id === `${lab.id}.${definition.id}`)
        const passedAt = known.passedAt?.[definition.id]
        const hasPassed = isExperiment(definition) ? passedAt !== undefined : known.passing?.includes(definition.id)
        return {
          definition,
          title: fillIn(withOwnCommands(definition.title[locale]), values),
          result,
          outcome: outcomeOfEntry(definition, result, hasPassed === true),
          passedAt,
          isDoubtful: known.doubtful?.includes(`${lab.id}.${definition.id}`) === true
        }
      })
  }))

/** Returns the part of `Known` that comes from the same progress as the points in the header and the list of labs. */
export const extractKnown = (lab: CourseLab, { passedAt, passing, understood }: LabProgress): Known => {
  // An experiment that passed in another state of the controllers says nothing about this state.
  const outdated = lab.checks.filter(isExperiment).flatMap(({ id }) => (passing.includes(id) ? [] : id))
  return {
    passing,
    understood,
    passedAt: Object.fromEntries(Object.entries(passedAt).filter(([id]) => !outdated.includes(id)))
  }
}

/** A passed experiment stays passed until it runs again, and a passed check until it has a new result. */
const outcomeOfEntry = (
  definition: CheckDefinition,
  result: CheckResult | undefined,
  hasPassed: boolean
): Outcome | undefined => {
  if (result !== undefined && !(isExperiment(definition) && result.outcome === 'blocked'))
    return getShownOutcome(result)
  if (hasPassed) return 'pass'
  return isExperiment(definition) ? (result?.outcome ?? 'not-yet') : undefined
}

const questionsOf = ({ quiz }: CourseLab, { id }: TaskDefinition, understood: readonly string[]) => {
  const asked = quiz.filter(({ task }) => task === id)
  return { right: asked.filter((question) => understood.includes(question.id)).length, of: asked.length }
}

export const listEntries = (groups: readonly Group[]): readonly Entry[] => groups.flatMap(({ entries }) => entries)

/** Finds the index of a task's first check that does not pass, or of its first check if all pass. */
export const findOpenCheck = (groups: readonly Group[], task: string | undefined): number | undefined => {
  const entries = listEntries(groups)
  const isOfTask = ({ definition }: Entry): boolean => definition.task === task
  const open = entries.findIndex((entry) => isOfTask(entry) && entry.outcome !== 'pass')
  const first = open === -1 ? entries.findIndex(isOfTask) : open
  return first === -1 ? undefined : first
}

/** @returns undefined while a check has no result */
export const getGroupState = (group: Group): TaskState | undefined => {
  const { entries, questions } = group
  if (questions !== undefined)
    return questions.right === questions.of ? 'passed' : questions.right > 0 ? 'under-way' : 'not-begun'
  const judge = (areExperiments: boolean) =>
    entries.flatMap(({ definition, result, outcome = 'not-yet' }) =>
      isExperiment(definition) === areExperiments ? (result && outcome !== 'pass' ? result : { outcome }) : []
    )
  const state = getTaskState(judge(false), judge(true))
  return state !== 'failed' && entries.some(({ outcome }) => outcome === undefined) ? undefined : state
}

/** Formats a task's progress, such as 3/7, in checks that pass, or in questions that were answered correctly. */
const formatCount = ({ entries, questions }: Group): string =>
  questions
    ? `${questions.right}/${questions.of}`
    : `${entries.filter(({ outcome }) => outcome === 'pass').length}/${entries.length}`

const iconOf = (outcome: Outcome | undefined, isDoubtful = false): Icon => {
  if (outcome === undefined) return unknownIcon
  return isDoubtful ? doubtfulIcon : outcomeIcons[outcome]
}

export interface ListPlace extends Size {
  readonly isFocused: boolean
  /** The details of the chosen check are open. */
  readonly isReading?: boolean
  readonly paint: Paint
  readonly messages: Messages
}

/** Draws the row of a task. The task in hand stands out by its sign as well as by its colour. */
const headingRow = (group: Group, { columns, paint }: ListPlace): string => {
  const state = getGroupState(group)
  const isDoubtful =
    group.entries.some((entry) => entry.isDoubtful) &&
    group.entries.every((entry) => entry.isDoubtful || entry.outcome !== 'fail')
  const { sign, tone } = isDoubtful ? doubtfulIcon : state === undefined ? unknownIcon : taskIcons[state]
  const count = formatCount(group)
  const title = paint('strong', fitExactly(group.title, columns - measureWidth(count) - 3))
  const marked = group.isInHand ? paint(inHandIcon.tone, inHandIcon.sign + title) : ` ${title}`
  return `${paint(tone, sign)}${marked} ${paint('quiet', count)}`
}

/** Names the refused command, or else what was found. A title such as "starts at boot" does not show the fault. */
const describeFound = (result: CheckResult, messages: Messages): string => {
  const { mismatches, observed = '', stepsPassed, findings } = result
  const refused = findings?.find(({ source }) => source === 'refused-command')
  if (refused !== undefined) {
    const node = nameNodes(refused.nodes, messages)
    return `${messages.check.shell.refused({ node, page: undefined })} ${quoteText(refused.place, messages)}`
  }
  const [mismatch] = mismatches ?? []
  const found = mismatch?.name === undefined ? mismatch?.found[0] : undefined
  if (found === undefined || stepsPassed !== undefined) return observed
  return messages.tui.check.wrongOn({ nodes: nameNodes(found.nodes, messages), value: found.value })
}

/** Draws a check of the list. A red check of the task in hand says at once what was found. */
const checkRowsOf = (
  { title, outcome, result, isDoubtful }: Entry,
  isChosen: boolean,
  isInHand: boolean,
  { columns, isFocused, paint, messages }: ListPlace
): readonly string[] => {
  const icon = iconOf(outcome, isDoubtful)
  const cursor = isChosen ? (isFocused ? paint('accent', cursorSign) : paint('quiet', chosenSign)) : ' '
  const rows = wrapText(title, columns - 4).map(
    (text, index) =>
      (index === 0 ? `${cursor} ${paint(icon.tone, icon.sign)} ` : '    ') +
      (isChosen && isFocused ? paint('strong', text) : text)
  )
  const found = isInHand && outcome === 'fail' && result !== undefined ? describeFound(result, messages) : ''
  const [first, ...more] = found === '' ? [] : wrapText(toOneLine(found, 200), columns - 4)
  const said = first === undefined ? [] : [first, ...(more.length > 0 ? [fitText(more.join(' '), columns - 4)] : [])]
  return [...rows, ...said.map((row) => `    ${paint('bad', row)}`)]
}

/** A folding says which tasks have a heading, which of their checks are listed, and in how many rows each. */
interface Folding {
  readonly hasHeading?: (group: Group) => boolean
  readonly isListed: (entry: Entry, group: Group) => boolean
  readonly mostRows?: number
}

/**
 * Draws the checks by task. Finished tasks are folded. If the rest does not fit, only the task in hand and the tasks
 * with something red are open, and at last only the red checks are left.
 */
export const drawChecklist = (groups: readonly Group[], chosen: number, place: ListPlace): ListRows => {
  const chosenEntry = listEntries(groups)[chosen]
  const isRed = ({ outcome }: Entry): boolean => outcome === 'fail'
  const isAtCursor = (entry: Entry): boolean => (place.isFocused || place.isReading === true) && entry === chosenEntry
  const isNeeded = (entry: Entry): boolean => isRed(entry) || isAtCursor(entry)
  const isUrgent = (group: Group): boolean => group.isInHand || group.entries.some(isNeeded)
  const fold = ({ hasHeading = () => true, isListed, mostRows }: Folding): ListRows => {
    const rows: string[] = []
    let chosenRow = 0
    for (const group of groups) {
      if (group.entries.some((entry) => entry === chosenEntry)) chosenRow = rows.length
      if (hasHeading(group)) rows.push(headingRow(group, place))
      for (const entry of group.entries.filter((one) => isListed(one, group))) {
        if (entry === chosenEntry) chosenRow = rows.length
        rows.push(...checkRowsOf(entry, entry === chosenEntry, group.isInHand, place).slice(0, mostRows))
      }
    }
    return { rows, chosenRow }
  }
  const forRed: readonly Folding[] = [
    { isListed: (entry, group) => isNeeded(entry) || group.isInHand },
    { isListed: isNeeded },
    { isListed: isNeeded, hasHeading: isUrgent },
    { isListed: isNeeded, hasHeading: ({ isInHand }) => isInHand, mostRows: 1 }
  ]
  const foldings: readonly Folding[] = [
    { isListed: (_, group) => isUrgent(group) || group.entries.some(({ outcome }) => outcome !== 'pass') },
    { isListed: (_, group) => isUrgent(group) },
    ...(listEntries(groups).some(isRed) ? forRed : [])
  ]
  let list: ListRows = { rows: [], chosenRow: 0 }
  for (const folding of foldings) {
    list = fold(folding)
    if (list.rows.length <= place.rows) break
  }
  return list
}

/** Words the same list for screen readers. */
export const speakChecks = (
  groups: readonly Group[],
  chosen: number,
  columns: number,
  messages: Messages
): ListRows => {
  const { list, unknown, task, inHand } = messages.tui.spoken
  const wordOf = (outcome: Outcome | undefined): string =>
    outcome === undefined ? unknown : messages.check.outcomes[outcome]
  const wordOfTask = (state: TaskState | undefined): string =>
    state === undefined ? unknown : messages.check.taskStates[state]
  const chosenEntry = listEntries(groups)[chosen]
  const items = groups.flatMap((group) => [
    {
      text: list([
        task(group.title),
        ...(group.isInHand ? [inHand] : []),
        formatCount(group),
        wordOfTask(getGroupState(group))
      ]),
      isChosen: false
    },
    ...group.entries.map((entry) => ({
      text: list([entry.title, wordOf(entry.isDoubtful ? undefined : entry.outcome)]),
      isChosen: entry === chosenEntry
    }))
  ])
  return speakList(items, columns, messages)
}
