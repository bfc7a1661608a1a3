import { performance } from 'node:perf_hooks'
import type { Checkpoints } from '../../../authoring/proofs/checkpoints.ts'
import { type Checked, judgeLab, type LabProof } from '../../../authoring/proofs/proofs.ts'
import { listRecordedTargets, makeTarget, type Selection, selectLabs } from '../../../authoring/proofs/targets.ts'
import { makeStates } from '../../../authoring/proofs/verify.ts'
import { callError } from '../../../base/errors.ts'
import { parseRelease, type Release } from '../../../base/release.ts'
import { isOfQuestions } from '../../../course/course.ts'
import { openStudy, type Study } from '../../../progress/study/study.ts'
import { formatProof } from '../../check/proof-text.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { borrowControllers } from './borrow.ts'
import { verifyComplaints } from './complaints.ts'
import { selectLessons, verifyLessons } from './lesson.ts'
import { record } from './record.ts'
import { replay } from './replay.ts'

interface Options {
  readonly short?: boolean
  readonly lesson?: boolean
  readonly complaints?: boolean
  readonly keep?: boolean
  readonly record?: boolean
  readonly replay?: boolean
  readonly release?: `${Release}`
}

/** Proves labs on the user's own controllers, and keeps nothing. */
const verifyLive = async (
  context: CliContext,
  study: Study,
  selections: readonly Selection[],
  { short = false, keep = false }: Options
): Promise<number> => {
  const proofs: LabProof[] = []
  const proveAll = async (points: Checkpoints, release: Release): Promise<void> => {
    for (const { lab, states } of selections.map((selection) =>
      makeTarget(selection, release, short ? 'short' : 'full')
    )) {
      const began = performance.now()
      const checked: Checked[] = []
      await makeStates(points, lab, states, async (observed) => void checked.push(observed))
      const proof = judgeLab(lab, states, checked, performance.now() - began)
      if (!context.json) context.print(formatProof(context, proof))
      proofs.push(proof)
    }
  }
  if (selections.length > 0 && !(await borrowControllers(context, study, { keeps: keep }, proveAll))) return 1
  const ok = proofs.every((proof) => proof.ok)
  if (context.json) context.printJson({ labs: proofs, ok })
  return ok ? 0 : 1
}

/** Runs `quorate verify [LAB[/NAME]…]`, which proves the checks of labs. The default is the whole course. */
export const run: CommandHandler<[string[], Options]> = async (context, names, options) => {
  const study = await openStudy(context.home, context.courseFolder)
  const all = selectLabs(study.course, names)
  const isLive = !(options.record || options.replay)
  if (isLive && options.release !== undefined) throw callError('release-without-recording', {})
  for (const { lab } of all) if (isOfQuestions(lab)) context.remark(context.messages.cli.verify.questionsOnly(lab.id))
  const withChecks = all.filter(({ lab }) => !isOfQuestions(lab))
  if (options.complaints) return verifyComplaints(context, study, withChecks, { keeps: options.keep === true })
  const selections = options.lesson ? await selectLessons(context, withChecks) : withChecks
  const areLessons = selections.length > 0 && selections.every(({ named }) => named.join() === 'lesson')
  if (isLive && areLessons) return verifyLessons(context, study.course, selections, { keeps: options.keep === true })
  if (isLive) return verifyLive(context, study, selections, options)
  const release = options.release === undefined ? undefined : parseRelease(options.release)
  const targets = await listRecordedTargets(study.course, selections, { release, short: options.short })
  if (options.replay) return replay(context, study.course, targets)
  return record(context, study.course, targets, { keeps: options.keep === true })
}
