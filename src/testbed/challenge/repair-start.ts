// This module brings the controllers to the start of a repair, as homework and in an exam: solved, and then broken.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { drawExamRepairs } from '../../course/challenge/draw.ts'
import { listComplaints, type Repair } from '../../course/challenge/repairs.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import { sealMistake } from '../../progress/journal/challenges.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { plantMistakes } from '../solving/plant.ts'
import { isScriptError } from '../solving/side-by-side.ts'
import { reachSolvedStart, type Start, waitUntilLabs } from '../workspace/prepare.ts'
import { lookForSymptom } from './symptom.ts'

const listIds = (labs: readonly CourseLab[]): string => labs.map(({ id }) => id).join(', ')

/** Brings the controllers to the solved labs, before their mistakes. @throws environment error `repair-not-ready` */
export const reachSolved = async (
  open: Testbed,
  labs: readonly CourseLab[],
  start: Start,
  job: Job
): Promise<Testbed> => {
  const solved = await reachSolvedStart(open, start, { checked: labs, breaksNext: true }, job)
  if (solved === undefined) throw environmentError('repair-not-ready', { lab: listIds(labs) })
  return solved
}

/** @returns whether the scripts have worked, each complaint is true, and a check notices a mistake */
export const breakLab = async (
  open: Testbed,
  lab: CourseLab,
  mistakes: readonly Repair[],
  values: Values,
  job: Job
): Promise<boolean> => {
  try {
    await plantMistakes(open, lab, mistakes, values, job)
  } catch (error) {
    // The script of a second mistake may need a service that the first mistake has broken.
    if (isScriptError(error)) return false
    throw error
  }
  // A second mistake may hide the symptom of the first mistake.
  for (const complaint of listComplaints(mistakes))
    if (!(await lookForSymptom(open, complaint, values, job)).isShown) return false
  return waitUntilLabs('wrong', open, [lab], values, job)
}

/** Builds the start of an exam that has repairs. Each learner draws one mistake for each of these labs. */
export const prepareExamRepairs = async (
  before: Testbed,
  { exam, seed }: { readonly exam: string; readonly seed: string },
  start: Start,
  job: Job
): Promise<Testbed> => {
  const labs = start.labs.filter(({ challenge }) => challenge === 'repair')
  let open = before
  for (const draw of drawExamRepairs(labs, { seed: `${seed}:${exam}`, release: before.manifest.release })) {
    open = await reachSolved(open, labs, start, job)
    job.report({ step: 'make-mistakes' })
    const mistakes: string[] = []
    for (const { lab, repair } of draw) {
      if (!(await breakLab(open, lab, [repair], start.values, job))) break
      mistakes.push(sealMistake(lab.id, repair.name))
    }
    if (mistakes.length < labs.length) continue
    await appendJournal(open.home, { event: 'mistakes-planted', mistakes })
    return open
  }
  throw environmentError('repair-not-ready', { lab: listIds(labs) })
}
