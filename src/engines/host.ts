import { constants } from 'node:fs'
import { access, readFile, stat, statfs } from 'node:fs/promises'
import { freemem, totalmem } from 'node:os'
import { delimiter, join } from 'node:path'
import type { RunProgram } from '../base/programs/run.ts'

/** The engines see this machine through a `Host`. Tests pass a fake host. */
export interface Host {
  readonly platform: NodeJS.Platform
  /** The value is that of `process.arch`, such as `x64`. */
  readonly architecture: string
  readonly environment: NodeJS.ProcessEnv
  readonly user: 'root' | 'other'
  readonly runProgram: RunProgram
  /** Finds the path of a program. The search includes folders that only the search path of root has. */
  findProgram(name: string): Promise<string | undefined>
  /** Reads a file. @returns undefined if the file cannot be read */
  readText(path: string): Promise<string | undefined>
  exists(path: string): Promise<boolean>
  /** Reads the id of the group of a file. @returns undefined if the file does not exist */
  groupOf(path: string): Promise<number | undefined>
  freeDiskBytes(path: string): Promise<number>
  freeMemoryBytes(): number
  /** Returns the size of the installed memory. */
  memoryBytes(): number
}

/** These folders hold the programs for root, and the programs of snap and Incus. */
const extraFolders = ['/usr/sbin', '/sbin', '/snap/bin', '/usr/libexec/incus', '/usr/lib/incus', '/opt/incus/bin']

/** macOS counts only unused pages as free, and keeps few such pages. There, three quarters of all memory count. */
export const getAvailableMemory = (): number => (process.platform === 'darwin' ? totalmem() * 0.75 : freemem())

export const createHost = (runProgram: RunProgram): Host => {
  const folders = [...new Set([...(process.env['PATH'] ?? '').split(delimiter).filter(Boolean), ...extraFolders])]
  return {
    platform: process.platform,
    architecture: process.arch,
    environment: process.env,
    user: process.getuid?.() === 0 ? 'root' : 'other',
    runProgram,
    findProgram: async (name) => {
      const found = await Promise.all(
        folders.map(async (folder) => {
          const path = join(folder, process.platform === 'win32' ? `${name}.exe` : name)
          return access(path, constants.X_OK).then(
            () => path,
            () => undefined
          )
        })
      )
      return found.find((path) => path !== undefined)
    },
    readText: (path) => readFile(path, 'utf8').catch(() => undefined),
    exists: (path) =>
      stat(path).then(
        () => true,
        () => false
      ),
    groupOf: (path) =>
      stat(path).then(
        ({ gid }) => gid,
        () => undefined
      ),
    freeDiskBytes: async (path) => {
      const { bavail, bsize } = await statfs(path)
      return bavail * bsize
    },
    freeMemoryBytes: getAvailableMemory,
    memoryBytes: totalmem
  }
}
