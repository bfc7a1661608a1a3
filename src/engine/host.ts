import { constants } from 'node:fs'
import { access, readFile, stat, statfs } from 'node:fs/promises'
import { freemem, totalmem } from 'node:os'
import { delimiter, join } from 'node:path'
import type { RunProgram } from '../process/run.ts'

/** This machine, as the engines see it. Tests pass another one. */
export interface Host {
  readonly platform: NodeJS.Platform
  /** Node's name of the processor architecture. */
  readonly architecture: string
  readonly environment: NodeJS.ProcessEnv
  readonly user: 'root' | 'other'
  readonly runProgram: RunProgram
  /** The path of a program, or undefined. Also looks in folders that only the search path of root has. */
  findProgram(name: string): Promise<string | undefined>
  /** The content of a file, or undefined where it cannot be read. */
  readText(path: string): Promise<string | undefined>
  exists(path: string): Promise<boolean>
  /** The id of the group of a file, or undefined where the file does not exist. */
  groupOf(path: string): Promise<number | undefined>
  freeDiskBytes(path: string): Promise<number>
  freeMemoryBytes(): number
  /** The installed memory. */
  memoryBytes(): number
}

/** Folders with programs for root, and with those of snap and Incus. */
const extraFolders = ['/usr/sbin', '/sbin', '/snap/bin', '/usr/libexec/incus', '/usr/lib/incus', '/opt/incus/bin']

/** macOS counts only unused pages as free, and keeps few of them. There, all memory counts but a quarter for the system. */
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
