import { callError, environmentError, QuorateError } from '../../base/errors.ts'
import { performImport, previewImport, setAside } from '../../grading/backup/import.ts'
import type { ProgressFiles } from '../../progress/store/progress-files.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import { buildCallInVm, createLauncher } from '../vm/in-vm.ts'
import type { Launcher } from '../vm/launcher.ts'
import { loadVmManager } from '../vm/route.ts'
import type { VmState } from '../vm/vm.ts'

/** @throws call error `vm-on-linux`, or environment error `vm-absent` */
const requireVm = async (context: CliContext): Promise<{ readonly launcher: Launcher; readonly state: VmState }> => {
  const manager = await loadVmManager(process.platform, process.env)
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

/** Runs `quorate vm shell`, which opens a shell on the lab host. After a failed installation, the shell is root's. */
export const shell: CommandHandler<[]> = async (context) => {
  const { launcher, state } = await requireVm(context)
  await launcher.start(state)
  context.remark(context.messages.vm.notForClasses)
  return launcher.runInside(['sh', '-c', 'cd; exec bash --login'], (await launcher.isInstalled()) ? 'user' : 'root')
}

/** Runs `quorate vm stop`, which stops the controllers and then the machine. The machine gives its memory back. */
export const stop: CommandHandler<[]> = async (context) => {
  const { launcher, state } = await requireVm(context)
  if (state === 'running') {
    // `down` fails without a testbed. A shutdown would stop the controllers one by one, and Galera would not come back.
    await launcher.run(launcher.manager.inside('user', buildCallInVm(context, ['down'])), { isAside: true })
    await launcher.demand(launcher.manager.stop)
  }
  return conclude(context, 'stopped')
}

/** Imports the progress of the machine. Progress that conflicts with this computer's progress is kept as a backup. */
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

/** Runs `quorate vm remove`, which removes the machine with its controllers and keeps the learner's progress. */
export const remove: CommandHandler<[]> = async (context) => {
  const { launcher, state } = await requireVm(context)
  await launcher.requireNoClass(state)
  if (!(await confirm(context, context.messages.vm.removeQuestion))) return 1
  await launcher.remove((files) => keepProgress(context, files))
  return conclude(context, 'absent')
}
