import type { Job } from '../../../base/job.ts'
import { buildTopology, nodeNames } from '../../../base/topology.ts'
import type { Course } from '../../../course/course.ts'
import { type Drill, listDrillLabs } from '../../../course/drills/drills.ts'
import {
  getDrillRecordingsFolder,
  listRecordingNames,
  removeRecording,
  writeRecording
} from '../../../course/recordings.ts'
import type { Study } from '../../../progress/study/study.ts'
import { requireManifest } from '../../../testbed/machines/require-manifest.ts'
import { type TestbedContext, withTestbed } from '../../../testbed/machines/session.ts'
import { Checkpoints, type OnPart } from '../checkpoints.ts'
import { type DrillProof, nameRehearsal, planRehearsals, type Rehearsal, rehearseRun } from '../prove-drills.ts'
import type { RehearsalRecording } from './format.ts'
import { listRehearsalInputs } from './inputs.ts'
import { Outputs } from './outputs.ts'
import { nameRehearsalFile, replayRun } from './replay-drill.ts'
import { stampInputs } from './stamps.ts'

const verdictOf = ({ ok, score, recording }: DrillProof): string => JSON.stringify([ok, score, recording?.unpassed])

export interface RecordWatch {
  readonly onPart: OnPart
  /** `isRefused` means that the replay of the run gave another verdict, so the run was not stored. */
  readonly onProof: (proof: DrillProof, isRefused: boolean) => void
}

/** Rehearses one run and stores it, if it came to its end. @returns whether it is proved */
const recordRehearsal = async (
  context: TestbedContext,
  study: Study,
  rehearsal: Rehearsal,
  job: Job,
  onProof: RecordWatch['onProof']
): Promise<boolean> => {
  const { release, prefix } = await requireManifest(context)
  // The stamps are taken first, because a script that changes during the run must not count as recorded.
  const madeBy = stampInputs(await listRehearsalInputs(study, release, rehearsal), study.values)
  const began = performance.now()
  const outputs = new Outputs()
  const live = await rehearseRun(context, study, rehearsal, job, ({ sections, nodes }) => {
    for (const node of nodeNames) outputs.note(node, sections, nodes[node])
  })
  if (live.recording === undefined) {
    onProof(live, false)
    return false
  }
  const { course, seed } = study
  const topology = buildTopology(prefix)
  const recording: RehearsalRecording = {
    version: 1,
    rehearsal: nameRehearsal(rehearsal),
    release,
    at: new Date().toISOString(),
    tookMs: Math.round(performance.now() - began),
    seed,
    prefix,
    madeBy,
    draw: rehearsal.draw,
    run: live.recording,
    unhealthy: live.unhealthy,
    sections: outputs.forRecording(topology, course)
  }
  const isRefused = verdictOf(await replayRun(course, rehearsal, recording)) !== verdictOf(live)
  if (!isRefused)
    await writeRecording(getDrillRecordingsFolder(course, rehearsal.drill.id), nameRehearsalFile(rehearsal), recording)
  onProof(live, isRefused)
  return live.ok
}

/** Records runs of drills, each on controllers on which just the labs of its drill are solved. */
export const recordRehearsals = async (
  context: TestbedContext,
  study: Study,
  rehearsals: readonly Rehearsal[],
  job: Job,
  { onPart, onProof }: RecordWatch
): Promise<void> => {
  /** The controllers are ready for this drill. A run that is not proved may have left them in another state. */
  let ready: Drill | undefined
  for (const rehearsal of rehearsals) {
    const { drill } = rehearsal
    if (ready !== drill) {
      await withTestbed(context, 'exclusively', job, (open) =>
        new Checkpoints({ open, study, job, locale: 'en', records: true }, onPart).reach(
          listDrillLabs(study.course, drill)
        )
      )
    }
    ready = (await recordRehearsal(context, study, rehearsal, job, onProof)) ? drill : undefined
  }
}

/** Removes the recordings of causes and repairs that the drill does not have. */
export const removeDrillLeftovers = async (course: Course, drill: Drill): Promise<void> => {
  const folder = getDrillRecordingsFolder(course, drill.id)
  const known = planRehearsals(drill, 1, '').map(nameRehearsalFile)
  for (const name of await listRecordingNames(folder)) if (!known.includes(name)) await removeRecording(folder, name)
}
