// This module tells whether a process still runs. A process id is not enough, because ids are used again.

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isSystemError } from '../../base/errors.ts'

/** Reads a process's start time in clock ticks: field 22 of /proc/PID/stat, see proc(5). Without /proc it is ''. */
export const readStartTime = async (pid: number): Promise<string> => {
  try {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8')
    // The second field is the program's name in parentheses, which may itself contain spaces and parentheses.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? ''
  } catch {
    return ''
  }
}

/** Listens at a new socket, on Windows a named pipe, until this process ends. @returns its path */
export const listenUntilExit = async (): Promise<string> => {
  const name = `quorate-${randomBytes(8).toString('hex')}`
  const isPipe = process.platform === 'win32'
  const path = isPipe ? `\\\\.\\pipe\\${name}` : join(tmpdir(), name)
  const server = createServer((socket) => socket.destroy()).unref()
  await once(server.listen(path), 'listening')
  if (!isPipe) process.once('exit', () => rmSync(path, { force: true }))
  return path
}

let mark: Promise<string> | undefined

/** Returns the mark that identifies this process: its start time on Linux, and elsewhere its own socket. */
export const getOwnMark = (): Promise<string> => {
  mark ??= readStartTime(process.pid).then((time) => time || listenUntilExit())
  return mark
}

const isListening = async (path: string): Promise<boolean> => {
  const socket = connect(path)
  try {
    await once(socket, 'connect')
    return true
  } catch (error) {
    // Other errors, such as EACCES, come from a socket that is in use.
    return !(isSystemError(error) && ['ENOENT', 'ECONNREFUSED'].includes(error.code))
  } finally {
    socket.destroy()
  }
}

/** @param born is the `getOwnMark` of that process */
export const isAlive = async ({ pid, born }: { readonly pid: number; readonly born: string }): Promise<boolean> =>
  /^\d+$/.test(born) ? born === (await readStartTime(pid)) : isListening(born)
