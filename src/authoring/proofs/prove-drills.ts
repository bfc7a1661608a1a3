import { QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type DrillDraw, findDrawOfCause } from '../../checks/drills/draw.ts'
import type { DrillRecording } from '../../checks/drills/recording.ts'
import { type Score, scoreRun } from '../../checks/drills/score.ts'
import { findFirstNotice } from '../../checks/outages/outage.ts'
import type { Drill } from '../../course/drills/drills.ts'
import type { DrillCause, DrillStep } from '../../course/drills/schema.ts'
import type { Study } from '../../progress/study/study.ts'
import { placeDrill } from '../../testbed/drills/begin.ts'
import { judgeDrill } from '../../testbed/drills/end.ts'
import { findUnpassed } from '../../testbed/drills/health.ts'
import { noteAnswer } from '../../testbed/drills/live.ts'
import { runSteps, type Stage } from '../../testbed/drills/steps.ts'
import { leaveStage, makeRunId } from '../../testbed/drills/watch.ts'
import type { RecordedProbeRun } from '../../testbed/inspect/facts-reader.ts'
import { type TestbedContext, withTestbed } from '../../testbed/machines/session.ts'

/** A rehearsal is one run of a drill with a scripted repair. */
export interface Rehearsal {
  readonly drill: Drill
  readonly cause: DrillCause
  readonly repair: { readonly name: string; readonly steps: readonly DrillStep[] }
  readonly isRight: boolean
  readonly draw: DrillDraw
}

export interface DrillProof {
  readonly rehearsal: Rehearsal
  /**
   * The client has to see the symptom, the repair to be judged as expected, and all checks to pass before and after.
   */
  readonly ok: boolean
  /** These checks did not pass before the drill, or after its rollback. */
  readonly unhealthy: readonly string[]
  readonly error?: QuorateError
  readonly recording?: DrillRecording
  readonly score?: Score
  readonly noticedBy?: string | undefined
}

/** Judges a run that has come to its end. */
export const judgeRehearsal = (
  rehearsal: Rehearsal,
  recording: DrillRecording,
  unhealthy: readonly string[]
): DrillProof => {
  const score = scoreRun(recording, rehearsal.drill, rehearsal.cause)
  const ok = score.isAccepted === rehearsal.isRight && unhealthy.length === 0
  return { rehearsal, ok, unhealthy, recording, score, noticedBy: findFirstNotice(recording.timeline)?.source }
}

export const nameRehearsal = ({ drill, cause, repair }: Rehearsal): string => `${drill.id}/${cause.id}/${repair.name}`

/** Plans a drill's proof: for each cause, each wrong repair once, and each right repair with a new draw per round. */
export const planRehearsals = (drill: Drill, rounds: number, seed: string): readonly Rehearsal[] =>
  drill.causes.flatMap((cause) => {
    const drawOf = (round: number): DrillDraw => findDrawOfCause(drill, cause, `${seed}-${round}`)
    const right = cause.kind === 'none' ? [{ name: 'nothing', steps: [] }] : cause.right
    return [
      ...Array.from({ length: rounds }, (_none, round) =>
        right.map((repair) => ({ drill, cause, repair, isRight: true, draw: drawOf(round) }))
      ).flat(),
      ...cause.wrong.map((repair) => ({ drill, cause, repair, isRight: false, draw: drawOf(rounds) }))
    ]
  })

/** Rehearses one run on the controllers, which are afterwards as they were. The journal gets no result. */
export const rehearseRun = async (
  context: TestbedContext,
  study: Study,
  rehearsal: Rehearsal,
  job: Job,
  /** This callback gets the output of the controllers for the checks at the end of the drill. */
  onProbeRun: (probeRun: RecordedProbeRun) => void = () => {}
): Promise<DrillProof> => {
  const { drill, cause, repair, draw } = rehearsal
  const onStage = <T>(work: (stage: Stage) => Promise<T>): Promise<T> =>
    withTestbed(context, 'exclusively', job, (testbed) => work({ testbed, study, job }))
  const unhealthyNow = (): Promise<readonly string[]> =>
    onStage(async (stage) => (await findUnpassed(stage, drill, 'en')).map(({ id }) => id))
  const before = await unhealthyNow()
  if (before.length > 0) return { rehearsal, ok: false, unhealthy: before }
  try {
    const recording = await onStage(async (stage) => {
      const watched = await placeDrill(context, stage, { drill, draw, run: makeRunId() })
      try {
        await noteAnswer(context.home, { isWrong: cause.kind === 'fault' })
        await runSteps(watched, repair.steps, watched.current.kept)
        return await judgeDrill({ ...watched, onProbeRun }, drill, 'finished')
      } finally {
        await leaveStage(watched)
      }
    })
    return judgeRehearsal(rehearsal, recording, await unhealthyNow())
  } catch (error) {
    if (!(error instanceof QuorateError && error.kind === 'environment')) throw error
    return { rehearsal, ok: false, unhealthy: [], error }
  }
}
