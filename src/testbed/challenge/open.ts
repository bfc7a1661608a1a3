// This module opens, leaves and gives up challenges.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { getChallengeName } from '../../course/challenge/kinds.ts'
import { listChallengeRuns } from '../../progress/journal/challenges.ts'
import { listRunsThatMayCount } from '../../progress/score/challenges.ts'
import { getChallengeEvidenceFile } from '../../progress/store/evidence.ts'
import { removeFile } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { getReviewFile } from '../../progress/store/reviews.ts'
import { isHomeworkId } from '../../progress/store/workspace-id.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { openStudy } from '../../progress/study/study.ts'
import { keepWorkForReview } from '../explaining/review.ts'
import type { TestbedContext } from '../machines/session.ts'
import { findLastHomework } from '../snapshots/parking.ts'
import type { OnSolve } from '../solving/solve.ts'
import { deleteWorkspace, type Leaving, resumeWorkspace, withSwitch } from '../workspace/switch.ts'
import { createChallenge } from './begin.ts'
import type { ChallengePlan } from './plan.ts'
import { findChallengeWorkspace, requireChallengeLab } from './refusal.ts'

/** Deletes the evidence of runs that no grade can count, and all but the last two reviews of each challenge. */
const deleteSurplusFiles = async (home: Home, { whole, workspaces }: Study): Promise<void> => {
  const runs = listChallengeRuns(whole.journal)
  const kept = [...listRunsThatMayCount(runs), ...workspaces.flatMap(({ challenge }) => challenge ?? [])]
  for (const { id } of runs.filter((run) => !kept.some((other) => other.id === run.id)))
    await removeFile(getChallengeEvidenceFile(home, id))
  for (const { id } of [...Map.groupBy(runs, getChallengeName).values()].flatMap((same) => same.slice(0, -2)))
    await removeFile(getReviewFile(home, id))
}

/** Resumes a paused challenge, or begins a new run. @throws environment error `workspace-changed` for an old plan */
export const openChallenge = (
  context: TestbedContext,
  plan: ChallengePlan,
  job: Job,
  onSolve: OnSolve
): Promise<void> =>
  withSwitch(context, job, async (open) => {
    const study = await openStudy(context.home, context.courseFolder)
    requireChallengeLab(study, plan.challenge)
    const known = findChallengeWorkspace(study, plan.challenge)
    const unfinished = known?.challenge?.passedAt === undefined ? known?.challenge : undefined
    // Another command may have begun a run, which the learner has not agreed to give up.
    if (unfinished?.id !== (plan.resumed ?? plan.givenUp)?.id && (unfinished || plan.resumed))
      throw environmentError('workspace-changed', {})
    const isOpen = known === study.workspace
    if (known && plan.resumed) return isOpen ? undefined : resumeWorkspace(open, known.id, job)
    await deleteSurplusFiles(context.home, study)
    if (isOpen && unfinished) await keepWorkForReview(open, study)
    const cleared = known && !isOpen ? await deleteWorkspace(open, known.id) : open
    await createChallenge(cleared, study, plan, isOpen ? 'give-up' : 'save', job, onSolve)
  })

/** Brings the homework back. This works even if `openStudy` fails because the course lacks the challenge's lab. */
export const leaveChallenge = (context: TestbedContext, how: Leaving, job: Job): Promise<void> =>
  withSwitch(context, job, async (open) => {
    if (isHomeworkId(open.manifest.workspace)) return
    const study = how === 'give-up' && (await openStudy(context.home, context.courseFolder).catch(() => undefined))
    if (study && !study.challenge?.passedAt) await keepWorkForReview(open, study)
    await resumeWorkspace(open, findLastHomework(open.manifest), job, how)
  })
