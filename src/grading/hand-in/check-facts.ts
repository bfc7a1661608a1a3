// This module is the first half of a grade. It runs the checks that change nothing, and keeps their evidence.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import { forEachNode, type HostService } from '../../base/topology.ts'
import type { HostTrouble } from '../../checks/judge/experiment.ts'
import { applyExcuses, type Excuse } from '../../checks/judge/host-services.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { maxDisturbances } from '../../checks/judge/plan/verdict.ts'
import { type CourseLab, listFactChecks } from '../../course/course.ts'
import { listCheckServices } from '../../course/used-services.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Locale } from '../../i18n/messages.ts'
import { listProbes } from '../../probes/registry.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { openChecker } from '../../testbed/checking/checker.ts'
import { addProbeRun } from '../../testbed/checking/evidence.ts'
import { requireRunning } from '../../testbed/checking/require-running.ts'
import { HostWatch, isEngineLost } from '../../testbed/experiment/host-watch.ts'
import { openDifferenceFinder } from '../../testbed/explaining/differences.ts'
import { takeSecondLook } from '../../testbed/explaining/second-look.ts'
import { fetchConfiguration } from '../../testbed/inspect/configuration.ts'
import { FactsReader, type RecordedProbeRun } from '../../testbed/inspect/facts-reader.ts'
import { listUnchecked } from '../finding.ts'
import { listFactsToGrade, machineFacts } from '../submission/evidence.ts'
import type { Submission } from '../submission/submission.ts'

export interface CheckedFacts extends Pick<Submission, 'looks' | 'files' | 'excuses'> {
  readonly report: CheckReport
}

export interface FactOptions {
  readonly study: Study
  readonly labs: readonly CourseLab[]
  readonly locale: Locale
  readonly job: Job
}

const checkOnce = async (testbed: Testbed, { study, labs, locale, job }: FactOptions): Promise<CheckedFacts> => {
  using reader = new FactsReader(testbed.controllers, getSlowness(testbed))
  using checker = openChecker(testbed, study, locale)
  let looks: Submission['looks'] = []
  const onProbeRun = (probeRun: RecordedProbeRun): void => {
    looks = addProbeRun(looks, probeRun)
  }
  job.report({ step: 'run-checks' })
  onProbeRun((await reader.probe({ facts: machineFacts, toExplain: [] })).recorded)
  const checked = await checker.check(labs, { settle: true, ...job, onProbeRun })
  await requireRunning(testbed, checked)
  const report = await takeSecondLook(testbed, study, labs, await openDifferenceFinder(testbed, study).explain(checked))
  const probes = listProbes(listFactsToGrade(labs))
  const files = await forEachNode(async (node) => [...(await fetchConfiguration(testbed.controllers, node, probes))])
  return { report, looks, files }
}

/** The cluster gets this many milliseconds before the next try. It needs longer after a failure of the lab host. */
const pauses = { usual: 3000, trouble: 30_000 } as const

/** More points are better. With equal points, the more complete result is better. */
const isBetter = ({ report }: CheckedFacts, { report: other }: CheckedFacts): boolean =>
  (report.points - other.points || listUnchecked(other).length - listUnchecked(report).length) > 0

/** @param explain names the trouble of the lab host that can make a check with these services fail */
const findExcuses = (
  report: CheckReport,
  labs: readonly CourseLab[],
  explain: (used: readonly HostService[]) => HostTrouble | undefined
): readonly Excuse[] =>
  labs.flatMap((lab) => {
    const { checks: results = [], points = 0 } = report.labs.find(({ id }) => id === lab.id) ?? {}
    // A task can look untouched if its service is missing. If a whole lab looks untouched, it is untouched.
    const excusable = points > 0 ? ['fail', 'error', 'not-yet'] : ['fail', 'error']
    return listFactChecks(lab).flatMap((definition) => {
      const check = `${lab.id}.${definition.id}`
      const hasFailed = results.some(({ id, outcome }) => id === check && excusable.includes(outcome))
      const trouble = hasFailed ? explain(listCheckServices(definition)) : undefined
      return trouble === undefined ? [] : { check, trouble }
    })
  })

/** Runs the checks once. A check that the lab host may have spoilt gets no verdict. A lost engine gives no facts. */
const checkWatched = async (
  testbed: Testbed,
  options: FactOptions,
  watch: HostWatch
): Promise<{ readonly facts?: CheckedFacts; readonly isDisturbed: boolean }> => {
  const began = performance.now()
  const facts = await checkOnce(testbed, options).catch((error: unknown) => {
    if (isEngineLost(error)) return undefined
    throw error
  })
  if (facts === undefined) return { isDisturbed: true }
  if (facts.report.outcome === 'pass') return { facts, isDisturbed: false }
  const trouble = await watch.findTrouble()
  const isDisturbed = trouble !== undefined || (facts.report.outcome === 'fail' && watch.wasOverloadedSince(began))
  const excuses = findExcuses(facts.report, options.labs, (used) =>
    trouble === 'services' && used.length === 0 ? undefined : (trouble ?? watch.findDefect(used))
  )
  if (excuses.length === 0) return { facts, isDisturbed }
  const report = applyExcuses(facts.report, excuses, await loadMessages(options.locale))
  return { facts: { ...facts, report, excuses }, isDisturbed }
}

const failedIn = ({ labs }: CheckReport): readonly string[] =>
  labs.flatMap(({ checks }) => checks.flatMap(({ id, outcome }) => (outcome === 'fail' ? id : [])))

/**
 * Runs the checks, and repeats them if a check got no answer, or failed while the lab host had trouble. A failure has
 * to show twice: a healthy service drops a request now and then, and all checks that need the failed check would lose
 * their points, too. @throws environment error `host-trouble` if the engine was lost in every try
 */
export const checkFacts = async (testbed: Testbed, options: FactOptions): Promise<CheckedFacts> => {
  const { signal } = options.job
  const watch = new HostWatch(testbed)
  let best: CheckedFacts | undefined
  const failedBefore = new Set<string>()
  try {
    await watch.repair(signal)
    for (let count = 1; count <= maxDisturbances; count += 1) {
      const { facts, isDisturbed } = await checkWatched(testbed, options, watch)
      if (facts?.report.outcome === 'pass') return facts
      if (facts && (best === undefined || isBetter(facts, best))) best = facts
      if (facts && best && !isDisturbed) {
        const failed = failedIn(facts.report)
        if (failed.every((id) => failedBefore.has(id)) && listUnchecked(best.report).length === 0) return best
        for (const id of failed) failedBefore.add(id)
      }
      if (count === maxDisturbances) break
      options.job.report({ step: isDisturbed ? 'wait-for-host' : 'check-again' })
      await watch.repair(signal)
      await pause(isDisturbed ? pauses.trouble : pauses.usual, signal)
    }
  } finally {
    watch.close()
  }
  if (best === undefined) throw environmentError('host-trouble', { trouble: 'engine' })
  return best
}
