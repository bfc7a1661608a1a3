import type { Difference, OptionLines } from '../check/outcome.ts'
import type { Locale, Messages } from '../i18n/messages.ts'
import { stripControl } from '../text/control.ts'
import { dropsPackets, isPlace } from './description.ts'

export interface DifferenceText {
  readonly title: string
  readonly lines: readonly string[]
}

/** A difference in words, with the lines that differ: `+` stands before those that only this controller has. */
const differenceText = (
  { from, place, here, there, since = '' }: Difference,
  node: string,
  { check: { differences: words } }: Messages,
  locale: Locale
): DifferenceText => {
  const where = isPlace(place) ? words.places[place] : stripControl(place)
  const time = (): string =>
    new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format(new Date(since))
  return {
    title:
      from === 'others' ? words.others({ node, place: where }) : words[from]({ node, place: where, since: time() }),
    lines: [...there.map((line) => `- ${stripControl(line)}`), ...here.map((line) => `+ ${stripControl(line)}`)]
  }
}

/** Rules that drop packets are shown before error lines: a service behind them reports only the consequences. */
export const splitDifferences = (all: readonly Difference[] = []) =>
  Object.groupBy(all, ({ place, here }) => (place === 'firewall' && here.some(dropsPackets) ? 'drops' : 'others'))

/** Differences in words. The same one on several controllers is told once. */
export const differenceTexts = (
  all: readonly Difference[],
  messages: Messages,
  locale: Locale
): readonly DifferenceText[] =>
  [...Map.groupBy(all, (one) => JSON.stringify({ ...one, node: undefined })).values()].flatMap((same) =>
    same
      .slice(0, 1)
      .map((first) => differenceText(first, messages.check.list(same.map(({ node }) => node)), messages, locale))
  )

/** Lines of files with a title each. The same ones on several controllers are told once. */
export const optionTexts = (all: readonly OptionLines[], { check: words }: Messages): readonly DifferenceText[] =>
  [...Map.groupBy(all, (one) => JSON.stringify({ ...one, node: undefined })).values()].flatMap((same) =>
    same.slice(0, 1).map(({ file, lines, absent }) => {
      const place = { node: words.list(same.map(({ node }) => node)), file: stripControl(file) }
      return {
        title: absent === undefined ? words.options.set(place) : words.options.absent({ ...place, name: absent }),
        lines: lines.map(stripControl)
      }
    })
  )
