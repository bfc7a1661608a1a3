// This module ranks each pair of a finding and a failed check. The rank decides which check gets a finding, and what is
// shown first.

import { nodeNames } from '../../base/topology.ts'
import {
  type Diagnosis,
  type Finding,
  type FoundLine,
  isOfShell,
  listAbsentLines,
  listPresentLines
} from '../judge/finding.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { dropsPackets, isPlace } from './description.ts'
import { describeCauses, describeSymptoms, type Failed, namesPath, placesService, sharesName } from './relevance.ts'
import { isReplicated } from './settings.ts'

/**
 * The ranks go from the best to the worst. Add a rank or a rule only if a screen in `test/authoring/proofs/first-evidence` gets
 * worse without it.
 * - `seen`: a command of the check's task that was refused, or a block of that task that was left out
 * - `exact-cause`: a diagnosis that names the wrong line or file, and that file
 * - `mistake`: a single line, a file or a stopped unit that the failure points to
 * - `cause`: any other diagnosis
 * - `related`: several lines that the failure points to, or an error that names a file
 * - `difference`: lines that nothing points to, which may be harmless
 * - `symptom`: any other error, or a diagnosis that only says what the check has found
 * - `guess`: a missing setting, or a diagnosis that lists possible causes
 * - `in-effect`: the lines that decide the failed fact, which may all be right
 * - `hint`: something that a harmless edit causes, too
 */
const ranks = [
  'seen',
  'exact-cause',
  'mistake',
  'cause',
  'related',
  'difference',
  'symptom',
  'guess',
  'in-effect',
  'hint'
] as const
export type Rank = (typeof ranks)[number]

export type Ranked = Finding & { readonly rank: Rank }

export const ranksAtLeast = ({ rank }: Ranked, least: Rank): boolean => ranks.indexOf(rank) <= ranks.indexOf(least)

export const isSetupPlace = (found: Finding): boolean =>
  found.source !== 'diagnosis' && found.source !== 'error-output' && !isOfShell(found)

export const listWords = (finding: Finding): readonly string[] => [
  finding.place,
  ...listPresentLines(finding),
  ...listAbsentLines(finding)
]

