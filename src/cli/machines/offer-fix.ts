import type { Release } from '../../base/release.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { openEngine } from '../../engines/open.ts'
import { fixAsRoot } from '../../testbed/machines/as-root.ts'
import { needsFix } from '../../testbed/machines/setup-plan.ts'
import type { CliContext } from '../context.ts'
import { confirm } from '../output/confirm.ts'

/** The finding is about to be fixed, so it is not shown as an error and needs no advice. */
const plannedText = ({ messages, paint }: CliContext, { id, level, detail }: DoctorFinding): string =>
  `${paint('accent', '○')} ${messages.doctor.findings[id][level]({ detail: detail ?? '' }).message}`

/** If sudo refuses, the command still goes on when only warnings need root. */
const askForRoot = async (
  context: CliContext,
  engine: EngineKind,
  findings: readonly DoctorFinding[]
): Promise<void> => {
  const request = { ...context.lab, engine, findings, locale: context.locale, canAsk: context.interactive }
  await fixAsRoot(request, (call) => context.remark(context.paint('quiet', `$ ${call}`))).catch((error: unknown) => {
    if (context.job.signal.aborted || findings.some(({ needsRoot, level }) => needsRoot && level === 'error'))
      throw error
  })
}

/** Lists what this machine lacks, asks, and then installs and starts the engine. @returns false if the user says no */
export const offerFix = async (
  context: CliContext,
  kind: EngineKind,
  findings: readonly DoctorFinding[],
  release: Release
): Promise<boolean> => {
  for (const finding of findings.filter(needsFix)) context.remark(plannedText(context, finding))
  if (!(await confirm(context, context.messages.cli.doctor.question))) return false
  if (findings.some(({ needsRoot }) => needsRoot)) await askForRoot(context, kind, findings)
  await (await openEngine(kind, context.home)).fix(release, context.job)
  return true
}
