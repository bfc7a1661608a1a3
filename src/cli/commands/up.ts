import { existsSync } from 'node:fs'
import { environmentError, QuorateError } from '../../base/errors.ts'
import { requireSize } from '../../base/files/in-file.ts'
import { parseRelease, type Release } from '../../base/release.ts'
import type { MachineSize } from '../../base/topology.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { chooseEngine } from '../../engines/open.ts'
import { fixAsRoot } from '../../testbed/machines/as-root.ts'
import { findLostTestbeds } from '../../testbed/machines/lost.ts'
import { summarizeLostTestbed } from '../../testbed/machines/lost-text.ts'
import { describeNotice } from '../../testbed/machines/notice-text.ts'
import { findDebianRelease } from '../../testbed/machines/release.ts'
import { isFirstStart, surveyMachine } from '../../testbed/machines/setup.ts'
import { findBlockers } from '../../testbed/machines/setup-plan.ts'
import { bringUpTestbed } from '../../testbed/machines/up.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { offerFix } from '../machines/offer-fix.ts'
import { makeUnfitError } from '../machines/unfit.ts'
import { run as showStatus } from './status.ts'

const lacksEngine = (error: unknown): boolean =>
  error instanceof QuorateError &&
  ['engine-not-running', 'vagrant-libvirt-down', 'vagrant-missing', 'image-tool-missing'].includes(error.code)

/** Starts a stopped engine, or offers to install a missing engine. @returns whether it has done either */
const startEngine = async (context: CliContext, asked: EngineKind | undefined): Promise<boolean> => {
  const { lab, locale, interactive } = context
  const { engine, findings, plan } = await surveyMachine({ ...lab, engine: asked })
  const blockers = findBlockers(engine, findings)
  if (blockers.length > 0) throw makeUnfitError(context.messages, blockers)
  const steps = plan.map(({ kind }) => kind)
  if (steps.includes('packages'))
    return (interactive || context.yes) && offerFix(context, engine, findings, await findDebianRelease(context))
  if (!steps.includes('engine')) return false
  if (steps.includes('root')) {
    const request = { ...lab, engine, findings, locale, canAsk: interactive }
    await fixAsRoot(request, (call) => context.remark(context.paint('quiet', `$ ${call}`)))
  } else await (await lab.connect(engine)).fix(await findDebianRelease(context), context.job)
  return true
}

/** `--yes` does not answer the question about a lost testbed. The status names it later. @returns whether to go on */
const settleLostLabs = async (context: CliContext, adopt: string | undefined): Promise<boolean> => {
  if (adopt !== undefined) return (await import('../machines/lost-testbeds.ts')).adoptTestbed(context, adopt)
  if (context.yes || !context.interactive || existsSync(context.home.manifest)) return true
  return (await import('../machines/lost-testbeds.ts')).offerLostTestbeds(context, await findLostTestbeds(context.lab))
}

/** Runs `quorate up`, which creates or starts the three controllers and shows their status. */
export const run: CommandHandler<
  [{ prefix?: string; size?: MachineSize; release?: `${Release}`; seed?: string; box?: string; adopt?: string }]
> = async (context, { release, adopt, ...others }) => {
  if (!(await settleLostLabs(context, adopt))) return 1
  const isFirst = isFirstStart(context.home)
  const options = release === undefined ? others : { ...others, release: parseRelease(release) }
  if (options.box !== undefined) requireSize(options.box, 'archive')
  const asked = context.engine ?? (options.box === undefined ? undefined : 'vagrant')
  const attempt = () => bringUpTestbed(context.lab, () => chooseEngine(asked), options, context.job)
  const notices = await attempt().catch(async (error: unknown) => {
    if (error instanceof QuorateError && error.code === 'prefix-taken') {
      const lost = (await findLostTestbeds(context.lab)).find(({ manifest }) => manifest.prefix === options.prefix)
      if (lost) throw environmentError('lab-lost', summarizeLostTestbed(lost))
    }
    if (!lacksEngine(error) || !(await startEngine(context, asked))) throw error
    return attempt()
  })
  for (const notice of notices) context.remark(describeNotice(notice, context.messages))
  if (isFirst) context.remark(context.messages.backup.firstStart)
  return showStatus(context)
}
