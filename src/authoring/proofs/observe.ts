import type { Job } from '../../base/job.ts'
import { forEachNode, type NodeName } from '../../base/topology.ts'
import { getSubject } from '../../checks/causes/subject.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { addRecordedExperiments, type CheckedLabs } from '../../checks/judge/plan/plan.ts'
import type { SettleOptions } from '../../checks/judge/retry.ts'
import type { CourseLab } from '../../course/course.ts'
import { isOfRightSetup } from '../../course/recordings.ts'
import type { Locale } from '../../i18n/messages.ts'
import type { ProofPart } from '../../i18n/subjects/proofs.ts'
import { listSections, nameSection, probeIds } from '../../probes/registry.ts'
import type { RawSetup } from '../../probes/setup/setup.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { makeLimitExtender, openChecker } from '../../testbed/checking/checker.ts'
import { runExperiments } from '../../testbed/experiment/runner.ts'
import { describeNode } from '../../testbed/explaining/differences.ts'
import { readStatesBelow } from '../../testbed/explaining/second-look.ts'
import { FactsReader, type RunSections, runProbes } from '../../testbed/inspect/facts-reader.ts'
import { readSlowness } from '../../testbed/inspect/speed.ts'
import { addDifferences, checkLab } from './check-state.ts'
import type { Checked } from './proofs.ts'
import { type RecordedExperiments, replayExperiment } from './recording/experiments.ts'
import type { LabRecording } from './recording/format.ts'
import { getExperimentInput } from './recording/inputs.ts'
import { Outputs } from './recording/outputs.ts'
import { stampInput } from './recording/stamps.ts'
import { listMistakes, type State, selectStateExperiments } from './states.ts'

export interface ProofContext {
  readonly open: Testbed
  readonly study: Study
  readonly locale: Locale
  readonly job: Job
  /** If this flag is true, the controllers are asked for everything that a later replay may need. */
  readonly records: boolean
  /** Finds the experiments that need not run again in a state. */
  readonly findKept?: ((states: readonly State[]) => RecordedExperiments | undefined) | undefined
  readonly onPart: (part: ProofPart) => void
}

/** This result of checks on real controllers has the output that it was made from. */
export interface Observed extends Checked {
  /** The time limits of this run were multiplied by this factor. */
  readonly slowness: number
  readonly outputs: Outputs
  readonly experiments: ReadonlyMap<string, LabRecording['experiments'][string]>
  readonly kept: RecordedExperiments | undefined
  /** The description is set if a check has failed, and in the recording of a solution, route or lesson. */
  readonly described: Readonly<Record<NodeName, RawSetup>> | undefined
}

type Waiting = Pick<SettleOptions, 'isEnough'>

/** Tells whether a lab's checks pass, without its experiments. The function waits for systems that still change. */
export const passesChecks = async (
  { open, study, locale, job }: ProofContext,
  lab: CourseLab,
  settle: Waiting = {}
): Promise<boolean> => {
  using checker = openChecker(open, study, locale)
  return (await checker.check([lab], { settle, signal: job.signal })).outcome === 'pass'
}

/** Asks for the sections of all probes that have no output yet, because a later check or diagnosis may need them. */
const runOtherSections = (ask: RunSections, outputs: Outputs): Promise<unknown> =>
  forEachNode(async (node) => {
    const asked = listSections(probeIds).filter((section) => outputs.get(nameSection(section), node) === undefined)
    await ask(node, asked)
    // On a busy lab host a controller misses the time limit now and then.
    const late = asked.filter((section) => 'reason' in (outputs.get(nameSection(section), node) ?? {}))
    if (late.length > 0) await ask(node, late)
  })

/** Runs the checks of a lab on the controllers, with the experiments that their state needs. */
export const observeState = async (
  { open: unmeasured, study, locale, job, records, findKept, onPart }: ProofContext,
  lab: CourseLab,
  states: readonly State[],
  waiting: Waiting = {}
): Promise<Observed> => {
  // A proof takes hours, and its first measurement may be from the boot of the controllers, when they are far slower.
  const slowness = await readSlowness(unmeasured)
  const open = { ...unmeasured, slowness }
  const { controllers } = open
  const { topology } = controllers.identity
  const { signal } = job
  const setting = { course: study.course, values: study.values, topology, locale }
  using reader = new FactsReader(controllers, slowness)
  const experiments = new Map<string, LabRecording['experiments'][string]>()
  const kept = findKept?.(states)
  let outputs = new Outputs()
  let hasFailed = false
  let described: Observed['described']
  const ask: RunSections = async (node, sections) => {
    const reply = await reader.ask(node, sections)
    outputs.note(node, sections.map(nameSection), reply)
    return reply
  }
  const compares = records || listMistakes(lab, states).some(({ shows }) => shows !== undefined)
  /** Runs before the first experiment, which changes the state. */
  const complete = async (): Promise<void> => {
    const isRight = records && states.some((state) => isOfRightSetup(state) || state === 'lesson')
    if ((hasFailed && compares) || isRight)
      described = await forEachNode(async (node) => [
        ...(await describeNode(open, node, getSubject([lab]), true)),
        ...(isRight ? await readStatesBelow(open, node, study.course, lab) : [])
      ])
    if (records) await runOtherSections(ask, outputs)
  }
  const runAll = async (checked: CheckedLabs): Promise<CheckReport> => {
    await complete()
    if (kept !== undefined)
      return addRecordedExperiments(
        checked,
        ({ check }) => replayExperiment(study.course, kept, check),
        selectStateExperiments(lab, states)
      )
    const { report, results } = await runExperiments(open, checked, {
      ...selectStateExperiments(lab, states),
      job,
      onEvent: (event) => event.kind === 'begin' && onPart({ kind: 'experiment', name: event.experiment.check.id })
    })
    for (const { check, end, steps, durations } of results) {
      const sent = stampInput(getExperimentInput(check), study.values)
      experiments.set(check.id, { sent, steps, undone: end.kind !== 'not-undone', durations })
    }
    return report
  }
  let allFacts: readonly string[] | undefined
  const result = await checkLab(setting, lab, {
    // Every probe run asks for all facts of the lab, so that the last run alone gives the result.
    collect: async (wanted) => {
      allFacts ??= wanted.facts
      outputs = new Outputs()
      hasFailed = false
      const probeRun = await runProbes(ask, topology, { ...wanted, facts: allFacts })
      const explained: typeof probeRun.explained = () => {
        hasFailed = true
        return probeRun.explained()
      }
      return { ...probeRun, explained }
    },
    settle: { slowness, ...waiting },
    experiments: runAll,
    extendLimits: makeLimitExtender(open, reader, 1),
    signal
  })
  const explained = described === undefined ? result : addDifferences(setting, lab, result, described)
  return { states, result: explained, outputs, experiments, kept, described, slowness }
}
