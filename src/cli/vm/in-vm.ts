// This module passes a call on to the Quorate in the virtual machine.

import { resolve } from 'node:path'
import { passMirror } from '../../base/downloads.ts'
import { environmentError, exitCodeOf, QuorateError } from '../../base/errors.ts'
import { writeOut } from '../../base/files/out-file.ts'
import { getInvocation } from '../../base/own-process/invocation.ts'
import { builtInFolder } from '../../course/load/built-in.ts'
import { listAllSnapshots, readManifest } from '../../progress/store/manifest.ts'
import type { CliContext } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import type { CallInside } from './backup-in-vm.ts'
import { Launcher } from './launcher.ts'
import { changeOptions, hasApt, type Output, outbox, redirectOutputs, routeCommand } from './route.ts'
import type { VmManager } from './vm.ts'

export const createLauncher = ({ home, paint, remark }: CliContext, manager: VmManager): Launcher =>
  new Launcher(manager, home, (call) => remark(paint('quiet', `$ ${call}`)))

export interface TypedCall {
  readonly command: string
  readonly globals: readonly string[]
  readonly rest: readonly string[]
}

/** Quorate reads these variables of the terminal. */
const passedOn = ['NO_COLOR', 'COLORTERM', 'COLORFGBG', 'TERM_PROGRAM', 'INK_SCREEN_READER']

/** Builds the call of Quorate in the machine. The advice of that call names the command to type outside the machine. */
export const buildCallInVm = ({ locale, courseFolder }: CliContext, args: readonly string[]): readonly string[] => [
  'env',
  'LC_ALL=C.UTF-8',
  `QUORATE_LAUNCHER=${getInvocation()}`,
  ...(courseFolder === builtInFolder ? [] : [`QUORATE_COURSE_SOURCE=${courseFolder}`]),
  ...passMirror(process.env),
  ...passedOn.flatMap((name) => (process.env[name] ? `${name}=${process.env[name]}` : [])),
  ...['quorate', '--lang', locale, ...args]
]

/** Runs `quorate doctor` before a machine exists. */
const examine = async (context: CliContext, launcher: Launcher): Promise<number> => {
  const { kind } = launcher.manager
  const finding = await launcher.requireComputer().then(
    (version) => ({ level: 'warn', ...context.messages.vm.absent({ kind, version }) }),
    (error: unknown) => {
      if (!(error instanceof QuorateError)) throw error
      return { level: 'error', ...error.render(context.messages) }
    }
  )
  if (context.json) context.printJson({ findings: [{ id: 'vm.machine', engine: 'incus', ...finding }] })
  else context.print(context.messages.cli.sentences([finding.message, finding.fix]))
  return finding.level === 'error' ? exitCodeOf.environment : 0
}

const reasonForVm = (): 'no-linux' | 'no-apt' | 'asked' =>
  process.platform !== 'linux' ? 'no-linux' : hasApt(process.env) ? 'asked' : 'no-apt'

/** Containers that never came up have not even their first snapshot, and do not count. A damaged manifest counts. */
const hasLabHere = ({ home }: CliContext): Promise<boolean> =>
  readManifest(home).then(
    (manifest) => manifest !== undefined && (manifest.engine === 'vagrant' || listAllSnapshots(manifest).length > 0),
    () => true
  )

const agree = async (context: CliContext, launcher: Launcher, command: string): Promise<boolean> => {
  const texts = context.messages.vm
  await launcher.requireComputer()
  context.remark(texts.plan(launcher.manager.kind, reasonForVm()))
  // As on Linux, `npm start` and `up` do not ask without a terminal.
  if ((!context.interactive && command !== 'doctor') || (await confirm(context, texts.question))) return true
  context.remark(texts.declined)
  return false
}

