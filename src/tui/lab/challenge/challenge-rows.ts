import type { Remark } from '../../../check/outcome.ts'
import type { CourseLab } from '../../../course/course.ts'
import { secondLookRows } from '../../../failure/remark-rows.ts'
import type { Language } from '../../../i18n/messages.ts'
import { describeResult } from '../../../lab/challenge/text.ts'
import type { ChallengeRun } from '../../../lab/store/challenges.ts'
import { type MarkdownPage, renderMarkdown } from '../../../markdown/render.ts'
import { wrapText } from '../../../terminal/wrap.ts'
import { outcomeIcons } from '../../frame/theme.ts'
import type { CheckState } from '../useChecks.ts'

type Page = Pick<MarkdownPage, 'columns' | 'paint'>

/** In place of the list of checks, while a repair has a mistake. */
export const hiddenMistakeRows = (
  { result, doubtful }: CheckState,
  { messages }: Language,
  { columns, paint }: Page
): readonly string[] => {
  if (result === undefined) return []
  const { sign, tone } = outcomeIcons[result.outcome]
  const text = result.outcome === 'error' || doubtful ? messages.challenge.noAnswer : messages.challenge.somethingWrong
  return wrapText(paint.spoken ? text : `${sign} ${text}`, columns).map((row) => paint(tone, row))
}

/** The last page of a challenge: its result, what the mistake was, and what comes next. */
export const resultRows = (
  lab: CourseLab,
  run: ChallengeRun,
  { review, remarks }: { readonly review: string; readonly remarks: readonly Remark[] },
  language: Language,
  page: MarkdownPage
): readonly string[] => {
  const { messages } = language
  const { columns, paint } = page
  const words = messages.challenge
  const onward = [...(lab.repairs && run.passedAt ? [words.inUi.offerRepair] : []), words.inUi.afterwards]
  return [
    ...wrapText(words.state({ ...run, result: describeResult(run, language) }), columns).map((row) =>
      paint(run.passedAt ? 'good' : 'strong', row)
    ),
    ...wrapText(messages.cli.sentences(onward), columns).map((row) => paint('accent', row)),
    ...(review === '' ? [] : ['', ...renderMarkdown(review, page)]),
    ...(remarks.length === 0 ? [] : ['', ...secondLookRows(remarks, { messages, columns, paint })])
  ]
}
