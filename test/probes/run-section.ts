import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { onTestFinished } from 'vitest'
import { buildTopology } from '../../src/base/topology.ts'
import type { ProbeContext } from '../../src/probes/context.ts'
import { mapSteps, removeMarks, splitOutput } from '../../src/probes/output.ts'
import type { ProbeSection, SectionOutput } from '../../src/probes/probe.ts'
import { buildScript } from '../../src/probes/script.ts'
import { needsLinux } from '../support/programs.ts'

/** Options for tests that run the scripts of probes, which call programs that every controller has. */
export const runsProbes = needsLinux('socat', 'nc.openbsd', 'ss', 'ps', 'ping', 'perl', 'curl', 'openssl')

/** A lab with loopback addresses of this machine. */
export const loopback = buildTopology('127.0')

/** Runs a section on this machine, and returns what its parser would get. `changed` adapts paths and ports. */
export const printed = async (
  section: ProbeSection,
  context: ProbeContext,
  changed = (text: string): string => text
): Promise<SectionOutput> => {
  const { text, nonce } = buildScript([{ probe: 'site', name: 'test', section }], context, 'b'.repeat(32), 25)
  const { stdout } = await promisify(execFile)('sh', ['-c', changed(text)])
  const { output, exitCode } = splitOutput(stdout, nonce).sections.get('site.test') ?? { output: stdout, exitCode: -1 }
  return { output: removeMarks(mapSteps(output, section.mask ?? String)), exitCode }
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