const namesFile = (text: string): boolean => /(?:^|[\s'"[(：])\/(?:etc|var|usr)\/\w|\bline \d/i.test(text)

const rankDifference = (finding: Finding, check: Failed): Rank => {
  const { source, place, lines, facts, omitted = 0 } = finding
  const [present, symptoms] = [listPresentLines(finding), describeSymptoms(check)]
  if (place === 'firewall') return present.some(dropsPackets) ? 'mistake' : 'difference'
  // An error may say that a port is taken, but not by which program.
  if (place === 'sockets' && sharesName(present, describeSymptoms({ ...check, observed: '' }))) return 'related'
  if (isPlace(place) && facts.length === 0) return 'hint'
  if (facts.length === 0 && !sharesName(listWords(finding), symptoms) && !namesPath(describeCauses(check), place)) {
    // In a split cluster, the replicated data differs between controllers. That is a consequence, not the cause.
    if (source === 'others' && isReplicated(place)) return 'hint'
    return source === 'right-setups' && present.length === 0 ? 'guess' : 'difference'
  }
  // A service that complains of one of its files was started, so Pacemaker has not kept it from running.
  if (present.some((line) => facts.some((fact) => placesService(line, fact))))
    return namesFile(symptoms) ? 'difference' : 'mistake'
  // The comparison with right setups has left out all lines that may be right.
  const isExact = (line: FoundLine): boolean =>
    source === 'right-setups'
      ? line.isDeciding || sharesName([line.text], check.observed ?? '')
      : lines.length + omitted === 1
  return lines.some((line) => !line.isMissing && isExact(line)) ? 'mistake' : 'related'
}

const rankDiagnosis = (diagnosis: Diagnosis, check: Failed): Rank => {
  const { findings = [], diagnoses = [] } = check
  // A second diagnosis with this code is the same cause on another controller, with that controller's values.
  if (diagnoses.find(({ code }) => code === diagnosis.code) !== diagnosis) return 'hint'
  if (diagnosis.fallback) return 'guess'
  const places = findings.filter((found) => isSetupPlace(found) && found.source !== 'options')
  const confirmed = places.filter((place) => ranks.indexOf(rankPair(place, check)) <= ranks.indexOf('related'))
  if (sharesName(confirmed.flatMap(listWords), diagnosis.message)) return 'exact-cause'
  const hasOtherLine = places.some((place) => place.place.startsWith('/') && listPresentLines(place).length > 0)
  return diagnosis.symptom && hasOtherLine ? 'symptom' : 'cause'
}

const rankFile = ({ problem, place, nodes }: Extract<Finding, { source: 'file' }>, check: Failed): Rank => {
  const ofFile = (check.findings ?? []).filter((other) => other.place === place && other.nodes[0] === nodes[0])
  // A restart does not help while the file has a wrong line.
  const hasWrongLine = ofFile.some(({ source, facts }) => source !== 'options' && facts.length > 0)
  if (hasWrongLine && (problem === 'newer' || problem === 'untried')) return 'hint'
  // A comment makes a file newer, too.
  if (problem === 'newer') return ofFile.some(({ source }) => source === 'options') ? 'in-effect' : 'hint'
  return namesPath(describeCauses(check), place) ? 'exact-cause' : 'mistake'
}

const rankPair = (finding: Finding, check: Failed): Rank => {
  switch (finding.source) {
    case 'refused-command':
    case 'missing-block':
      return finding.isOfOtherTask ? 'mistake' : 'seen'
    case 'diagnosis':
      return rankDiagnosis(finding.diagnosis, check)
    case 'error-output':
      if (finding.facts.length > 0) return 'mistake'
      return listPresentLines(finding).some(namesFile) ? 'related' : 'symptom'
    case 'file':
      return rankFile(finding, check)
    case 'options':
      return finding.absent === undefined ? 'in-effect' : 'difference'
    case 'addition':
    case 'start':
      return 'hint'
    default:
      return rankDifference(finding, check)
  }
}

/** Ranks the diagnoses and other findings of a check, the best first. On a tie, a finding with lines wins. */
export const rankFindings = (check: Failed): readonly Ranked[] => {
  const { diagnoses = [], findings = [], failedFacts: facts = [] } = check
  const causes = diagnoses.map(
    (diagnosis): Finding => ({
      source: 'diagnosis',
      diagnosis,
      nodes: diagnosis.nodes ?? nodeNames,
      place: '',
      lines: [],
      facts
    })
  )
  const hasNoOwnLine = (found: Ranked): boolean =>
    found.source === 'error-output' ||
    (isSetupPlace(found) && found.rank !== 'mistake' && listPresentLines(found).length === 0)
  const order = (found: Ranked): number => 2 * ranks.indexOf(found.rank) + Number(hasNoOwnLine(found))
  return [...causes, ...findings]
    .map((finding) => ({ ...finding, rank: rankPair(finding, check) }))
    .toSorted((first, second) => order(first) - order(second))
}

/** The key leaves out the lines, because two checks may see different lines of one finding. */
export const makeFindingKey = ({ source, nodes, place }: Finding): string => `${source} ${nodes} ${place}`

interface Pair {
  readonly check: CheckResult
  readonly finding: Finding
}

/** Gives each line to the first check whose facts it decides, so two wrong lines of a file go to two checks. */
const keepOwnLines = ({ check, finding }: Pair, all: readonly Pair[]): readonly Pair[] => {
  const ownerOf = ({ text }: FoundLine): CheckResult | undefined =>
    all.find((pair) => pair.finding.lines.some((line) => line.text === text && line.isDeciding))?.check
  const lines = finding.lines.filter(
    (line) => (ownerOf(line) ?? check) === check || sharesName([line.text], describeCauses(check))
  )
  const omitted = finding.lines.length - lines.length
  // If lines were already omitted, many lines differ because of one mistake, such as a wrong section.
  if (finding.omitted || omitted === 0) return [{ check, finding }]
  const facts = lines.some(({ isDeciding }) => isDeciding) ? finding.facts : []
  return lines.length === 0 ? [] : [{ check, finding: { ...finding, lines, omitted, facts } }]
}

/**
 * Keeps each finding only at the check with which it ranks best, and each line at the check that the line decides. The
 * lines in effect stay at every check.
 * @param checks in the order of the screen, because the first of equal checks gets the finding
 */
export const keepAtBestChecks = (checks: readonly CheckResult[]): readonly CheckResult[] => {
  const all = checks.flatMap((check) => (check.findings ?? []).map((finding) => ({ check, finding })))
  const orderOf = ({ check, finding }: Pair): number => ranks.indexOf(rankPair(finding, check))
  const keep = (pair: Pair): readonly Finding[] => {
    if (pair.finding.source === 'options') return [pair.finding]
    const same = all.filter(({ finding }) => makeFindingKey(finding) === makeFindingKey(pair.finding))
    const [best] = same
      .flatMap((other) => keepOwnLines(other, same))
      .toSorted((first, second) => orderOf(first) - orderOf(second))
    return keepOwnLines(pair, same).flatMap(({ check, finding }) =>
      check === best?.check || finding.facts.length > 0 ? finding : []
    )
  }
  return checks.map((check) => ({ ...check, findings: all.filter((pair) => pair.check === check).flatMap(keep) }))
}

/** Finds the first check with an explanation. An unexplained failure often follows from a later failure. */
export const findExplainedCheck = (failed: readonly CheckResult[]): CheckResult | undefined => {
  const findWith = (least: Rank): CheckResult | undefined =>
    failed.find((check) => rankFindings(check).some((finding) => ranksAtLeast(finding, least)))
  return findWith('seen') ?? findWith('guess') ?? findWith('in-effect')
}
