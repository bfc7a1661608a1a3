// Opens, leaves and gives up challenges.

import type { Job } from '../../common/job.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import { listRunsThatMayCount } from '../../score/challenges.ts'
import type { LabContext } from '../machines/session.ts'
import { findLastHomework } from '../snapshots/parking.ts'
import type { OnSolve } from '../solving/solve.ts'
import { listChallengeRuns } from '../store/challenges.ts'
import { challengeEvidenceFile } from '../store/evidence.ts'
import { removeFile } from '../store/files.ts'
import type { Home } from '../store/home.ts'
import { isHomeworkId } from '../store/workspace-id.ts'
import type { Study } from '../study/build-study.ts'
import { openStudy } from '../study/study.ts'
import { deleteWorkspace, type Leaving, resumeWorkspace, withSwitch } from '../workspace/switch.ts'
import { createChallenge } from './begin.ts'
import { findChallengeWorkspace, requireChallengeLab } from './refusal.ts'

/** Deletes the evidence of the runs that can count in no grade. */
const deleteSurplusEvidence = async (home: Home, { whole, workspaces }: Study): Promise<void> => {
  const runs = listChallengeRuns(whole.journal)
  const kept = [...listRunsThatMayCount(runs), ...workspaces.flatMap(({ challenge }) => challenge ?? [])]
  for (const { id } of runs.filter((run) => !kept.some((other) => other.id === run.id)))
    await removeFile(challengeEvidenceFile(home, id))
}

/** Goes on with a paused challenge, or begins a new run. With `again`, an unfinished run is given up. */
export const openChallenge = (
  context: LabContext,
  { again, ...challenge }: Challenge & { readonly again: boolean },
  job: Job,
  onSolve: OnSolve
): Promise<void> =>
  withSwitch(context, job, async (open) => {
    const study = await openStudy(context.home, context.courseFolder)
    const lab = requireChallengeLab(study, challenge)
    const known = findChallengeWorkspace(study, challenge)
    const isOpen = known === study.workspace
    if (known && !again && known.challenge?.passedAt === undefined)
      return isOpen ? undefined : resumeWorkspace(open, known.id, job)
    await deleteSurplusEvidence(context.home, study)
    const cleared = known && !isOpen ? await deleteWorkspace(open, known.id) : open
    await createChallenge(cleared, study, { ...challenge, lab, leaving: isOpen ? 'give-up' : 'save' }, job, onSolve)
  })

/** Brings the homework back. It opens no study, so that it also works with a course that lacks the lab of the challenge. */
export const leaveChallenge = (context: LabContext, how: Leaving, job: Job): Promise<void> =>
  withSwitch(context, job, async (open) => {
    if (!isHomeworkId(open.record.workspace)) await resumeWorkspace(open, findLastHomework(open.record), job, how)
  })
