// This module deletes expired undo points, but never the snapshot with the learner's best result of a lab.

import type { Job } from '../../base/job.ts'
import type { CourseLab } from '../../course/course.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { countCreditInState } from '../../progress/score/credit.ts'
import { findFreeName, findSnapshot, nameBestSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import { isOfHomework, type Milestone } from '../../progress/snapshots/timeline.ts'
import { noContents } from '../../progress/store/contents.ts'
import { saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { openStudy } from '../../progress/study/study.ts'
import { deleteSnapshots } from '../snapshots/snapshots.ts'
import { listExpiredPoints } from '../snapshots/undo-points.ts'

/** Finds a lab that has more points in this snapshot than in each other snapshot. */
const findLabAtItsBest = (study: Study, { holds }: Milestone, others: readonly Milestone[]): CourseLab | undefined =>
  study.course.labs.find((lab) => {
    if (holds?.labs[lab.id] === undefined) return false
    const credit = countCreditInState(study, lab, holds)
    return others.every((other) => countCreditInState(study, lab, other.holds ?? noContents) < credit)
  })

const keepAsBest = async (open: Testbed, { name, holds }: Milestone, lab: CourseLab): Promise<Testbed> => {
  const [usual, taken] = [nameBestSnapshot(lab), open.manifest.snapshots.map((snapshot) => snapshot.name)]
  const best = {
    name: taken.includes(usual) ? findFreeName(usual, taken) : usual,
    lab: lab.id,
    holds,
    before: undefined
  }
  const snapshots = open.manifest.snapshots.map((snapshot) =>
    snapshot.name === name ? { ...snapshot, ...best } : snapshot
  )
  const renamed = await saveManifest(open, { ...open.manifest, snapshots })
  await appendJournal(open.home, { event: 'snapshot-deleted', name })
  return renamed
}

/** @param used the undo point that `undo` has just restored, whose state is on the controllers now */
export const pruneUndoPoints = async (
  before: Testbed,
  courseFolder: string,
  job: Job,
  used?: string
): Promise<Testbed> => {
  const expired = (await listExpiredPoints(before, used)).map(({ name }) => name)
  if (expired.length === 0) return before
  const study = await openStudy(before.home, courseFolder)
  let open = before
  let kept = study.timeline.milestones.filter(isOfHomework)
  for (const milestone of kept.filter(({ name, role }) => expired.includes(name) || role === 'best')) {
    const others = kept.filter((other) => other !== milestone)
    const lab = milestone.name === used ? undefined : findLabAtItsBest(study, milestone, others)
    if (lab === undefined) {
      open = await deleteSnapshots(open, [findSnapshot(open.manifest, milestone.name)], job)
      kept = others
    } else if (milestone.role === 'undo') open = await keepAsBest(open, milestone, lab)
  }
  return open
}
