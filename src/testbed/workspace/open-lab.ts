// This module opens the workspace with the homework of a lab.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { buildTopology } from '../../base/topology.ts'
import { type CourseLab, isOfQuestions, listNeededLabs } from '../../course/course.ts'
import { drawValues } from '../../course/variables.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { nameStartSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { makeWorkspaceId } from '../../progress/store/workspace-id.ts'
import type { Study } from '../../progress/study/build-study.ts'
import {
  findRefusalToSolve,
  findSwitchForLab,
  openStudy,
  requireCourseLab,
  requireOpenableLab
} from '../../progress/study/study.ts'
import type { TestbedContext } from '../machines/session.ts'
import { providePackages } from '../solving/packages.ts'
import { makeDefects } from '../solving/plant.ts'
import type { OnSolve } from '../solving/solve.ts'
import { reachSolvedStart } from './prepare.ts'
import { createWorkspace, resumeWorkspace, withSwitch } from './switch.ts'

/** Lists the labs that a standalone lab starts with. @throws call errors if their solutions are withheld now */
const listSolvedNeeds = (study: Study, lab: CourseLab): readonly CourseLab[] => {
  const needs = listNeededLabs(study.whole.course, lab).filter((need) => !isOfQuestions(need))
  const refusal = findRefusalToSolve(study, needs)
  if (refusal !== undefined) throw refusal
  return needs
}

const createForLab = (open: Testbed, study: Study, lab: CourseLab, job: Job, onSolve: OnSolve): Promise<void> => {
  const solved = listSolvedNeeds(study, lab)
  const values = drawValues(study.whole.course.file.variables, study.seed, buildTopology(study.prefix))
  const prepare = async (empty: Testbed): Promise<Testbed> => {
    const goal = { checked: solved, breaksNext: lab.defects !== undefined }
    const ready = await reachSolvedStart(empty, { solved, labs: [], later: [lab], values, onSolve }, goal, job)
    if (ready === undefined) throw environmentError('workspace-not-ready', { lab: lab.id })
    await providePackages(ready, lab, job)
    await makeDefects(ready, lab, values, job)
    await appendJournal(open.home, { event: 'went-to', lab: lab.id })
    return ready
  }
  const enter = (): Promise<void> => appendJournal(open.home, { event: 'opened', lab: lab.id })
  const start = { name: nameStartSnapshot(lab), lab: lab.id }
  return createWorkspace(open, { id: makeWorkspaceId('lab', lab.id), start, prepare, enter }, job)
}

/** Saves the open workspace, and restores the workspace of a lab. The first call for a standalone lab creates it. */
export const switchToLab = (
  context: TestbedContext,
  id: string,
  job: Job,
  onSolve: OnSolve,
  goesToStart: boolean
): Promise<void> =>
  withSwitch(context, job, async (open) => {
    const study = await openStudy(context.home, context.courseFolder)
    requireOpenableLab(study, id)
    const lab = requireCourseLab(study.whole.course, id)
    const target = findSwitchForLab(study, lab, goesToStart)
    if (target?.isNew) await createForLab(open, study, lab, job, onSolve)
    else if (target) await resumeWorkspace(open, target.id, job)
  })
