// On Windows, macOS and a Linux without apt, Quorate runs in one virtual machine with Debian, and the controllers are containers in it.

import type { RunProgram } from '../process/run.ts'

/** Of the virtual machine, in Lima and in WSL. */
export const vmName = 'quorate'

/** A program with its arguments. */
export type Call = readonly [program: string, ...args: string[]]

export type VmState = 'absent' | 'stopped' | 'running' | 'broken'

/** The program that runs the virtual machine. It only names the calls: the launcher shows and makes them. */
export interface VmManager {
  readonly kind: 'lima' | 'wsl'
  /** The oldest version that has all options used here. */
  readonly leastVersion: string
  /** In GB: a computer with less memory cannot hold the machine. */
  readonly leastMemory: number
  /** Undefined where it is not installed. */
  version(run: RunProgram): Promise<string | undefined>
  state(run: RunProgram): Promise<VmState>
  /** A folder on the disk of this computer that gets the machine's own. */
  diskFolder(environment: NodeJS.ProcessEnv): string
  create(computer: { readonly memoryBytes: number; readonly processors: number }): Call
  /** Done once, in the running machine, before it becomes a lab host. */
  readonly prepare: readonly Call[]
  start(state: VmState): readonly Call[]
  /** A command in the machine. */
  inside(as: 'root' | 'user', command: readonly string[]): Call
  /** Variables for these calls, with which the proxy of this computer reaches the machine; undefined where it cannot. */
  passProxy(environment: NodeJS.ProcessEnv): Readonly<Record<string, string>> | undefined
  /** The last arguments of lab-host.sh. */
  readonly user: readonly string[]
  /** Started in the background before each command, where the machine would otherwise stop by itself. */
  keepRunning?(environment: NodeJS.ProcessEnv): Call
  readonly stop: Call
  readonly remove: Call
}

export const findVersion = (text: string): string | undefined => /\d+\.\d+\.\d+/.exec(text)?.[0]

export const isAtLeast = (version: string, least: string): boolean =>
  version.localeCompare(least, 'en', { numeric: true }) >= 0
