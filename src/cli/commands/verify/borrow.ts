import { Checkpoints } from '../../../authoring/proofs/checkpoints.ts'
import type { Release } from '../../../base/release.ts'
import type { Study } from '../../../progress/study/study.ts'
import { withTestbed } from '../../../testbed/machines/session.ts'
import type { CliContext } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'

/** Runs a proof on the user's own controllers, and then restores their state. @returns false if the user declines */
export const borrowControllers = async (
  context: CliContext,
  study: Study,
  { keeps }: { readonly keeps: boolean },
  prove: (points: Checkpoints, release: Release) => Promise<void>
): Promise<boolean> => {
  const { locale, job } = context
  const texts = context.messages.cli.verify
  if (!(await confirm(context, texts.question))) return false
  await withTestbed(context.lab, 'exclusively', job, (open) => {
    const points = new Checkpoints({ open, study, locale, job, records: false }, ({ id }, part) =>
      context.remark(texts.part(id, part))
    )
    return points.borrow(() => prove(points, open.manifest.release), { keeps })
  })
  return true
}
