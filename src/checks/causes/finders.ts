// This module finds the evidence for one failed check in the setups of the three controllers, without any rule.

import { once, remember } from '../../base/remember.ts'
import { type ByNode, mapNodes, type NodeName, nodeNames, type Topology } from '../../base/topology.ts'
import type { Values } from '../../course/variables.ts'
import { type ConfigurationFile, isCutOff, type RawSetup } from '../../probes/setup/setup.ts'
import { isState } from '../../probes/setup/state.ts'
import { type Finding, listPresentLines } from '../judge/finding.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { separateAdditions } from './additions.ts'
import { type Description, isPlace, listSubjectPatterns, matchesPattern } from './description.ts'
import { compareWithPassedSetup, findOddLines } from './differences.ts'
import { createLineLocator } from './lines.ts'
import { keepLinkedLines, type Link } from './link.ts'
import { addFactsOfQuotedOptions, findNamedLines, findOptionLines } from './option-lines.ts'
import { makeFindingKey } from './rank.ts'
import { addDecidedFacts, describeSymptoms, hasCause, isConfirmed } from './relevance.ts'
import { isOfRightController } from './right-controller.ts'
import { compareWithRightSetups, type RightSetups } from './right-setups.ts'
import { findFileProblems, findUnitErrors } from './services.ts'
import { getFileScope, type Setting } from './settings.ts'
import { getSubject } from './subject.ts'

/** The finders read one controller's setup in these forms. */
export interface Setup {
  readonly raw: RawSetup
  readonly description: Description
  readonly files: readonly ConfigurationFile[]
  readonly settings: () => readonly Setting[]
  readonly unknown: () => ReadonlyMap<string, string>
}

/** The controllers had these setups at a time when some checks passed. */
export type PassedSetups = {
  readonly at: string
  readonly passed: readonly string[]
  readonly nodes: ByNode<Description>
}

export interface Search {
  readonly link: Link
  readonly setups: ByNode<Setup>
  readonly topology: Topology
  readonly values: Values
  readonly withoutSecrets: (text: string) => string
  readonly lastPass: PassedSetups | undefined
  readonly right: RightSetups | undefined
}

/** Several finders need these results for each controller, so one search computes them once. */
interface PreparedSearch extends Search {
  /** Returns the descriptions with only the lines that belong to the failure. */
  readonly getLinked: () => ByNode<Description>
  readonly getDeviations: (node: NodeName) => readonly Finding[]
}

/** Compares with the learner's passed setup if there is one, because that fits better than the right setups. */
const findDeviations = (node: NodeName, { link, setups, values, lastPass, right }: Search): readonly Finding[] => {
  const { description, settings } = setups[node]
  const before = lastPass && { at: lastPass.at, description: keepLinkedLines(lastPass.nodes[node], link) }
  if (before) return compareWithPassedSetup(node, keepLinkedLines(description, link), before, link.hasPlace)
  if (right === undefined || link.lacksInstallation) return []
  // The right setups have only the files of their own lab.
  const recorded = listSubjectPatterns(getSubject([link.lab]))
  const isConcerned = (place: string): boolean =>
    link.hasPlace(place) && (isState(place) || matchesPattern(recorded, place))
  return compareWithRightSetups(node, { settings: settings(), values }, right, remember(isConcerned, String))
}

/** More deviations mean unfinished work or another design. Then only the deviations that fit the failure count. */
const maxUnconfirmed = 8

/** At most this many lines of each kind are shown of one place. */
const maxLines = 4

const pickSettings = (all: readonly Finding[], check: CheckResult): readonly Finding[] => {
  // A symptom such as "has not joined" appears while the settings of later tasks are still missing.
  const counted = all
    .flatMap(({ lines }) => lines)
    .filter(({ isMissing }) => !(isMissing && check.diagnoses?.[0]?.symptom))
  const pick = (lines: Finding['lines']): Finding['lines'] => {
    const confirmed = lines.filter(({ text }) => isConfirmed(text, check))
    return [...new Set([...confirmed, ...(counted.length > maxUnconfirmed ? [] : lines)])].slice(0, maxLines)
  }
  return all
    .map((found) => ({
      ...found,
      lines: [...Map.groupBy(found.lines, ({ isMissing }) => isMissing).values()].flatMap(pick)
    }))
    .filter(({ lines }) => lines.length > 0)
}

/** Each finder reads the findings of the finders before it, because a line counts more if an error names it. */
type Finder = (node: NodeName, check: CheckResult, search: PreparedSearch) => readonly Finding[]

