import { performImport, previewImport, setAside } from '../../backup/import.ts'
import { callError, environmentError, QuorateError } from '../../common/errors.ts'
import type { ProgressFiles } from '../../lab/store/progress-files.ts'
import type { Launcher } from '../../vm/launcher.ts'
import { managerFor } from '../../vm/route.ts'
import type { VmState } from '../../vm/vm.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import { buildCallInVm, createLauncher } from '../vm/in-vm.ts'

/** @throws call error `vm-on-linux`, or environment error `vm-absent` */
const requireVm = async (context: CliContext): Promise<{ readonly launcher: Launcher; readonly state: VmState }> => {
  const manager = managerFor(process.platform, process.env)
  if (manager === undefined) throw callError('vm-on-linux', {})
  const launcher = createLauncher(context, manager)
  const state = await launcher.state()
  if (state === 'absent') throw environmentError('vm-absent', {})
  return { launcher, state }
}

const conclude = (context: CliContext, state: 'stopped' | 'absent'): number => {
  if (context.json) context.printJson({ vm: state })
  else context.print(context.messages.vm.done[state])
  return 0
}

/** `quorate vm shell`: a shell on the lab host. Where the installation has failed, it is root's shell. */
export const shell: CommandHandler<[]> = async (context) => {
  const { launcher, state } = await requireVm(context)
  await launcher.start(state)
  context.remark(context.messages.vm.notForClasses)
  return launcher.runInside(['sh', '-c', 'cd; exec bash --login'], (await launcher.isInstalled()) ? 'user' : 'root')
}

/** `quorate vm stop`: stops the controllers, then the machine, which gives its memory back. */
export const stop: CommandHandler<[]> = async (context) => {
  const { launcher, state } = await requireVm(context)
  if (state === 'running') {
    // It fails where there is no lab. A shutdown would stop the controllers one by one, which Galera does not come back from.
    await launcher.run(launcher.manager.inside('user', buildCallInVm(context, ['down'])), { isAside: true })
    await launcher.demand(launcher.manager.stop)
  }
  return conclude(context, 'stopped')
}

/** Imports the progress of the machine. If it does not fit that of this computer, it is kept as a backup. */
const keepProgress = async ({ home, messages, remark }: CliContext, files: ProgressFiles): Promise<void> => {
  if (Object.keys(files).length === 0) return
  try {
    const plan = await previewImport(home, files)
    const kept = await performImport(home, plan)
    if (kept && plan.kind === 'replaces') remark(messages.backup.kept(kept))
  } catch (error) {
    if (!(error instanceof QuorateError && error.kind === 'call')) throw error
    remark(messages.backup.notImported({ why: error.render(messages).message, file: await setAside(home, files) }))
  }
}

/** `quorate vm remove`: removes the machine with its controllers, and keeps the learner's progress. */
export const remove: CommandHandler<[]> = async (context) => {
  const { launcher, state } = await requireVm(context)
  await launcher.requireNoClass(state)
  if (!(await confirm(context, context.messages.vm.removeQuestion))) return 1
  await launcher.remove((files) => keepProgress(context, files))
  return conclude(context, 'absent')
}
