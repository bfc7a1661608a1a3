// On Windows, macOS and a Linux without apt, Quorate and its containers run in one virtual machine with Debian.

import type { RunProgram } from '../../base/programs/run.ts'

/** The virtual machine has this name in Lima and in WSL. */
export const vmName = 'quorate'

export type Call = readonly [program: string, ...args: string[]]

export type VmState = 'absent' | 'stopped' | 'running' | 'broken'

/** A manager is the program that runs the virtual machine. It only names the calls, which the launcher makes. */
export interface VmManager {
  readonly kind: 'lima' | 'wsl'
  /** This version is the oldest that has all options used here. */
  readonly leastVersion: string
  /** A computer with less memory, in GB, cannot hold the machine. */
  readonly leastMemory: number
  /** The result is undefined if the manager is not installed. */
  version(run: RunProgram): Promise<string | undefined>
  state(run: RunProgram): Promise<VmState>
  /** Returns a folder on the disk of this computer that gets the machine's disk. */
  diskFolder(environment: NodeJS.ProcessEnv): string
  create(computer: { readonly memoryBytes: number; readonly processors: number }): Call
  /** These calls are made once in the running machine, before the machine becomes a lab host. */
  readonly prepare: readonly Call[]
  start(state: VmState): readonly Call[]
  /** Returns the call that runs a command in the machine. */
  inside(as: 'root' | 'user', command: readonly string[]): Call
  /** Returns the variables with which this computer's proxy reaches the machine, or undefined if it cannot. */
  passProxy(environment: NodeJS.ProcessEnv): Readonly<Record<string, string>> | undefined
  /** These words are the last arguments of lab-host.sh. */
  readonly user: readonly string[]
  /** This call starts in the background before each command, if the machine would otherwise stop by itself. */
  keepRunning?(environment: NodeJS.ProcessEnv): Call
  readonly stop: Call
  readonly remove: Call
}

export const findVersion = (text: string): string | undefined => /\d+\.\d+\.\d+/.exec(text)?.[0]
