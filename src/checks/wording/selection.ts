// This module chooses the findings that a failure shows. Nothing is told twice.

import { isSetupPlace, listWords, type Ranked, rankFindings, ranksAtLeast } from '../causes/rank.ts'
import { describeCauses, type Failed, namesPath, sharesName } from '../causes/relevance.ts'
import { removeSpace } from '../causes/words.ts'
import { type Finding, type FoundLine, isOfShell, listAbsentLines, listPresentLines } from '../judge/finding.ts'
import { areAllNodes } from './quotations.ts'

/** A parser leaves out a beginning such as `Fatal error :` or `[ALERT] (12) : config :`. */
const withoutSeverity = (line: string): string =>
  line.replace(/^\[?(?:fatal|error|alert|warning)\b[^/]{0,25}[\]:] (?=.{30})/i, '')

/** Leaves out what `observed`, a cause or a difference has said already. */
const dropRepeats = (all: readonly Ranked[], check: Failed): readonly Ranked[] => {
  const shown = removeSpace(`${check.observed} ${describeCauses(check)}`)
  return all.flatMap((finding) => {
    const { source, place, nodes } = finding
    const hasDifference = all.some(
      (other) =>
        other.place === place && other.nodes[0] === nodes[0] && other.source !== 'file' && ranksAtLeast(other, 'guess')
    )
    if (source === 'options' && finding.rank === 'in-effect' && hasDifference) return []
    if (source === 'file' && finding.rank === 'exact-cause') return []
    if (source !== 'error-output') return finding
    const lines = finding.lines.filter(({ text }) => !shown.includes(removeSpace(withoutSeverity(text))))
    return lines.length === 0 ? [] : { ...finding, lines }
  })
}

/** Copies of a message differ in times and process ids. A replaced line may have had each controller's address. */
const keyOf = (finding: Finding): string => {
  const { source, place } = finding
  if (source === 'diagnosis') return finding.diagnosis.message
  const present = listPresentLines(finding).join('\n')
  if (source === 'error-output') return present.replace(/\d\d:\d\d:\d\d[.,\d]*(?: \d+)?|\[\d+\]|\(\d+\) :/g, '')
  const absent = listAbsentLines(finding).map((line) => line.replace(/\bcontroller\d\b|\b\d+(?:\.\d+){3}\b/g, '*'))
  return JSON.stringify([
    source,
    place,
    present,
    absent,
    'problem' in finding && finding.problem,
    source === 'options' && [finding.absent, finding.lines]
  ])
}

/** Merges equal findings of several controllers or units. A line keeps its number only if all agree on it. */
const mergeFindings = (first: Ranked, other: Ranked): Ranked => {
  const lines = first.lines.map((line, at) =>
    line.number === other.lines[at]?.number ? line : { ...line, number: undefined }
  )
  const further = listAbsentLines(other).filter((text) => !listAbsentLines(first).includes(text))
  return {
    ...first,
    ...('units' in first && 'units' in other && { units: [...new Set([...first.units, ...other.units])] }),
    nodes: [...new Set([...first.nodes, ...other.nodes])],
    lines: [...lines, ...further.map((text): FoundLine => ({ text, isMissing: true }))]
  }
}

export const listRankedFindings = (check: Failed): readonly Ranked[] =>
  [...Map.groupBy(dropRepeats(rankFindings(check), check), keyOf).values()].map((same) => same.reduce(mergeFindings))

/** Lists the controllers that the title of a finding names. */
export const listNamedNodes = (finding: Finding | undefined): readonly string[] =>
  (finding?.source === 'diagnosis' ? finding.diagnosis.nodes : finding?.nodes) ?? []

export const findCause = (ranked: readonly Ranked[]): Ranked | undefined =>
  ranked.find(({ source, rank }) => source === 'diagnosis' && rank !== 'hint')

/** Chooses the place below a cause: the place that the cause mentions, or else a difference on its controller. */
const choosePlace = (
  places: readonly Ranked[],
  cause: Ranked,
  isMarked: (place: Ranked) => boolean
): Ranked | undefined => {
  const said = cause.source === 'diagnosis' ? `${cause.diagnosis.message} ${cause.diagnosis.look}` : ''
  // The lines in effect are listed for every cause of a fact, so they need a sign that this cause is about them.
  const isMeant = (place: Ranked): boolean =>
    sharesName(listWords(place), said) ||
    (place.source === 'options' ? isMarked(place) : ranksAtLeast(place, 'related'))
  // A line that only one controller has cannot explain a cause that all three controllers have.
  const isOnItsNode = (place: Ranked): boolean =>
    (place.rank === 'difference' || place.source === 'file') &&
    (!areAllNodes(cause.nodes) || areAllNodes(place.nodes)) &&
    place.nodes.some((node) => cause.nodes.includes(node))
  const isNamed = (place: Ranked): boolean => ranksAtLeast(place, 'related') && namesPath(said, place.place)
  return places.find(isNamed) ?? places.find(isMeant) ?? places.find(isOnItsNode)
}

const maxHints = 2

export interface Selection {
  /** The list has the best finding, and the best of each other kind: command log, cause, place and error output. */
  readonly main: readonly Ranked[]
  /** A second mistake is the best cause or wrong line of a controller that the main findings say nothing about. */
  readonly other: readonly Ranked[]
  readonly hints: readonly Ranked[]
}

/** @param isMarked tells whether the failure mentions a word of a place's lines */
export const selectFindings = (ranked: readonly Ranked[], isMarked: (place: Ranked) => boolean): Selection => {
  const cause = findCause(ranked)
  const isExplained = cause !== undefined && ranksAtLeast(cause, 'cause')
  const all = ranked.filter(({ rank }) => rank !== 'hint' && !(isExplained && rank === 'guess'))
  const places = all.filter(isSetupPlace)
  const place = isExplained && places[0] !== all[0] ? choosePlace(places, cause, isMarked) : places[0]
  const error = all.find(({ source }) => source === 'error-output')
  const main = [...new Set([all[0], all.find(isOfShell), cause, place, error])].filter(
    (finding) => finding !== undefined
  )
  const told = main.flatMap((finding) => (finding === error ? [] : listNamedNodes(finding)))
  const isOther = (finding: Ranked): boolean =>
    finding.source !== 'error-output' &&
    ranksAtLeast(finding, 'related') &&
    listNamedNodes(finding).some((node) => !told.includes(node))
  const hints = all.some((finding) => ranksAtLeast(finding, 'symptom'))
    ? []
    : ranked.filter(({ rank }) => rank === 'hint')
  return { main, other: all.filter(isOther).slice(0, 1), hints: hints.slice(0, maxHints) }
}
