// This module finds the lines that only add a setting that neither lab nor failure mentions. Most of them are harmless.

import { distance } from 'fastest-levenshtein'
import type { Topology } from '../../base/topology.ts'
import { getProbe, probeIds } from '../../probes/registry.ts'
import { type Finding, type FoundLine, listAbsentLines } from '../judge/finding.ts'
import { formatConfigLine } from './lines.ts'
import { describeCauses, describeSymptoms, type Failed, isConfirmed } from './relevance.ts'
import type { Setting } from './settings.ts'
import { normalizeSetting, splitWords } from './words.ts'

const nameOf = (text: string): string => splitWords(normalizeSetting(text))[0] ?? ''

const keyOf = ({ scope, text }: Setting): string => `${scope} ${nameOf(text)}`

const namesOfProbes = new Set(
  probeIds
    .flatMap((id) => getProbe(id).options ?? [])
    .flatMap(({ names }) => names.map((name) => nameOf(name.replace(/^\[.*\] /, ''))))
)

/**
 * Maps each line that may be an addition, with its place before it, to its text as it is written.
 * @param ofRightSetups the settings that the lab is about
 */
export const listUnknownSettings = (
  settings: readonly Setting[],
  ofRightSetups: readonly Setting[],
  { prefix }: Topology
): ReadonlyMap<string, string> => {
  const known = new Set(ofRightSetups.map(keyOf))
  // A setting that is there twice overrides its first line, or is part of a list.
  const single = [...Map.groupBy(settings, keyOf)].flatMap(([key, same]) =>
    same.length > 1 || known.has(key) ? [] : same
  )
  return new Map(
    single
      .filter(({ place }) => place.startsWith('/') && !place.endsWith('.xml'))
      .filter(
        ({ text }) => !namesOfProbes.has(nameOf(text)) && !/controller|localhost/.test(text) && !text.includes(prefix)
      )
      .map((setting) => [`${setting.place} ${formatConfigLine(setting)}`, setting.text])
  )
}

/** At most this many lines of one file are shown. */
const maxLines = 4

/** Takes the additions out of a finding, so that they neither hide a wrong line nor stand before it. */
export const separateAdditions = (
  finding: Finding,
  unknown: ReadonlyMap<string, string>,
  check: Failed
): readonly Finding[] => {
  const { nodes, place, lines } = finding
  const symptoms = `${describeSymptoms(check)}\n${describeCauses(check)}`
  const named = splitWords(normalizeSetting(symptoms))
  // A line that the controller lacks may have been misspelt.
  const lacking = splitWords(normalizeSetting(listAbsentLines(finding).join(' ')))
  const isAddition = ({ text, isMissing, replaces }: FoundLine): boolean => {
    const setting = unknown.get(`${place} ${text}`)
    if (setting === undefined || isMissing || replaces !== undefined || isConfirmed(text, check)) return false
    const name = nameOf(setting)
    // A short value would be found by chance.
    const hasValue = splitWords(setting)
      .slice(1)
      .some((value) => value.length > 4 && symptoms.includes(value))
    return !named.includes(name) && !hasValue && !lacking.some((word) => distance(word, name) <= name.length / 3)
  }
  const added = lines.filter(isAddition)
  const others = lines.filter((line) => !added.includes(line))
  // A program complains of this file without naming a line, and no other line can be the reason.
  const isBlamed = symptoms.includes(place) && !symptoms.includes(`${place}:`) && others.length === 0
  if (added.length === 0 || isBlamed) return [finding]
  const addition: Finding = { source: 'addition', nodes, place, lines: added.slice(0, maxLines), facts: [] }
  // If a new file has nothing but additions, only the line with its mode would be left.
  return others.every(({ text }) => text.startsWith('(')) ? [addition] : [{ ...finding, lines: others }, addition]
}
