// This module decides which calls run in the virtual machine, and how their arguments change on the way.

import { existsSync } from 'node:fs'
import { basename } from 'node:path'
import { isInPath } from '../../base/own-process/invocation.ts'
import { locateHome } from '../../progress/store/home.ts'
import type { VmManager } from './vm.ts'

/** The controllers' image is built with apt. openSUSE can have an `apt-get` that only calls zypper. */
export const hasApt = (environment: NodeJS.ProcessEnv): boolean =>
  ['apt-get', 'apt-config'].every((name) => isInPath(name, environment))

const chooseVmKind = (platform: NodeJS.Platform, environment: NodeJS.ProcessEnv): VmManager['kind'] | undefined => {
  const name = environment['QUORATE_VM'] || platform
  if (name === 'linux') return hasApt(environment) && !existsSync(locateHome(environment).vm) ? undefined : 'lima'
  return name === 'lima' || name === 'darwin' ? 'lima' : name === 'wsl' || name === 'win32' ? 'wsl' : undefined
}

/**
 * A Linux with apt has no manager, unless `QUORATE_VM` names a manager, or Quorate has made a machine there before.
 * The managers are loaded on demand, because every command asks this function.
 */
export const loadVmManager = async (
  platform: NodeJS.Platform,
  environment: NodeJS.ProcessEnv
): Promise<VmManager | undefined> => {
  const kind = chooseVmKind(platform, environment)
  return kind && (kind === 'lima' ? (await import('./lima.ts')).lima : (await import('./wsl.ts')).wsl)
}

/** These commands work on files of this computer, and need neither controllers nor a learner's progress. */
const localCommands = [
  'vm',
  'course',
  'lint',
  'regrade',
  'gradebook',
  'grade-worker',
  'class',
  'box',
  'add-command',
  'completion',
  'complete'
]

/**
 * - `here`: on this computer
 * - `needs-vm`: in the machine, which is offered if there is none
 * - `prefers-vm`: in the machine if there is one, because the learner's progress is there
 */
export type Place = 'here' | 'needs-vm' | 'prefers-vm'

/** @param args the call without the global options */
export const routeCommand = (command: string, args: readonly string[]): Place => {
  if (command === 'exec') return 'prefers-vm'
  const has = (option: string): boolean => args.some((arg) => arg.split('=')[0] === option)
  const isOfFile = command === 'drill' && ['replay', 'review'].includes(args[1] ?? '') && existsSync(args[2] ?? '')
  const isSite = command === 'read' && has('--all')
  if (localCommands.includes(command) || has('--replay') || has('--box') || isOfFile || isSite) return 'here'
  return ['start', 'learn', 'up'].includes(command) || (command === 'doctor' && has('--fix'))
    ? 'needs-vm'
    : 'prefers-vm'
}

/** Calls `change` with the value of each given option. Words after `exec` and after `--` belong to another program. */
export const changeOptions = (
  args: readonly string[],
  options: readonly string[],
  change: (value: string) => string
): readonly string[] => {
  const end = args.findIndex((arg, index) => arg === '--' || (index === 0 && arg === 'exec'))
  return args.map((arg, index) => {
    if (end !== -1 && index >= end) return arg
    if (options.includes(args[index - 1] ?? '')) return change(arg)
    const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(arg) ?? []
    return options.includes(name) ? `${name}=${change(value)}` : arg
  })
}

/** A command writes an output file in the machine, and the file is then copied out. */
export interface Output {
  readonly inside: string
  readonly outside: string
}

/** Lets the command write its files into its own folder, under their own names. */
export const redirectOutputs = (
  args: readonly string[]
): { readonly args: readonly string[]; readonly outputs: readonly Output[] } => {
  const outputs: Output[] = []
  const changed = changeOptions(args, ['--out', '--junit', '--html'], (outside) => {
    if (outside.startsWith('/dev/')) return outside
    outputs.push({ inside: basename(outside), outside })
    return basename(outside)
  })
  return { args: changed, outputs }
}

/** This folder in the machine gets the submissions whose name is not in the call. They are copied out afterwards. */
export const outbox = 'hand-in'