const findAgainstOthers: Finder = (node, check, search) => {
  const { link, setups, topology, right, lastPass } = search
  const known = right?.setups ?? []
  // A controller whose packet filter shuts the others out passes, while the two other controllers fail.
  // But where all three began with a defect, a file that differs on the passing controller has the repair.
  const mayHarmOthers = (place: string): boolean =>
    place === 'firewall' || (!isPlace(place) && link.lab.defects === undefined)
  const mayMatter = (place: string): boolean => link.nodes.includes(node) || (!hasCause(check) && mayHarmOthers(place))
  const isCompared = (place: string): boolean =>
    link.hasPlace(place) && mayMatter(place) && !known.some(({ unequal }) => unequal?.includes(place))
  const isRight = (found: Finding): boolean => {
    const isExpected = !lastPass && known.some(({ nodes }) => nodes[node].some(({ place }) => place === found.place))
    return (
      link.nodes.some((other) => other !== node) && isOfRightController(node, found, search.getDeviations, isExpected)
    )
  }
  return findOddLines(node, search.getLinked(), isCompared, topology)
    .flatMap((found) => separateAdditions(found, setups[node].unknown(), check))
    .filter((found) => found.source === 'addition' || !isRight(found))
}

const findAgainstPassed: Finder = (node, check, search) => {
  if (!search.link.nodes.includes(node)) return []
  const all = search
    .getDeviations(node)
    .flatMap((found) => separateAdditions(found, search.setups[node].unknown(), check))
  const isTold = (found: Finding): boolean => {
    const key = makeFindingKey(found.source === 'addition' ? found : { ...found, source: 'others' })
    const told = check.findings?.find((other) => makeFindingKey(other) === key)
    return (
      told !== undefined &&
      (!search.lastPass || listPresentLines(found).every((line) => listPresentLines(told).includes(line)))
    )
  }
  return (search.lastPass ? all : pickSettings(all, check)).filter((found) => !isTold(found))
}

/** Finds the lines that an error names, or that decide a failed fact. */
const findLinesInEffect: Finder = (node, check, { setups }) => {
  const { failedOn = [], failedFacts = [], diagnoses = [] } = check
  if (!failedOn.includes(node)) return []
  const findings = check.findings?.filter(({ nodes }) => nodes.includes(node)) ?? []
  const named = findNamedLines(node, describeSymptoms({ ...check, findings }), setups[node].files)
  const facts = addFactsOfQuotedOptions(failedFacts, diagnoses[0]?.message ?? '')
  return named.length > 0 ? named : findOptionLines(node, facts, setups[node].files)
}

const finders: readonly Finder[] = [
  (node, check, { link, setups, withoutSecrets }) =>
    findUnitErrors(node, setups[node].raw, check, link, withoutSecrets),
  (node, _, { link, setups }) => findFileProblems(node, setups[node].raw, link),
  findAgainstOthers,
  findAgainstPassed,
  findLinesInEffect
]

/** Drops each finding that says that a long file lacks a line, because the file's unread end may have any line. */
const withoutGuesses = (found: Finding, { setups }: Search): readonly Finding[] => {
  const isCutOn = (node: NodeName): boolean =>
    setups[node].files.some((file) => isCutOff(file) && getFileScope(file.path) === getFileScope(found.place))
  if (found.source === 'others' && nodeNames.some((node) => !found.nodes.includes(node) && isCutOn(node))) return []
  if (!found.nodes.some(isCutOn) || !found.lines.some(({ isMissing }) => isMissing)) return [found]
  const lines = found.lines.filter(({ isMissing }) => !isMissing)
  return lines.length === 0 ? [] : [{ ...found, lines, omitted: 0 }]
}

export const findEvidence = (check: CheckResult, asked: Search): readonly Finding[] => {
  const search: PreparedSearch = {
    ...asked,
    getLinked: once(() => mapNodes((node) => keepLinkedLines(asked.setups[node].description, asked.link))),
    getDeviations: remember((node: NodeName) => findDeviations(node, asked), String)
  }
  const findings = [...(check.findings ?? [])]
  // A submission brings the differences that the learner has seen.
  const given = new Set(findings.map(makeFindingKey))
  for (const find of finders)
    for (const node of new Set([...search.link.nodes, ...nodeNames]))
      findings.push(
        ...find(node, { ...check, findings }, search).flatMap((found) =>
          given.has(makeFindingKey(found)) ? [] : withoutGuesses(found, search)
        )
      )
  return findings.map((found) => {
    const { files, description } = search.setups[found.nodes[0] ?? nodeNames[0]]
    const lines = found.lines.map(createLineLocator(found.place, files))
    return addDecidedFacts({ ...found, lines }, check, description[found.place])
  })
}
