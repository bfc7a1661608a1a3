// This module proves that each complaint's command shows the symptom with each mistake, and not after the repair.

import type { Repair } from '../../course/challenge/repairs.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'
import type { Complaint } from '../../course/schema/lab.ts'
import { lookForSymptom } from '../../testbed/challenge/symptom.ts'
import { makeMistakes } from '../../testbed/solving/plant.ts'
import { provideSupplies, waitUntilLabs } from '../../testbed/workspace/prepare.ts'
import type { Checkpoints } from './checkpoints.ts'
import { undoMistakes } from './prove-mistakes.ts'
import { recordState } from './undo-changes.ts'

export interface ComplaintProof {
  readonly mistake: string
  /** With `unseen`, the command succeeds despite the mistake. With `lasting`, it fails after the repair, too. */
  readonly verdict: 'proved' | 'unseen' | 'lasting'
  /** For `lasting`, the command printed this output after the repair, and otherwise with the mistake. */
  readonly output: string
}

export async function* proveComplaints(
  points: Checkpoints,
  lab: CourseLab,
  repairs: readonly Repair[]
): AsyncGenerator<ComplaintProof> {
  const { study, job, onPart } = points.contextFor(lab)
  const { values } = study
  // A rollback may create the controllers anew.
  const getOpenLab = () => points.contextFor(lab).open
  const look = (complaint: Complaint) => lookForSymptom(getOpenLab(), complaint, values, job)
  const rollBack = async (): Promise<void> => {
    await points.reach([...listNeededLabs(study.course, lab), lab])
    await provideSupplies(getOpenLab(), lab, values, job)
    await waitUntilLabs('right', getOpenLab(), [lab], values, job)
  }

  await rollBack()
  for (const repair of repairs) {
    const { name, complaint } = repair
    if (complaint === undefined) continue
    onPart({ kind: 'mistake', name })
    await recordState(getOpenLab().controllers, job.signal)
    // The files keep their times here, because the undoing finds the changed files by them.
    await makeMistakes(getOpenLab(), lab, [repair], values, job)
    const broken = await look(complaint)
    if (!(await undoMistakes(points.contextFor(lab), lab, [repair]))) await rollBack()
    const repaired = await look(complaint)
    if (repaired.isShown) await rollBack()
    yield repaired.isShown
      ? { mistake: name, verdict: 'lasting', output: repaired.output }
      : { mistake: name, verdict: broken.isShown ? 'proved' : 'unseen', output: broken.output }
  }
}
