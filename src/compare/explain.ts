import type { CheckReport, CheckResult, Difference, OtherSettings } from '../check/outcome.ts'
import { type NodeName, nodeNames, type Topology } from '../common/topology.ts'
import { type CourseLab, factsOfCheck, isBehaviour } from '../course/course.ts'
import { type ProbeId, probesOf } from '../probe/registry.ts'
import type { ConfigurationFile } from '../probe/setup/setup.ts'
import { type Description, isPlace, type Subject } from './description.ts'
import { fromOthers } from './differences.ts'
import type { Link } from './link.ts'
import { decidesFact, findFilterRules, findNamedLines, findOptionLines, withFactsOfQuoted } from './option-lines.ts'
import { isConfirmed, masksService } from './relevance.ts'

/** The probes that a check of these labs is about, by the id in its result; none for experiments. */
const probesOfCheck = (labs: readonly CourseLab[], id: string): readonly ProbeId[] => {
  const check = labs.flatMap((lab) => lab.checks.filter((one) => `${lab.id}.${one.id}` === id))[0]
  return check === undefined || isBehaviour(check) ? [] : probesOf(factsOfCheck(check))
}

/** The probes whose files are compared when a check of the lab fails. */
export const comparedProbes = (lab: CourseLab): readonly ProbeId[] => [
  ...new Set(lab.checks.flatMap(({ id }) => probesOfCheck([lab], `${lab.id}.${id}`)))
]

export const subjectOf = (labs: readonly CourseLab[]): Subject => ({
  probes: [...new Set(labs.flatMap(comparedProbes))],
  files: labs.flatMap(({ files = [] }) => files)
})

export const mapChecks = (report: CheckReport, change: (check: CheckResult) => CheckResult): CheckReport => ({
  ...report,
  labs: report.labs.map((lab) => ({ ...lab, checks: lab.checks.map(change) }))
})

export const hasCause = ({ diagnoses = [] }: CheckResult): boolean => diagnoses.some(({ fallback }) => !fallback)

/** Whether a failed check has a specific cause, or an error line of the system. */
export const isExplained = (check: CheckResult): boolean => hasCause(check) || check.ownWords !== undefined

/**
 * The differences of the controllers on which a check without a known cause has not failed. A controller whose packet filter
 * shuts the others out passes, and the two others fail.
 */
export const findElsewhere = (
  check: CheckResult,
  nodes: Readonly<Record<NodeName, Description>>,
  { nodes: failedOn, hasPlace }: Pick<Link, 'nodes' | 'hasPlace'>,
  topology: Topology
): readonly Difference[] => {
  const mayHarmOthers = (place: string): boolean =>
    isPlace(place) ? place === 'firewall' && hasPlace(place) : hasPlace(place)
  const others = hasCause(check) ? [] : nodeNames.filter((node) => !failedOn.includes(node))
  return others.flatMap((node) => fromOthers(node, nodes, mayHarmOthers, topology))
}

/** Packages and units often differ for no reason that matters, so they are shown only where nothing else explains the failure. */
const isWorthShowing = (check: CheckResult, { from, place, here }: Difference): boolean =>
  from !== 'others' ||
  (place !== 'packages' && place !== 'units') ||
  !isExplained(check) ||
  here.some((line) => masksService(line, check))

/** Whether the lists of units and packages may add something to a failure. A service that does not run may be masked. */
export const needsUnits = (check: CheckResult): boolean =>
  !hasCause(check) || (check.failedFacts ?? []).some((fact) => /\.(?:active|enabled)/.test(fact))

/** Most places that are shown of one comparison of a controller. */
const maxPlaces = 3

