import { randomBytes } from 'node:crypto'
import { nameRehearsal, planRehearsals, type Rehearsal, rehearseRun } from '../../../authoring/proofs/prove-drills.ts'
import { withOwnTestbed } from '../../../authoring/proofs/recording/own-testbed.ts'
import {
  type RecordWatch,
  recordRehearsals,
  removeDrillLeftovers
} from '../../../authoring/proofs/recording/record-drill.ts'
import { type DrillReplay, replayRehearsal } from '../../../authoring/proofs/recording/replay-drill.ts'
import { countStatuses } from '../../../authoring/proofs/recording/status.ts'
import { getMainRelease } from '../../../authoring/proofs/states.ts'
import { callError } from '../../../base/errors.ts'
import { describeRecording } from '../../../checks/drills/text/sentences.ts'
import type { Course } from '../../../course/course.ts'
import { type Drill, requireDrillItem } from '../../../course/drills/drills.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import { openStudy } from '../../../progress/study/study.ts'
import { requireManifest } from '../../../testbed/machines/require-manifest.ts'
import { formatProofMark } from '../../check/proof-text.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'

const proofText = (
  context: CliContext,
  { rehearsal, ok, unhealthy, error, recording, score, unrecorded, recorded }: DrillReplay
): string => {
  const { messages } = context
  const words = messages.drill
  const details = [
    ...(unrecorded === undefined ? [] : [messages.recordings.fault(unrecorded)]),
    ...(error === undefined ? [] : [error.render(messages).message]),
    ...(score === undefined ? [] : [words.review.verdicts[score.verdict]]),
    ...(recording === undefined ? [] : [describeRecording(recording, messages)]),
    ...(recording?.unpassed.length ? [words.review.unpassed(recording.unpassed.join(', '))] : []),
    ...(unhealthy.length === 0 ? [] : [words.prove.unhealthy(unhealthy.join(', '))])
  ]
  const kind = rehearsal.isRight ? words.prove.right : words.prove.wrong
  return `${formatProofMark(context, ok, recorded?.status === 'carried')}${nameRehearsal(rehearsal)} (${kind}): ${messages.cli.sentences(details)}`
}

const maxRounds = 20

/** Finds the runs that `DRILL[/CAUSE[/REPAIR]]` names. */
const rehearsalsNamed = (all: readonly Drill[], name: string, rounds: number, seed: string): readonly Rehearsal[] => {
  const [drillId = '', causeId, repairName] = name.split('/')
  const drill = requireDrillItem('drill', all, drillId)
  const cause = causeId === undefined ? undefined : requireDrillItem('cause', drill.causes, causeId)
  const ofCause = planRehearsals(drill, rounds, seed).filter((one) => cause === undefined || one.cause === cause)
  if (repairName !== undefined)
    requireDrillItem(
      'repair',
      ofCause.map(({ repair }) => ({ id: repair.name })),
      repairName
    )
  return ofCause.filter(({ repair }) => repairName === undefined || repair.name === repairName)
}

/**
 * Records the runs that their recordings do not prove, and the runs that are named with their repair.
 * @returns false if the user declined, or a recording was refused
 */
const record = async (
  context: CliContext,
  course: Course,
  rehearsals: readonly Rehearsal[],
  names: readonly string[],
  keeps: boolean
): Promise<boolean> => {
  const { messages, job } = context
  const due: Rehearsal[] = []
  for (const rehearsal of rehearsals) {
    if (names.includes(nameRehearsal(rehearsal)) || !(await replayRehearsal(course, rehearsal)).ok) due.push(rehearsal)
  }
  if (due.length > 0 && !(await confirm(context, messages.recordings.question(due.length)))) return false
  let areStored = true
  const watch: RecordWatch = {
    onPart: ({ id }, part) => context.remark(messages.cli.verify.part(id, part)),
    onProof: (proof, isRefused) => {
      context.remark(proofText(context, proof))
      if (isRefused) context.remark(messages.recordings.refused(nameRehearsal(proof.rehearsal)))
      if (isRefused || proof.recording === undefined) areStored = false
    }
  }
  if (due.length > 0) {
    await withOwnTestbed(context.lab, { release: getMainRelease(course), keeps }, job, (own, study) =>
      recordRehearsals(own, study, due, job, watch)
    )
  }
  for (const drill of new Set(rehearsals.map((one) => one.drill))) await removeDrillLeftovers(course, drill)
  return areStored
}

interface Options {
  readonly rounds?: string
  readonly record?: boolean
  readonly replay?: boolean
  readonly keep?: boolean
}

/**
 * Runs `quorate drill verify [DRILL[/CAUSE[/REPAIR]]…]`, which rehearses drills with their scripted repairs on
 * controllers where their labs are solved, or proves the drills by their recordings.
 */
export const run: CommandHandler<[string[], Options]> = async (context, names, options) => {
  const rounds = Number(options.rounds ?? 1)
  if (!(Number.isInteger(rounds) && rounds >= 1 && rounds <= maxRounds))
    throw callError('option-number', { name: '--rounds', least: 1, most: maxRounds })
  const study = await openStudy(context.home, context.courseFolder)
  const { all } = await loadDrills(study.course)
  const isLive = !(options.record || options.replay)
  // A recording contains the seed of its draw, and must not reveal the author's seed.
  const seed = isLive ? study.seed : randomBytes(8).toString('hex')
  const rehearsals = (names.length === 0 ? all.map(({ id }) => id) : names).flatMap((name) =>
    rehearsalsNamed(all, name, rounds, seed)
  )
  if (isLive) {
    await requireManifest(context.lab)
    if (!(await confirm(context, context.messages.drill.prove.question))) return 1
  }
  const isRecorded = !options.record || (await record(context, study.course, rehearsals, names, options.keep === true))
  const proofs: DrillReplay[] = []
  for (const rehearsal of rehearsals) {
    const proof = await (isLive
      ? rehearseRun(context.lab, study, rehearsal, context.job)
      : replayRehearsal(study.course, rehearsal))
    // The text is also shown with `--json`, because a proof of all drills takes more than an hour.
    ;(context.json ? context.remark : context.print)(proofText(context, proof))
    proofs.push(proof)
  }
  if (proofs.some(({ unrecorded }) => unrecorded !== undefined)) {
    context.remark(context.messages.recordings.recordWith('quorate drill verify --record'))
  }
  const ok = isRecorded && proofs.every((proof) => proof.ok)
  const printed = proofs.map(({ rehearsal: { drill, cause, repair, isRight, draw }, error, recorded, ...proof }) => ({
    drill: drill.id,
    cause: cause.id,
    repair: repair.name,
    isRight,
    seed: draw.seed,
    ...proof,
    isCarried: recorded && recorded.status === 'carried',
    error: error?.code
  }))
  const recordings = isLive ? undefined : countStatuses(proofs.flatMap(({ recorded }) => recorded?.status ?? []))
  if (context.json) context.printJson({ rehearsals: printed, recordings, ok })
  else if (recordings !== undefined) context.print(context.messages.recordings.counts(recordings))
  return ok ? 0 : 1
}
