import { join } from 'node:path'
import { findNamedMirror, readGuestProxy } from '../../base/downloads.ts'
import { environmentError, QuorateError } from '../../base/errors.ts'
import type { ProgramResult, RunProgram } from '../../base/programs/run.ts'
import { explainFailure, findFailure } from './failure.ts'
import { parseMessage, parseMessages, type VagrantMessage } from './machine-readable.ts'

export interface CallOptions {
  readonly signal?: AbortSignal
  /** Vagrant has to use this provider, and does not choose. */
  readonly provider?: string
  /** Gets the messages as they come. */
  readonly onMessage?: (message: VagrantMessage) => void
}

/** A machine has this time to get an address, in milliseconds. */
const sshConfigLimit = 60_000

/** Each try takes the seconds in which Vagrant starts, so no pause is needed. */
const lockedTries = 10

/**
 * Returns the variables for `equip.sh` as JSON. They are in no file, because the proxy may have a password. Vagrant
 * writes them between double quotes for a shell, so the characters that are special there are encoded as in a URL.
 */
const downloadSettings = (environment: NodeJS.ProcessEnv): string => {
  const encode = (value: string): string => value.replace(/["$`\\]/g, encodeURIComponent)
  const proxy = Object.entries(readGuestProxy(environment)).map(([name, value]) => [name, encode(value)])
  return JSON.stringify({ ...Object.fromEntries(proxy), QUORATE_MIRROR: findNamedMirror(environment) })
}

/** Calls `vagrant` in one folder. */
export class Vagrant {
  readonly folder: string
  readonly #runProgram: RunProgram

  constructor(folder: string, runProgram: RunProgram) {
    this.folder = folder
    this.#runProgram = runProgram
  }

  /**
   * The call is repeated while another Vagrant locks the machine. Even a question for its state takes that lock.
   * @throws environment errors with the reason of a failure
   */
  async call(
    args: readonly string[],
    options: CallOptions = {},
    triesLeft = lockedTries
  ): Promise<readonly VagrantMessage[]> {
    try {
      return await this.#callOnce(args, options)
    } catch (error) {
      if (triesLeft === 0 || !(error instanceof QuorateError && error.code === 'vagrant-locked')) throw error
      return this.call(args, options, triesLeft - 1)
    }
  }

  async #callOnce(
    args: readonly string[],
    { signal, provider, onMessage }: CallOptions
  ): Promise<readonly VagrantMessage[]> {
    const result = await this.#run(['--machine-readable', ...args], {
      ...(signal === undefined ? {} : { signal }),
      ...(provider === undefined ? {} : { environment: { VAGRANT_DEFAULT_PROVIDER: provider } }),
      ...(onMessage === undefined
        ? {}
        : {
            onLine: (line: string) => {
              const message = parseMessage(line)
              if (message !== undefined) onMessage(message)
            }
          })
    })
    if (result.kind !== 'ended') throw environmentError('vagrant-missing', {})
    const messages = parseMessages(result.stdout)
    if (result.exitCode === 0) return messages
    // A broken plug-in ends Vagrant before its first message, with a Ruby backtrace on standard error.
    throw findFailure(messages) ?? explainFailure({ type: '', text: firstWords(result.stderr) })
  }

  /** Returns the output of `vagrant ssh-config`, which is plain text even with `--machine-readable`. */
  async sshConfig(name: string): Promise<string> {
    const result = await this.#run(['ssh-config', name], { limit: sshConfigLimit })
    return result.kind === 'ended' && result.exitCode === 0 ? result.stdout : ''
  }

  #run(args: readonly string[], options: Parameters<RunProgram>[2]): Promise<ProgramResult> {
    return this.#runProgram('vagrant', args, {
      ...options,
      environment: {
        ...options?.environment,
        // These values override variables that the user has set for other projects.
        VAGRANT_CWD: this.folder,
        VAGRANT_VAGRANTFILE: 'Vagrantfile',
        VAGRANT_DOTFILE_PATH: join(this.folder, '.vagrant'),
        VAGRANT_CHECKPOINT_DISABLE: '1',
        VAGRANT_BOX_UPDATE_CHECK_DISABLE: '1',
        QUORATE_EQUIP: downloadSettings(process.env),
        // `explainFailure` reads the messages of providers.
        LC_ALL: 'C.UTF-8'
      }
    })
  }
}

/** Finds the reason in the output of a failure at the start, without Vagrant's introduction and the backtrace. */
const firstWords = (text: string): string =>
  text
    .replace(/^\s*Vagrant failed to initialize at a very early stage:/, '')
    // Three paragraphs of advice precede the reason.
    .replace(/(The plugins failed to initialize) .*Error message given during initialization:/s, '$1:')
    .split('\n')
    .filter((line) => !/^\s+(?:from\s|\d+:)/.test(line))
    .join(' ')
