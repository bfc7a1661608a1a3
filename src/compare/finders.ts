// Finds the evidence for one failed check in the setups of the three controllers. None of it needs a rule.

import { type Finding, listPresent } from '../check/finding.ts'
import type { CheckResult } from '../check/outcome.ts'
import { type ByNode, mapNodes, type NodeName, nodeNames, type Topology } from '../common/topology.ts'
import type { Values } from '../course/variables.ts'
import type { ConfigurationFile, RawSetup } from '../probe/setup/setup.ts'
import { isState } from '../probe/setup/state.ts'
import { remember } from '../runtime/remember.ts'
import { separateAdditions } from './additions.ts'
import { type Description, isPlace, matchesPattern, patternsOf } from './description.ts'
import { fromEarlier, fromOthers } from './differences.ts'
import { locatorFor } from './lines.ts'
import { type Link, narrow } from './link.ts'
import { findFilterRules, findNamedLines, findOptionLines, withFactsOfQuoted } from './option-lines.ts'
import { keyOf } from './rank.ts'
import { describeSymptoms, hasCause, isConfirmed, withFacts } from './relevance.ts'
import { isOfRightOne } from './right-one.ts'
import { fromRightSetups, type RightSetups } from './right-setups.ts'
import { findFileProblems, findUnitErrors } from './services.ts'
import type { Setting } from './settings.ts'
import { subjectOf } from './subject.ts'

/** One controller's setup, in the forms that the finders read. */
export interface Setup {
  readonly raw: RawSetup
  readonly description: Description
  readonly files: readonly ConfigurationFile[]
  readonly settings: () => readonly Setting[]
  /** See `listUnknownSettings`. */
  readonly unknown: () => ReadonlyMap<string, string>
}

export interface Search {
  readonly link: Link
  readonly setups: ByNode<Setup>
  readonly topology: Topology
  readonly values: Values
  readonly withoutSecrets: (text: string) => string
  /** The setups at the time when the check passed last. */
  readonly lastPass: { readonly at: string; readonly nodes: ByNode<Description> } | undefined
  readonly right: RightSetups | undefined
}

/** The learner's own setup from the time when the check passed is the better one to compare with. */
const findDeviations = (node: NodeName, { link, setups, values, lastPass, right }: Search): readonly Finding[] => {
  const { description, settings } = setups[node]
  const before = lastPass && { at: lastPass.at, description: narrow(lastPass.nodes[node], link) }
  if (before) return fromEarlier(node, narrow(description, link), before, link.hasPlace)
  if (right === undefined || link.lacksInstallation) return []
  // The right setups have only the files of their own lab.
  const recorded = patternsOf(subjectOf([link.lab]))
  const isConcerned = (place: string): boolean =>
    link.hasPlace(place) && (isState(place) || matchesPattern(recorded, place))
  return fromRightSetups(node, { settings: settings(), values }, right, remember(isConcerned, String))
}

/** With more deviations, the learner has not finished or has another design. Then only those count that fit the failure. */
const maxUnconfirmed = 8

/** Most lines of a kind that are shown of one place. */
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

const findDifferences = (check: CheckResult, search: Search): readonly Finding[] => {
  const { link, setups, topology, right, lastPass } = search
  const linked = mapNodes((node) => narrow(setups[node].description, link))
  const unequal = right?.setups.flatMap((setup) => setup.unequal ?? []) ?? []
  const deviationsOn = remember((node: NodeName) => findDeviations(node, search), String)
  const findOn = (node: NodeName): readonly Finding[] => {
    const hasFailed = link.nodes.includes(node)
    // A controller whose packet filter shuts the others out passes, and the two others fail.
    const mayMatter = (place: string): boolean =>
      hasFailed || (!hasCause(check) && (place === 'firewall' || !isPlace(place)))
    const isCompared = (place: string): boolean => link.hasPlace(place) && !unequal.includes(place) && mayMatter(place)
    const failsElsewhere = link.nodes.some((other) => other !== node)
    const separate = (found: Finding): readonly Finding[] => separateAdditions(found, setups[node].unknown(), check)
    const isExpected = ({ place }: Finding): boolean =>
      lastPass === undefined &&
      right?.setups.some(({ nodes }) => nodes[node].some((setting) => setting.place === place)) === true
    const differences = fromOthers(node, linked, isCompared, topology)
      .flatMap(separate)
      .filter(
        (found) =>
          !failsElsewhere || found.source !== 'others' || !isOfRightOne(node, found, deviationsOn, isExpected(found))
      )
    const isTold = (found: Finding): boolean =>
      differences.some(
        (other) =>
          other.place === found.place &&
          (other.source === 'addition') === (found.source === 'addition') &&
          (lastPass === undefined || listPresent(found).every((line) => listPresent(other).includes(line)))
      )
    const deviations = hasFailed ? deviationsOn(node).flatMap(separate) : []
    return [
      ...differences,
      ...(lastPass ? deviations : pickSettings(deviations, check)).filter((found) => !isTold(found))
    ]
  }
  const all = [...new Set([...link.nodes, ...nodeNames])].flatMap(findOn)
  return [
    ...all.filter(({ source }) => source !== 'right-setups'),
    ...all.filter(({ source }) => source === 'right-setups')
  ]
}

/** The lines that an error names or that decide a failed fact. Without a known cause, also the rules that drop packets. */
const findLinesInEffect = (node: NodeName, check: CheckResult, { link, setups }: Search): readonly Finding[] => {
  const { failedFacts = [], findings = [], diagnoses = [] } = check
  const { files } = setups[node]
  const own = findings.filter(({ nodes }) => nodes.includes(node))
  const named = findNamedLines(node, describeSymptoms({ ...check, findings: own }), files)
  const facts = withFactsOfQuoted(failedFacts, diagnoses[0]?.message ?? '')
  const needsRules = !hasCause(check) && !findings.some(({ place }) => place === 'firewall')
  return [
    ...(needsRules ? findFilterRules(node, files, (rule) => link.hasLine('firewall', rule)) : []),
    ...(named.length > 0 ? named : findOptionLines(node, facts, files))
  ]
}

/** Each finder reads the findings of those before it: a line counts more if an error names it. */
const finders: readonly ((check: CheckResult, search: Search) => readonly Finding[])[] = [
  (check, { link, setups, withoutSecrets }) =>
    nodeNames.flatMap((node) => findUnitErrors(node, setups[node].raw, check, link, withoutSecrets)),
  (_, { link, setups }) => nodeNames.flatMap((node) => findFileProblems(node, setups[node].raw, link)),
  findDifferences,
  (check, search) => (check.failedOn ?? []).flatMap((node) => findLinesInEffect(node, check, search))
]

export const findEvidence = (check: CheckResult, search: Search): readonly Finding[] => {
  // A submission brings the differences that the learner has seen.
  const given = new Set(check.findings?.map(keyOf))
  const findings = [...(check.findings ?? [])]
  for (const find of finders)
    findings.push(...find({ ...check, findings }, search).filter((found) => !given.has(keyOf(found))))
  return findings.map((found) => {
    const { files, description } = search.setups[found.nodes[0] ?? nodeNames[0]]
    return withFacts(
      { ...found, lines: found.lines.map(locatorFor(found.place, files)) },
      check,
      description[found.place]
    )
  })
}
