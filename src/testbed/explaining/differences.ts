import { redact } from '../../base/secrets/redact.ts'
import { forEachNode, type NodeName } from '../../base/topology.ts'
import {
  buildDescriptionScript,
  buildDetailsScript,
  buildQuickScript,
  buildSystemsScript,
  readDescription,
  type Subject
} from '../../checks/causes/description.ts'
import { createExplainer } from '../../checks/causes/explainer.ts'
import { hasCause } from '../../checks/causes/relevance.ts'
import type { RightSetups } from '../../checks/causes/right-setups.ts'
import { getSubject } from '../../checks/causes/subject.ts'
import type { CheckReport, CheckResult } from '../../checks/judge/outcome.ts'
import { decodeSetup, maxSetupBytes, type RawSetup } from '../../probes/setup/setup.ts'
import { type PassedSetup, readPassedSetups, writePassedSetups } from '../../progress/store/passed-setups.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import type { Checker } from '../checking/checker.ts'
import { readRightSetups } from './right-setups.ts'

/** The description of a controller gets this many milliseconds, times the slowness. */
const limit = 24_000

/** The setup is stored anew after this many ms, even if no further check passes, as a learner goes on editing. */
const freshFor = 5 * 60_000

/** Differences are looked for again after this many ms: a file can change while its check fails in the same way. */
const validFor = 10_000

/** The finder adds to failed checks how a controller differs from the others, and from its passed setup. */
export interface DifferenceFinder {
  /** @param shown the part of the report that is explained and returned, as a finding stands only at one check */
  explain(report: CheckReport, shown?: CheckReport): Promise<CheckReport>
}

/** The last description of the controllers gave this result. */
interface Seen {
  readonly failures: string
  readonly explain: (report: CheckReport) => CheckReport
  readonly at: number
}

export type OpenChannels = Pick<Checker, 'askOpen'>

/** A controller that cannot be entered has no setup to compare. Its checks already say so. */
export const askNode = async (
  testbed: Testbed,
  node: NodeName,
  script: string,
  checker?: OpenChannels
): Promise<RawSetup> => {
  if (script === '') return []
  const limits = { milliseconds: limit * getSlowness(testbed), bytes: maxSetupBytes }
  const first = await checker?.askOpen(node, script, limits)
  if (first?.kind === 'output') return decodeSetup(first.text)
  if (first?.reason === 'time-out') return []
  using channel = await testbed.controllers.openChannel(node).catch(() => undefined)
  const answer = await channel?.ask(script, limits).catch(() => undefined)
  return answer?.kind === 'output' ? decodeSetup(answer.text) : []
}

/** Asks a controller for its setup. @param hasFailed also asks what is wrong with the services */
export const describeNode = async (
  testbed: Testbed,
  node: NodeName,
  subject: Subject,
  hasFailed: boolean,
  { isQuick = false, checker }: { readonly isQuick?: boolean; readonly checker?: OpenChannels | undefined } = {}
): Promise<RawSetup> => {
  const slowness = getSlowness(testbed)
  // The scripts run one after the other, because a broker refuses a second connection with the same node name.
  const ofSystems =
    buildSystemsScript(subject.probes, hasFailed, slowness) + buildDetailsScript(subject, hasFailed, slowness)
  // The quick description takes less time than opening a second channel.
  if (isQuick) return askNode(testbed, node, buildQuickScript(subject) + ofSystems, checker)
  const parts = [askNode(testbed, node, buildDescriptionScript(subject), checker), askNode(testbed, node, ofSystems)]
  return (await Promise.all(parts)).flat()
}

/** Tells whether the lists of units and packages may explain a failure. A stopped service may be masked. */
const needsUnits = (check: CheckResult): boolean =>
  !hasCause(check) || (check.failedFacts ?? []).some((fact) => /\.(?:active|enabled)/.test(fact))

/** @param checker lends its open channels. It must not probe while a report is explained. */
export const openDifferenceFinder = (
  testbed: Testbed,
  { course, values }: Study,
  checker?: OpenChannels
): DifferenceFinder => {
  const { home, manifest, controllers } = testbed
  const { topology } = controllers.identity
  let passedSetups: readonly PassedSetup[] | undefined
  /** These checks passed at the last probe run. */
  let passedBefore: readonly string[] | undefined
  let seen: Seen | undefined

  const right = new Map<string, RightSetups>()

  const readRight = async (checks: readonly string[]): Promise<void> => {
    for (const lab of course.labs)
      if (!right.has(lab.id) && checks.some((id) => id.startsWith(`${lab.id}.`)))
        right.set(lab.id, await readRightSetups(course, lab, manifest.release))
  }

  return {
    explain: async (report, shown = report) => {
      const checks = report.labs.flatMap((lab) => lab.checks)
      const failed = checks.filter(({ outcome }) => outcome === 'fail')
      const passed = checks.flatMap(({ id, outcome }) => (outcome === 'pass' ? [id] : []))
      passedSetups ??= await readPassedSetups(home, manifest)
      const last = passedSetups.at(-1)
      const isOld = last === undefined || Date.now() - Date.parse(last.at) > freshFor
      const known = passedBefore ?? last?.passed ?? []
      const isNews = passed.length > 0 && (isOld || passed.some((id) => !known.includes(id)))
      passedBefore = passed
      const failures = JSON.stringify(failed.map(({ id, observed }) => [id, observed]))
      const isKnown = seen?.failures === failures && Date.now() - seen.at < validFor
      if (!isNews && (failed.length === 0 || isKnown)) return seen?.explain(shown) ?? shown
      const subject = getSubject(course.labs.filter(({ id }) => report.labs.some((one) => one.id === id)))
      const times = passedSetups
      const ids = failed.map(({ id }) => id)
      const neverPassed = ids.filter((id) => !times.some((time) => time.passed.includes(id)))
      const isQuick = !isNews && !failed.some(needsUnits)
      const [raw] = await Promise.all([
        forEachNode((node) => describeNode(testbed, node, subject, failed.length > 0, { isQuick, checker })),
        // The right setups also tell which of a lab's own files are meant to differ.
        readRight(subject.files.length > 0 ? ids : neverPassed)
      ])
      const withoutSecrets = (text: string): string => redact(text, course.file.variables, values)
      const comparison = { labs: course.labs, topology, values, raw, withoutSecrets, passedSetups: times, right }
      seen = failed.length === 0 ? undefined : { failures, explain: createExplainer(comparison), at: Date.now() }
      if (isNews) {
        const nodes = await forEachNode(async (node) => readDescription(raw[node], withoutSecrets))
        // A failed write only makes a later explanation poorer, so it must not spoil the result of the checks.
        passedSetups = await writePassedSetups(home, manifest, [
          ...times,
          { at: new Date().toISOString(), passed, nodes }
        ]).catch(() => times)
      }
      return seen?.explain(shown) ?? shown
    }
  }
}
