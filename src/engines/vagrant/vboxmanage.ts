// This module calls `VBoxManage`, which answers in a tenth of a second.

import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { environmentError } from '../../base/errors.ts'
import type { Host } from '../host.ts'
import { getHostSlowness } from '../host-slowness.ts'
import { explainFailure } from './failure.ts'

export type VirtualBoxHost = Pick<Host, 'platform' | 'environment' | 'runProgram' | 'readText'>

/** VBoxManage has no exit codes for these failures. */
const isAbsence = /Could not find a registered machine/
/** A call that did not get the lock of its machine has changed nothing. VirtualBox has many messages for that. */
const isBusy =
  /Context: "LockMachine|is already locked|is being locked or unlocked|while it is locked|The object is not ready|Failed to get a console object/
/** VirtualBox's service ends soon after its last client. If several calls start it at once, some calls are refused. */
const isServiceStarting = /Failed to create the VirtualBox object/
const lacksModule = /vboxdrv (?:does not exist|kernel module is not loaded)/

/** `showvminfo` locks the machine. Beside another call, or after a power-off, it can fail in many ways, or hang. */
const questions: readonly string[] = ['showvminfo', 'list']

/** Another process has this time to release a machine, in milliseconds. */
const lockLimit = 20_000

/** Since version 7, VBoxManage translates its messages. Its stored language, Windows and macOS override this choice. */
export const inEnglish = { environment: { LC_ALL: 'C', LANG: 'C' } } as const

/** The installer for Windows does not put the program on the search path. */
export const locateVBoxManage = ({ platform, environment }: Pick<Host, 'platform' | 'environment'>): string => {
  const folder = environment['VBOX_MSI_INSTALL_PATH'] || environment['VBOX_INSTALL_PATH']
  return platform === 'win32' && folder ? join(folder, 'VBoxManage.exe') : 'VBoxManage'
}

export class VBoxManage {
  readonly host: VirtualBoxHost

  constructor(host: VirtualBoxHost) {
    this.host = host
  }

  /**
   * @param isRefusal matches a failure that the caller expects
   * @returns the output, or undefined if the machine does not exist or VirtualBox has refused
   */
  async ask(args: readonly string[], isRefusal?: RegExp): Promise<string | undefined> {
    const limit = lockLimit * getHostSlowness()
    const until = Date.now() + limit
    const isQuestion = questions.includes(args[0] ?? '')
    const options = isQuestion ? { ...inEnglish, limit: Math.round(limit / 2) } : inEnglish
    for (;;) {
      const result = await this.host.runProgram(locateVBoxManage(this.host), args, options)
      if (result.kind === 'missing') throw environmentError('vagrant-no-provider', { detail: 'VBoxManage: missing' })
      if (result.kind === 'ended' && result.exitCode === 0) return result.stdout
      const text = result.kind === 'ended' ? result.stderr : `VBoxManage ${args[0]}: ${result.kind}`
      if (isAbsence.test(text) || isRefusal?.test(text)) return undefined
      // The module is gone after each kernel update. Only a start needs it, and the start's own message does not name
      // it.
      if (args[0] === 'startvm' && result.kind === 'ended' && lacksModule.test(result.stdout))
        throw environmentError('vagrant-module', {})
      const mayPass = isQuestion || isBusy.test(text) || isServiceStarting.test(text)
      if (!mayPass || Date.now() > until) throw explainFailure({ type: '', text })
      await pause(200)
    }
  }

  /** Makes a call for a machine that has to exist. */
  async act(...args: readonly string[]): Promise<void> {
    if ((await this.ask(args)) === undefined)
      throw environmentError('vagrant-failed', { detail: `VBoxManage ${args.join(' ')}` })
  }

  /** Reads the settings of a machine by their names. @returns undefined if the machine does not exist */
  async describe(machine: string): Promise<ReadonlyMap<string, string> | undefined> {
    const output = await this.ask(['showvminfo', machine, '--machinereadable'])
    if (output === undefined) return undefined
    const settings = [...output.matchAll(/^([\w-]+)="(.*)"/gm)]
    // A backslash is written twice.
    return new Map(settings.map(([, name = '', value = '']) => [name, value.replaceAll('\\\\', '\\')]))
  }

  /** Reads one of VirtualBox's lists, which lock nothing. An entry has lines such as `Name: vboxnet0`. */
  async list(kind: string): Promise<readonly ReadonlyMap<string, string>[]> {
    const output = (await this.ask(['list', '--long', kind])) ?? ''
    return output.split(kind === 'hdds' ? /^(?=UUID: )/m : /^(?=Name: )/m).map((entry) => {
      const fields = [...entry.matchAll(/^(\w[\w ]*): +(.*)/gm)]
      // If two fields have one name, the first field is about the entry itself.
      return new Map(fields.toReversed().map(([, name = '', value = '']) => [name, value]))
    })
  }
}