/** Adds to failed checks the differences that `find` knows, each once: at a check that points to it, or else at the first. */
export const withDifferences = (
  report: CheckReport,
  find: (failed: CheckResult) => readonly Difference[]
): CheckReport => {
  const shown = new Set<string>()
  const isNew = (difference: Difference): boolean => {
    const text = JSON.stringify({ ...difference, since: undefined })
    return !shown.has(text) && shown.add(text).has(text)
  }
  const failed = report.labs.flatMap(({ checks }) => checks.filter(({ outcome }) => outcome === 'fail'))
  const pointsTo = (check: CheckResult, { node, place, here, there }: Difference): boolean =>
    find(check).some((own) => own.node === node && own.place === place) &&
    isConfirmed([place, ...here, ...there], check)
  const belongsTo = (check: CheckResult, difference: Difference): boolean =>
    isPlace(difference.place) || pointsTo(check, difference) || !failed.some((other) => pointsTo(other, difference))
  return {
    ...report,
    labs: report.labs.map((lab) => ({
      ...lab,
      checks: lab.checks.map((check) => {
        const found = check.outcome === 'fail' ? find(check).filter((difference) => belongsTo(check, difference)) : []
        const worthy = found.filter((one) => isWorthShowing(check, one))
        const first = [...Map.groupBy(worthy, ({ from, node }) => from + node).values()].flatMap((same) =>
          same.slice(0, maxPlaces)
        )
        const differences = worthy.filter((one) => first.includes(one) && isNew(one))
        return differences.length === 0 ? check : { ...check, differences }
      })
    }))
  }
}

/**
 * Adds to failed checks the lines of the learner's files that an error names or that decide them, unless a difference is in one
 * of those files. Without a known cause, it also adds the rules that drop packets.
 */
export const withOptionLines = (
  report: CheckReport,
  files: Readonly<Record<NodeName, readonly ConfigurationFile[]>>,
  linkOf: (check: CheckResult) => Link | undefined
): CheckReport => ({
  ...report,
  labs: report.labs.map((lab) => ({
    ...lab,
    checks: lab.checks.map((check) => {
      const { failedOn = [], failedFacts = [], differences = [], settings = [], observed = '', ownWords = [] } = check
      const facts = withFactsOfQuoted(failedFacts, check.diagnoses?.[0]?.message ?? '')
      const options = failedOn.flatMap((node) => {
        const errors = ownWords.flatMap((one) => (one.node === node ? one.lines : []))
        const named = findNamedLines(node, [observed, ...errors].join('\n'), files[node])
        const all = named.length > 0 ? named : findOptionLines(node, facts, files[node])
        const isTold = [...differences, ...settings].some(
          (one) => one.node === node && all.some(({ file }) => file === one.place)
        )
        const needsRules = !hasCause(check) && !differences.some(({ place }) => place === 'firewall')
        const isLinked = (rule: string): boolean => linkOf(check)?.hasLine('firewall', rule) ?? true
        const rules = needsRules ? findFilterRules(node, files[node], isLinked) : []
        return [...rules, ...(isTold ? all.filter(({ absent }) => absent) : all)]
      })
      return options.length === 0 ? check : { ...check, options }
    })
  }))
})

/** With more differences, the learner has not finished or has another design. Then only those count that fit the failure. */
const maxUnconfirmed = 8

/** Most lines of a kind that are shown of one place. */
const maxLines = 4

const hasSymptom = ({ diagnoses }: CheckResult): boolean => diagnoses?.[0]?.symptom === true

/**
 * @param leavesUnconfirmed another check needs the lines that nothing points to more than this one
 * @param failedFacts those of all checks. A line that decides one of another check does not explain this one.
 */
const pickSettings = (
  all: readonly OtherSettings[],
  check: CheckResult,
  leavesUnconfirmed: boolean,
  failedFacts: readonly string[]
): readonly OtherSettings[] => {
  // A symptom such as "has not joined" appears while the settings of later tasks are still missing.
  const counted = all.flatMap(({ lines, missing }) => (hasSymptom(check) ? lines : [...lines, ...missing]))
  const areFew = !leavesUnconfirmed && counted.length <= maxUnconfirmed
  const pick = (lines: readonly string[]): readonly string[] => {
    const confirmed = lines.filter((line) => isConfirmed([line], check))
    const unclaimed = areFew ? lines.filter((line) => !decidesFact(line, failedFacts)) : []
    return [...new Set([...confirmed, ...unclaimed])].slice(0, maxLines)
  }
  return all
    .map((one) => ({ ...one, lines: pick(one.lines), missing: pick(one.missing) }))
    .filter(({ lines, missing }) => lines.length + missing.length > 0)
}

