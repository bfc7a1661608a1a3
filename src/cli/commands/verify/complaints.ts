import type { Checkpoints } from '../../../authoring/proofs/checkpoints.ts'
import { type ComplaintProof, proveComplaints } from '../../../authoring/proofs/prove-complaints.ts'
import { nameMistakeState } from '../../../authoring/proofs/states.ts'
import { makeTarget, type Selection } from '../../../authoring/proofs/targets.ts'
import type { Release } from '../../../base/release.ts'
import { listRepairs } from '../../../course/challenge/repairs.ts'
import type { Study } from '../../../progress/study/study.ts'
import type { CliContext } from '../../context.ts'
import { borrowControllers } from './borrow.ts'

/** Runs `quorate verify --complaints`, which proves the complaints of repairs on the user's own controllers. */
export const verifyComplaints = async (
  context: CliContext,
  study: Study,
  selections: readonly Selection[],
  { keeps }: { readonly keeps: boolean }
): Promise<number> => {
  const texts = context.messages.cli.verify
  const proofs: (ComplaintProof & { readonly lab: string })[] = []
  const proveAll = async (points: Checkpoints, release: Release): Promise<void> => {
    for (const { lab, states } of selections.map((selection) => makeTarget(selection, release, 'full'))) {
      const repairs = listRepairs(lab).filter(
        ({ name, complaint }) => complaint && states.includes(nameMistakeState(name))
      )
      if (repairs.length === 0) continue
      for await (const proof of proveComplaints(points, lab, repairs)) {
        proofs.push({ lab: lab.id, ...proof })
        const mark = proof.verdict === 'proved' ? texts.proved : texts.notProved
        const output = proof.output.replaceAll(/^/gm, '    ')
        if (!context.json)
          context.print(`${mark} ${lab.id}/${proof.mistake}: ${texts.complaint[proof.verdict]}\n${output}`)
      }
    }
  }
  if (!(await borrowControllers(context, study, { keeps }, proveAll))) return 1
  const ok = proofs.every(({ verdict }) => verdict === 'proved')
  if (context.json) context.printJson({ complaints: proofs, ok })
  else if (proofs.length === 0) context.print(texts.complaint.none)
  return ok ? 0 : 1
}
