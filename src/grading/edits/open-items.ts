// This module finds the items that a submission cannot decide after an edit of the course, and reports the edits.

import type { CourseLab } from '../../course/course.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Values } from '../../course/variables.ts'
import type { EditedItem, SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { Credit, LabGrade } from '../../progress/score/grade.ts'
import { hasSameTexts, isRightAnswer } from '../../progress/score/recorded-answer.ts'
import { type EditDecision, settleDoubt } from '../finding.ts'
import type { Work } from '../scoring/works.ts'

/**
 * This table says what counts for a check or question after an edit (docs/reference/findings.md, "Edits after a
 * hand-in"). An `unblocked` check could not run at the hand-in, and can run now. A `left-out` item counts neither for
 * the grade nor for its maximum.
 */
export const itemResults = {
  same: { withEvidence: 'judged', withoutEvidence: 'judged' },
  changed: { withEvidence: 'judged', withoutEvidence: 'kept' },
  unblocked: { withEvidence: 'judged', withoutEvidence: 'left-out' },
  added: { withEvidence: 'judged', withoutEvidence: 'left-out' },
  removed: { withEvidence: 'left-out', withoutEvidence: 'left-out' }
} as const

export interface ItemState {
  readonly change: keyof typeof itemResults
  readonly hasEvidence: boolean
  /** The submission has a result, but the learner may have been asked something else. */
  readonly isUncertain?: true
  /** The item uses these variables, and the submission does not tell their values. */
  readonly variables?: readonly string[]
  /** The answer got this verdict at the hand-in. */
  readonly wasRight?: boolean | undefined
}

/** An open item is a check or question that today's course does not judge. */
export interface OpenItem extends ItemState {
  /** The id has the form `<lab>.<name>`. */
  readonly id: string
  readonly kind: 'check' | 'question'
  readonly points: number
  readonly why: EditedItem['why']
}

export interface Edits {
  /** The course is edited if the learner handed in with another version of it. */
  readonly isEdited: boolean
  readonly decisions: readonly EditDecision[]
}

const lookUpItemResult = ({ change, hasEvidence }: ItemState) =>
  itemResults[change][hasEvidence ? 'withEvidence' : 'withoutEvidence']

export const isLeftOut = (item: ItemState | undefined): boolean =>
  item !== undefined && lookUpItemResult(item) === 'left-out'

const findOpenReason = ({ change, isUncertain }: ItemState): OpenItem['why'] => {
  if (change === 'changed') return isUncertain ? 'uncertain' : 'no-evidence'
  return change === 'added' ? 'added' : 'never-run'
}

export const findOpenItem = (item: Pick<OpenItem, 'id' | 'kind' | 'points'>, state: ItemState): OpenItem | undefined =>
  lookUpItemResult(state) === 'judged' ? undefined : { ...item, ...state, why: findOpenReason(state) }

export const hasDecision = (decisions: readonly EditDecision[], action: EditDecision['action'], id: string): boolean =>
  decisions.some((decision) => decision.action === action && decision.item === id)

const findAnswer = ({ journal }: Work, id: string) =>
  journal.filter((line) => line.event === 'answered').find(({ lab, question }) => `${lab}.${question}` === id)

const findAsked = ({ submission }: Work, { id, kind }: Pick<Credit, 'id' | 'kind'>) =>
  submission.asked?.items.find((item) => item.id === id && item.kind === kind)

/** Finds the verdict that the learner got. The journal has no verdicts for an exam, so the points decide there. */
const wasRight = (work: Work, id: string): boolean | undefined => {
  if (!work.course.exam) return findAnswer(work, id)?.right
  const item = findAsked(work, { id, kind: 'question' })
  return item && item.points > 0
}

const compareQuestion = (work: Work, id: string, question: Question, values: Values, edits: Edits): ItemState => {
  if (hasDecision(edits.decisions, 'regrade', id)) return { change: 'changed', hasEvidence: true }
  const answer = findAnswer(work, id)
  if (answer === undefined) {
    // If the file does not list its questions, only the instructor can say that a question is new.
    const isAdded = work.submission.asked
      ? !findAsked(work, { id, kind: 'question' })
      : hasDecision(edits.decisions, 'keep', id)
    return { change: edits.isEdited && isAdded ? 'added' : 'same', hasEvidence: false }
  }
  // If the question has kept its texts, only a corrected right answer can change the verdict, and that change counts.
  if (hasSameTexts(question, answer) || (!edits.isEdited && answer.asked === undefined))
    return { change: 'same', hasEvidence: true }
  const before = wasRight(work, id)
  const hasEvidence = before === undefined || before === isRightAnswer(question, answer, values)
  return { change: 'changed', hasEvidence, isUncertain: true, wasRight: before }
}

export const findOpenQuestions = (work: Work, lab: CourseLab, values: Values, edits: Edits): readonly OpenItem[] =>
  lab.quiz.flatMap((question) => {
    const item = { id: `${lab.id}.${question.id}`, kind: 'question', points: question.points } as const
    return findOpenItem(item, compareQuestion(work, item.id, question, values, edits)) ?? []
  })

export const dropLeftOutItems = (lab: CourseLab, open: readonly OpenItem[]): CourseLab => {
  const wasAsked = (kind: OpenItem['kind']) => (item: { readonly id: string }) =>
    !open.some((one) => isLeftOut(one) && one.kind === kind && one.id === `${lab.id}.${item.id}`)
  return { ...lab, checks: lab.checks.filter(wasAsked('check')), quiz: lab.quiz.filter(wasAsked('question')) }
}

/** An open item with points holds the grade back, unless an update changed the item or the instructor keeps it. */
export const reportOpenItems = (
  open: readonly OpenItem[],
  decisions: readonly EditDecision[],
  isOfUpdate: (item: OpenItem) => boolean
): readonly SubmissionFinding[] => {
  const withPoints = open.filter(({ points }) => points > 0)
  const { updated, edited = [] } = Object.groupBy(withPoints, (item) => (isOfUpdate(item) ? 'updated' : 'edited'))
  const findings = edited.map(({ id, why, variables }) => {
    const finding: SubmissionFinding = { code: 'edited-item', item: id, why, ...(variables && { variables }) }
    return hasDecision(decisions, 'keep', id) ? settleDoubt(finding) : finding
  })
  return updated ? [...findings, { code: 'updated', items: updated.map(({ id }) => id) }] : findings
}

/** If the submission has no points for single items, only a changed outcome can be detected. */
const hasChanged = (work: Work, item: Credit): boolean => {
  const { asked, claimed } = work.submission
  if (asked !== undefined) {
    const { credit = 0, possible = 0 } = findAsked(work, item) ?? {}
    return credit !== item.credit || possible !== item.possible
  }
  if (item.kind === 'drill' || item.possible === 0) return false
  if (item.kind === 'check') return (claimed.outcomes[item.id] === 'pass') !== (item.outcome === 'pass')
  const before = wasRight(work, item.id)
  return before !== undefined && before !== (item.outcome === 'right')
}

const listRemoved = ({ submission, journal }: Work, items: readonly Credit[]): readonly string[] => {
  const { asked, claimed, labs } = submission
  const answered = journal.flatMap((line) =>
    line.event === 'answered' && labs.includes(line.lab) ? `${line.lab}.${line.question}` : []
  )
  const withPoints = asked?.items.filter(({ possible }) => possible > 0).map(({ id }) => id)
  const before = withPoints ?? [...Object.keys(claimed.outcomes), ...answered]
  return before.filter((id) => !items.some((item) => item.id === id))
}

/** Lists the items whose points have changed since the hand-in. `labs` has the grades of the submitted parts. */
export const listChangedItems = (work: Work, labs: readonly LabGrade[]): readonly string[] => {
  const all = labs.flatMap(({ items }) => items)
  const changed = all.filter((item) => hasChanged(work, item)).map(({ id }) => id)
  return [...new Set([...changed, ...listRemoved(work, all)])]
}