/** While a later task is open, a missing setting may belong to that one. So it counts only if something points to it. */
const withoutLaterWork = (
  all: readonly OtherSettings[],
  check: CheckResult,
  { labs }: CheckReport
): readonly OtherSettings[] => {
  const checks = labs.find((lab) => lab.checks.includes(check))?.checks ?? []
  const later = checks.slice(checks.findLastIndex(({ task }) => task === check.task) + 1)
  if (!later.some(({ outcome }) => outcome === 'fail' || outcome === 'not-yet')) return all
  // Where a place has wrong lines, too, the missing one may be the line that they have replaced.
  return all.map((one) =>
    one.lines.length > 0 ? one : { ...one, missing: one.missing.filter((line) => isConfirmed([line], check)) }
  )
}

/** Adds the differences from right setups, each at the first failed check, and only at places without another difference. */
export const withSettings = (
  report: CheckReport,
  find: (failed: CheckResult) => readonly (readonly OtherSettings[])[]
): CheckReport => {
  const told = report.labs.flatMap(({ checks }) => checks.flatMap(({ differences = [] }) => differences))
  const places = new Set(told.flatMap(({ from, node, place }) => (from === 'start' ? [] : `${node} ${place}`)))
  const isNew = ({ node, place }: OtherSettings): boolean =>
    !places.has(`${node} ${place}`) && !!places.add(`${node} ${place}`)
  const allFacts = report.labs.flatMap(({ checks }) => checks.flatMap(({ failedFacts = [] }) => failedFacts))
  const explain = (check: CheckResult): CheckResult => {
    const found = check.outcome === 'fail' ? find(check).map((ofNode) => withoutLaterWork(ofNode, check, report)) : []
    const leavesUnconfirmed =
      hasCause(check) && !hasSymptom(check) && report.labs.some(({ checks }) => checks.some(hasSymptom))
    const settings = found.flatMap((ofNode) => pickSettings(ofNode, check, leavesUnconfirmed, allFacts)).filter(isNew)
    return settings.length === 0 ? check : { ...check, settings }
  }
  return mapChecks(report, explain)
}

/**
 * Evidence is shown once, so it has to go to the failed experiment that the screen lists first. The screen sorts by task, and
 * experiments run in another order.
 */
export const inScreenOrder = (
  labs: readonly CourseLab[],
  report: CheckReport,
  explain: (sorted: CheckReport) => CheckReport
): CheckReport => {
  const sort = (one: CheckReport, rankOf: (check: CheckResult) => number): CheckReport => ({
    ...one,
    labs: one.labs.map((lab) => ({ ...lab, checks: lab.checks.toSorted((a, b) => rankOf(a) - rankOf(b)) }))
  })
  const taskOf = ({ id, task }: CheckResult): number =>
    labs.find((lab) => id.startsWith(`${lab.id}.`))?.tasks.findIndex((one) => one.id === task) ?? 0
  const ids = report.labs.flatMap(({ checks }) => checks.map(({ id }) => id))
  const sorted = sort(report, (check) => (probesOfCheck(labs, check.id).length > 0 ? -1 : taskOf(check)))
  return sort(explain(sorted), ({ id }) => ids.indexOf(id))
}

/** Gives an experiment the evidence of the check that fails since it has run. */
export const withEvidenceOfLaterChecks = (report: CheckReport): CheckReport => ({
  ...report,
  labs: report.labs.map((lab) => ({
    ...lab,
    checks: lab.checks.map((check) => {
      const failing = lab.checks.filter(({ id }) => check.leftFailing?.includes(id))
      const source = failing.find(isExplained) ?? failing[0]
      const kinds = [
        'diagnoses',
        'ownWords',
        'differences',
        'options',
        'files',
        'unusual',
        'settings',
        'additions',
        'failedOn',
        'failedFacts'
      ] as const
      return source
        ? { ...check, ...Object.fromEntries(kinds.flatMap((kind) => (source[kind] ? [[kind, source[kind]]] : []))) }
        : check
    })
  }))
})
