// This module lays the review of a challenge out for a terminal. The command line and the UI show the same rows.

import { measureWidth } from '../../render/terminal/cells.ts'
import type { Tone } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { PlaceChange, SettingPair, StoredReview } from '../causes/review.ts'
import { nameNodes, namePlace, quoteText } from './quotations.ts'
import { layOutRemarks } from './remark-rows.ts'
import { type FailurePage, layOutFailure } from './rows.ts'

/** A repair began with this mistake. */
export interface RevealedMistake {
  readonly name: string
  readonly on: readonly string[]
  /** The mistake broke these checks. */
  readonly checks: readonly { readonly id: string; readonly title: string; readonly why: string }[]
  /** The script is empty on a desk that has lost it to an exam. */
  readonly script: string
}

export interface Review extends StoredReview {
  /** Users or a test had noticed these things when the repair began. */
  readonly complaints?: readonly string[] | undefined
  readonly mistakes: readonly RevealedMistake[]
}

const textRows = (text: string, { columns, paint }: FailurePage, tone?: Tone): readonly string[] =>
  wrapText(text, columns).map((row) => (tone ? paint(tone, row) : row))

/** Puts an empty row and a title above some rows. A title without rows is left out. */
const titled = (title: string, rows: readonly string[], page: FailurePage): readonly string[] =>
  rows.length === 0 ? [] : ['', ...textRows(title, page, 'strong'), ...rows]

/** Puts a label before a line of a controller. The labels are words, so that the rows need no colour. */
const labelled = (label: string, tone: Tone, line: string, page: FailurePage): readonly string[] => {
  const { messages, columns, paint } = page
  const margin = Math.max(...Object.values(messages.challenge.review.labels).map(measureWidth)) + 4
  return wrapText(quoteText(line, messages), Math.max(10, columns - margin)).map((row, index) =>
    index === 0
      ? `  ${paint(tone, label)}${' '.repeat(margin - 2 - measureWidth(label))}${row}`
      : ' '.repeat(margin) + row
  )
}

const namePlainly = (place: string, { messages }: FailurePage): string =>
  quoteText(namePlace(place, messages), messages)

const changeRows = ({ place, nodes, removed, added }: PlaceChange, page: FailurePage): readonly string[] => {
  const { labels, placeOn } = page.messages.challenge.review
  return [
    ...textRows(placeOn({ place: namePlainly(place, page), nodes: nameNodes(nodes, page.messages) }), page, 'accent'),
    ...removed.flatMap((line) => labelled(added.length === 0 ? labels.missing : labels.right, 'good', line, page)),
    ...added.flatMap((line) => labelled(labels.wrong, 'bad', line, page))
  ]
}

/** Shows the script of a mistake that has changed no line, such as a stopped service. */
const scriptRows = ({ on, script }: RevealedMistake, page: FailurePage): readonly string[] =>
  titled(
    page.messages.challenge.review.script(nameNodes(on, page.messages)),
    script === '' ? [] : script.split('\n').flatMap((line) => textRows(quoteText(line, page.messages), page)),
    page
  )

const pairRows = ({ own, reference }: SettingPair, page: FailurePage): readonly string[] => {
  const { labels } = page.messages.challenge.review
  return [
    ...(own === undefined ? [] : labelled(labels.own, 'warning', own, page)),
    ...(reference === undefined ? [] : labelled(labels.reference, 'accent', reference, page))
  ]
}

/** Each section begins with an empty row. */
export const layOutReview = (review: Review, page: FailurePage): readonly string[] => {
  const { complaints = [], mistakes, changes = [], commands = [], settings = [], remarks = [] } = review
  const words = page.messages.challenge.review
  const effects = mistakes
    .flatMap(({ checks }) => checks)
    .flatMap(({ title, why }) => [...textRows(title, page, 'accent'), ...textRows(why.replaceAll(/\s+/g, ' '), page)])
  const looks = commands.map((text) => ({ label: 'look', text }) as const)
  const different = settings.filter(({ own, reference }) => own !== reference)
  const sameCount = settings.length - different.length
  const ofPlaces = [
    ...[...Map.groupBy(different, ({ place }) => place)].flatMap(([place, pairs]) => [
      ...textRows(namePlainly(place, page), page, 'accent'),
      ...pairs.flatMap((pair) => pairRows(pair, page))
    ]),
    ...(sameCount === 0 ? [] : textRows(words.same(sameCount), page, 'quiet'))
  ]
  return [
    ...titled(
      page.messages.challenge.complaint.title,
      complaints.flatMap((text) => textRows(text, page)),
      page
    ),
    ...titled(words.effects, effects, page),
    ...titled(words.commands, layOutFailure([{ kind: 'statements', statements: looks }], page), page),
    ...titled(
      words.changes,
      changes.flatMap((change) => changeRows(change, page)),
      page
    ),
    ...(changes.length === 0 ? mistakes.flatMap((mistake) => scriptRows(mistake, page)) : []),
    ...(remarks.length === 0 ? [] : ['', ...layOutRemarks(remarks, page)]),
    ...titled(words.settings, ofPlaces.length === 0 ? [] : [...textRows(words.aboutSettings, page), ...ofPlaces], page)
  ]
}
