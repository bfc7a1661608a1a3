import { environmentError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { findLastLine, type Kept, keepLastLines, selectNodes } from '../../checks/judge/experiment.ts'
import type { Course } from '../../course/course.ts'
import { getDrillFiles } from '../../course/drills/drills.ts'
import type { DrillStep } from '../../course/drills/schema.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { readDeadBmcs, writeDeadBmcs } from '../../progress/store/drill.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { runUntilPassed } from '../experiment/run-script.ts'
import type { RecordedProbeRun } from '../inspect/facts-reader.ts'

/** A stage is the testbed on which a drill takes place. */
export interface Stage {
  readonly testbed: Testbed
  readonly study: Study
  readonly job: Job
  /** This callback gets the output of the controllers whenever checks run. */
  readonly onProbeRun?: (probeRun: RecordedProbeRun) => void
}

export const readStepScript = async (
  course: Course,
  step: Extract<DrillStep, { run: string } | { script: string }>
): Promise<string> => ('run' in step ? step.run : readText(getDrillFiles(course).script(step.script)))

const runStep = async ({ testbed, study, job }: Stage, step: DrillStep, kept: Kept): Promise<Kept> => {
  const { home, controllers } = testbed
  const nodes = selectNodes(step.on, kept)
  if (nodes === undefined) throw environmentError('drill-no-target', {})
  if ('bmc' in step) {
    const others = (await readDeadBmcs(home)).filter((node) => !nodes.includes(node))
    await writeDeadBmcs(home, step.bmc === 'off' ? [...others, ...nodes] : others)
    return kept
  }
  if ('power' in step) {
    await (step.power === 'off' ? controllers.stop(nodes, 'at-once') : controllers.start(nodes))
    return kept
  }
  const context = { controllers, signal: job.signal, slowness: getSlowness(testbed) }
  const script = fillPlaceholders(await readStepScript(study.course, step), study.values)
  const results = await runUntilPassed(context, nodes, script, kept, step.within ?? 0)
  const failed = results.find(({ exitCode }) => exitCode !== 0)
  if (failed !== undefined) {
    const detail = stripControl(keepLastLines(failed.printed)).replaceAll('\n', ' ').slice(-300)
    throw environmentError('drill-step-failed', { node: failed.node, exitCode: failed.exitCode, detail })
  }
  const line = results.map(({ stdout }) => findLastLine(stdout)).find((one) => one !== undefined)
  return step.keep === undefined || line === undefined ? kept : { ...kept, [step.keep]: line }
}

/**
 * Runs steps one after another. @returns the values that are kept after them
 * @throws environment error `drill-step-failed` or `drill-no-target`
 */
export const runSteps = async (stage: Stage, steps: readonly DrillStep[], before: Kept): Promise<Kept> => {
  let kept = before
  for (const step of steps) kept = await runStep(stage, step, kept)
  return kept
}
