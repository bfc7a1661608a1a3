import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { askingCommand, type Needs } from '../../src/probe/ask/needs.ts'
import type { ProbeContext } from '../../src/probe/context.ts'
import type { ProbeSection, SectionOutput } from '../../src/probe/probe.ts'
import { topologyOf } from '../../src/topology.ts'

/** Scripts of probes only run on Linux. */
export const onLinux = process.platform === 'linux'

/** A lab with loopback addresses of this machine. */
export const loopback = topologyOf('127.0')

/** Shell text that collects the data that a section needs and runs it. It exits as the section does. */
export const commandFor = (needs: Needs | undefined, text: string, context: ProbeContext): string =>
  `${askingCommand({
    needs: needs ? [{ needs, system: undefined }] : [],
    systems: [],
    context,
    text: `section() {\n${text}\n}\nsection`,
    seconds: 30,
    bytes: 1e6
  })}\nexit $?`

/**
 * The output of a section on this machine, run with the shell text that a script has for it. Standard input stays open,
 * so a command that reads from it would hang.
 */
export const printed = (
  { needs, script }: Pick<ProbeSection, 'needs' | 'script'>,
  context: ProbeContext,
  changed = (text: string): string => text,
  encoding: BufferEncoding = 'utf8'
): Promise<SectionOutput> => {
  const text = changed(commandFor(needs, script(context), context))
  const env = { LC_ALL: 'C', PATH: process.env['PATH'], NEIGHBOUR_SECONDS: '0.25' }
  return new Promise((resolve) => {
    const shell = execFile('sh', ['-c', text], { env, encoding }, (_, output) => {
      resolve({ output, exitCode: shell.exitCode ?? -1 })
    })
  })
}

/** Makes files until the test ends, below `root`. `moved` makes a script look there for their folders, such as `/etc/mysql`. */
export const withFiles = (files: Readonly<Record<string, string>>) => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-files-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  const folders = new Set(Object.keys(files).map((path) => path.split('/').slice(0, 3).join('/')))
  const moved = (text: string): string => [...folders].reduce((all, one) => all.replaceAll(one, root + one), text)
  return { root, moved }
}

/** Starts a server on a loopback address until the test ends, and returns its port. */
export const serve = async (address: string, port: number, answer: (socket: Socket) => void): Promise<number> => {
  const sockets: Socket[] = []
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => {}))
    answer(socket)
  })
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  await new Promise<void>((resolve) => server.listen(port, address, resolve))
  const bound = server.address()
  return typeof bound === 'object' && bound !== null ? bound.port : 0
}