const listOutbox = async (launcher: Launcher): Promise<readonly Output[]> => {
  const listed = await launcher.fetch('[ ! -d "$1" ] || ls "$1"', outbox)
  const names = listed?.toString().match(/^[\p{L}\p{N}_.-]+\.quorate$/gmu) ?? []
  return names.map((name) => ({ inside: `${outbox}/${name}`, outside: resolve(name) }))
}

/** @returns the exit code, or undefined if the command has to run on this computer */
export const runInVm = async (
  context: CliContext,
  manager: VmManager,
  { command, globals, rest }: TypedCall
): Promise<number | undefined> => {
  const place = routeCommand(command, rest)
  if (command === 'class' && rest[1] === 'create' && !hasApt(process.env)) throw environmentError('class-needs-apt', {})
  if (place === 'here' || context.engine === 'vagrant') return undefined
  const isAsked = Boolean(process.env['QUORATE_VM'])
  if (await hasLabHere(context)) {
    if (isAsked && place === 'needs-vm') context.remark(context.messages.vm.labIsHere)
    return undefined
  }
  const launcher = createLauncher(context, manager)
  const state = await launcher.state()
  if (state === 'absent') {
    // On Linux, the machine was removed by hand, or the call asks for containers.
    if (process.platform === 'linux' && !isAsked && (hasApt(process.env) || context.engine)) return undefined
    const onlyPrints = command === 'learn' && !context.interactive
    const examines = command === 'doctor' && !rest.includes('--report')
    if (place === 'prefers-vm' || onlyPrints) return examines ? examine(context, launcher) : undefined
    if (!(await agree(context, launcher, command))) return 1
  }
  const lowDisk = await launcher.lowDisk()
  if (lowDisk) context.remark(context.paint('warning', context.messages.vm.lowDisk(lowDisk)))
  if (place === 'needs-vm' && manager.passProxy(process.env) === undefined)
    context.remark(context.paint('warning', context.messages.vm.localProxy))
  await launcher.ensure(state)
  const callWith: CallInside = async (args, courseFolder = context.courseFolder) => {
    const hasCourse = context.isCourseNamed || courseFolder !== builtInFolder
    const course = hasCourse ? await launcher.provideCourse(courseFolder) : ''
    const options = [
      ...(state === 'absent' ? ['--yes'] : []),
      ...(hasCourse && !context.isCourseNamed ? ['--course', course] : []),
      ...changeOptions(globals, ['--course'], () => course)
    ]
    return buildCallInVm({ ...context, courseFolder }, [...options, ...args])
  }
  if (command === 'export' || command === 'import') {
    const { exportFromVm, importIntoVm } = await import('./backup-in-vm.ts')
    const file = rest.slice(1).find((word) => word !== '--')
    return (command === 'export' ? exportFromVm : importIntoVm)(context, launcher, callWith, file)
  }
  const { args, outputs } = redirectOutputs(rest)
  const exitCode = await launcher.runInside(await callWith(args))
  const unnamed =
    ['submit', 'learn', 'start'].includes(command) && outputs.length === 0 ? await listOutbox(launcher) : []
  for (const output of [...outputs, ...unnamed]) {
    const content = await launcher.fetch('[ -f "./$1" ]; cat "./$1"', output.inside)
    if (content === undefined) continue
    if (command === 'submit' || unnamed.includes(output)) {
      const { loadCourse } = await import('../../course/load/loader.ts')
      // The rule is only for a warning, so a broken course must not keep the file from the learner.
      const loaded = await loadCourse(context.courseFolder).catch(() => undefined)
      const notes = await (await import('../../grading/hand-in/submission-file.ts')).writeSubmissionFile(
        output.outside,
        content,
        context.messages,
        loaded?.file.grading?.counts
      )
      for (const note of [context.messages.handIn.copied(output.outside), ...notes]) context.remark(note)
    } else await writeOut(output.outside, content, command === 'read' ? 'everybody' : 'owner')
    // The file is removed, so that a later command that fails does not seem to have written the file.
    await launcher.fetch('rm "./$1"', output.inside)
  }
  return exitCode
}
