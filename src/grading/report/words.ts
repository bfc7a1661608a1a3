import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Credit, LabGrade } from '../../progress/score/grade.ts'
import { applyReductions, type Reduction } from '../../progress/score/reductions.ts'
import { getWeight } from '../finding.ts'
import type { ComparedSubmission } from '../gradebook/compare.ts'
import { sumHelp } from '../scoring/help.ts'
import type { GradedItem } from './document.ts'

export const outcomeTones = {
  pass: 'good',
  right: 'good',
  fail: 'bad',
  wrong: 'bad',
  error: 'warning',
  'not-checked': 'warning',
  'not-yet': 'quiet',
  blocked: 'quiet',
  unanswered: 'quiet'
} as const satisfies Record<Credit['outcome'], string>

const reductionText = ({ grade: { reductions: words } }: Messages, reduction: Reduction): string => {
  switch (reduction.why) {
    case 'solved':
      return words.solved()
    case 'cause':
      return words.cause()
    case 'unrepaired':
      return words.unrepaired()
    case 'overtime':
      return words.overtime(reduction)
    case 'late':
      return words.late(reduction)
    case 'hints':
      return words.hints(reduction)
  }
}

const whyReduced = (messages: Messages, { reductions }: GradedItem): readonly string[] =>
  reductions.map((reduction) => reductionText(messages, reduction))

/** Lists all reasons why an item has less than full credit. */
export const explainLostCredit = (messages: Messages, item: GradedItem): readonly string[] => [
  ...(item.blockedBy === undefined ? [] : [messages.grade.waitsFor({ check: item.waitsFor ?? item.blockedBy })]),
  ...whyReduced(messages, item)
]

/** Returns a line about the hints behind a result, if the student took any hints. */
export const describeHelp = ({ homework }: Messages, labs: readonly LabGrade[]): readonly string[] => {
  const help = sumHelp(labs)
  return help.hints === 0 ? [] : [homework.help(help)]
}

/** Describes the points that each rule has taken away. */
export const describeDeductions = ({ homework }: Messages, labs: readonly LabGrade[]): readonly string[] => {
  const lost = new Map<Reduction['why'], number>()
  for (const { points, reductions } of labs.flatMap(({ items }) => items)) {
    for (const [index, reduction] of reductions.entries()) {
      const before = applyReductions(points, reductions.slice(0, index))
      lost.set(
        reduction.why,
        roundToHundredths((lost.get(reduction.why) ?? 0) + before - applyReductions(before, [reduction]))
      )
    }
  }
  return [...lost].flatMap(([why, points]) => (points > 0 ? `${homework.deductions[why]} −${points}` : []))
}

/** A note about more files is shown once, with their number. A change of the course gives every file a note. */
const maxNamedFiles = 3

export const groupNotes = (
  all: readonly ComparedSubmission[],
  { grade: words }: Messages
): readonly { readonly about: string; readonly text: string }[] => {
  const notes = all.flatMap(({ file, findings }) =>
    findings
      .filter((finding) => getWeight(finding) === 'note')
      .map((finding) => ({ about: file, text: words.finding(finding) }))
  )
  return [...Map.groupBy(notes, ({ text }) => text)].flatMap(([text, same]) =>
    same.length > maxNamedFiles ? { about: words.class.files(same.length), text } : same
  )
}
