// This module finds the evidence for each failed check of a report, and leaves each finding where it ranks best.

import { once, remember } from '../../base/remember.ts'
import { type ByNode, mapNodes } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import type { RawSetup } from '../../probes/setup/setup.ts'
import { type CheckReport, type CheckResult, mapChecks } from '../judge/outcome.ts'
import { listUnknownSettings } from './additions.ts'
import { listFiles, readDescription } from './description.ts'
import { findEvidence, type PassedSetups, type Search, type Setup } from './finders.ts'
import { findLink } from './link.ts'
import { keepAtBestChecks } from './rank.ts'
import { hasCause } from './relevance.ts'
import type { RightSetups } from './right-setups.ts'
import { listSettings, type Setting } from './settings.ts'

export interface Comparison extends Pick<Search, 'topology' | 'values' | 'withoutSecrets'> {
  readonly labs: readonly CourseLab[]
  /** `buildDescriptionScript` and `buildSystemsScript` have printed this output. */
  readonly raw: ByNode<RawSetup>
  /** The oldest setups come first. */
  readonly passedSetups?: readonly PassedSetups[]
  /** The key is the id of a lab. */
  readonly right?: ReadonlyMap<string, RightSetups>
}

const readSetups = ({ raw, right, topology }: Comparison, withoutSecrets: (text: string) => string): ByNode<Setup> => {
  // Most files and states are the same on all controllers.
  const describeRow = remember(
    (row: RawSetup[number]) => Object.entries(readDescription([row], withoutSecrets)),
    (row) => row.join('\0')
  )
  return mapNodes((node) => {
    const settings = once(() => listSettings(raw[node], withoutSecrets))
    const listKnown = (): readonly Setting[] =>
      [...(right?.values() ?? [])].flatMap(({ setups }) => setups.flatMap(({ nodes }) => nodes[node]))
    return {
      raw: raw[node],
      description: Object.fromEntries(raw[node].flatMap(describeRow)),
      files: listFiles(raw[node], withoutSecrets),
      settings,
      unknown: once(() => listUnknownSettings(settings(), listKnown(), topology))
    }
  })
}

/** Gives an experiment the evidence of the check that has failed since the experiment ran. */
const withEvidenceOfLaterCheck = (check: CheckResult, all: readonly CheckResult[]): CheckResult => {
  const failing = all.filter(({ id }) => check.leftFailing?.includes(id))
  const later = failing.find(hasCause) ?? failing[0]
  if (later === undefined) return check
  const { diagnoses = [], findings = [], failedOn = [], failedFacts = [] } = later
  return { ...check, diagnoses, findings: [...findings, ...(check.findings ?? [])], failedOn, failedFacts }
}

/** @returns a function that adds findings to the failed checks of a report */
export const createExplainer = (comparison: Comparison): ((report: CheckReport) => CheckReport) => {
  const { labs, passedSetups = [], right } = comparison
  // Each file is read in three forms, and most are the same on all controllers.
  const withoutSecrets = remember(comparison.withoutSecrets, String)
  const setups = once(() => readSetups(comparison, withoutSecrets))
  // The UI explains the same failures at each refresh, and a comparison takes longer than a frame.
  const findFor = remember(
    (check: CheckResult): Pick<CheckResult, 'findings' | 'logCommand'> => {
      const link = findLink(labs, check)
      if (link === undefined) return {}
      const lastPass = passedSetups.findLast(({ passed }) => passed.includes(check.id))
      const search = { ...comparison, withoutSecrets, link, setups: setups(), lastPass, right: right?.get(link.lab.id) }
      return { findings: findEvidence(check, search), logCommand: link.logCommand }
    },
    (check) => JSON.stringify({ ...check, durationMs: 0, evidence: [] })
  )
  // Screens list checks by task, and experiments run in another order, after all other checks.
  const positionOf = ({ task, failedOn }: CheckResult): number =>
    failedOn ? -1 : labs.flatMap(({ tasks }) => tasks).findIndex(({ id }) => id === task)
  return (report) => {
    const failed = report.labs
      .flatMap(({ checks }) => checks.filter(({ outcome }) => outcome === 'fail'))
      .toSorted((first, second) => positionOf(first) - positionOf(second))
    const explained = keepAtBestChecks(failed.map((check) => ({ ...check, ...findFor(check) })))
    return mapChecks(report, (check) =>
      withEvidenceOfLaterCheck(explained.find(({ id }) => id === check.id) ?? check, explained)
    )
  }
}
