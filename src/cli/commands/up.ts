import type { EngineKind } from '../../engine/engines.ts'
import { chooseEngine } from '../../engine/open.ts'
import { QuorateError } from '../../errors.ts'
import { fixAsRoot } from '../../lab/machines/as-root.ts'
import { noticeText } from '../../lab/machines/notice-text.ts'
import { releaseOfLab } from '../../lab/machines/release.ts'
import { survey } from '../../lab/machines/setup.ts'
import { findBlockers } from '../../lab/machines/setup-plan.ts'
import { up } from '../../lab/machines/up.ts'
import { type Release, releaseOf } from '../../release.ts'
import type { MachineSize } from '../../topology.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { machineUnfit } from '../unfit.ts'
import { run as showStatus } from './status.ts'

const isEngineDown = (error: unknown): boolean =>
  error instanceof QuorateError && ['engine-not-running', 'vagrant-libvirt-down'].includes(error.code)

/** Starts an engine that has stopped. @returns false where it has to be installed first, for which `doctor --fix` asks */
const startEngine = async (context: CliContext, asked: EngineKind | undefined): Promise<boolean> => {
  const { lab, locale, interactive } = context
  const { engine, findings, plan } = await survey({ ...lab, engine: asked })
  const blockers = findBlockers(engine, findings)
  if (blockers.length > 0) throw machineUnfit(context.messages, blockers)
  const steps = plan.map(({ kind }) => kind)
  if (!steps.includes('engine') || steps.includes('packages')) return false
  if (steps.includes('root')) {
    const request = { ...lab, engine, findings, locale, canAsk: interactive }
    await fixAsRoot(request, (call) => context.remark(context.paint('quiet', `$ ${call}`)))
  } else await (await lab.connect(engine)).fix(await releaseOfLab(context), context.job)
  return true
}

/** `quorate up`: creates or starts the three controllers, and shows their status. */
export const run: CommandHandler<
  [{ prefix?: string; size?: MachineSize; release?: `${Release}`; seed?: string; box?: string }]
> = async (context, { release, ...others }) => {
  const options = release === undefined ? others : { ...others, release: releaseOf(release) }
  const asked = context.engine ?? (options.box === undefined ? undefined : 'vagrant')
  const attempt = () => up(context.lab, () => chooseEngine(asked), options, context.job)
  const notices = await attempt().catch(async (error: unknown) => {
    if (!isEngineDown(error) || !(await startEngine(context, asked))) throw error
    return attempt()
  })
  for (const notice of notices) context.remark(noticeText(notice, context.messages))
  return showStatus(context)
}
