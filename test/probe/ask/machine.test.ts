import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { Needs } from '../../../src/probe/ask/needs.ts'
import { readSockets } from '../../../src/probe/debian/sockets.ts'
import { topologyOf } from '../../../src/topology.ts'
import { onLinux, printed, serve } from '../asking.ts'

const context = { node: 'controller1', topology: topologyOf('10.99') } as const

const folderWith = (files: Readonly<Record<string, string>>): string => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-machine-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'updates'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return folder
}

describe.runIf(onLinux)('what the machine tells', { timeout: 30_000 }, () => {
  it('has every listening socket, with its program', async () => {
    const port = await serve('127.0.0.7', 0, () => {})
    const other = await serve('::1', 0, () => {})
    const section = await printed({ needs: { sockets: [port, other] }, script: () => 'printf %s "$sockets"' }, context)
    const own = (readSockets(section) ?? []).filter((socket) => [port, other].includes(socket.port))
    expect(own.map(({ protocol, address }) => `${protocol} ${address}`).sort()).toEqual(['tcp 127.0.0.7', 'tcp ::1'])
    expect(section.output).toMatch(
      new RegExp(`^tcp LISTEN \\d+ +\\d+ +127\\.0\\.0\\.7:${port} .*pid=${process.pid},fd=`, 'm')
    )
  })

  it('names the program of a socket only for the ports and processes that were asked about', async () => {
    const port = await serve('127.0.0.7', 0, () => {})
    const programOf = async (needs: Needs) => {
      const section = await printed({ needs, script: () => 'printf %s "$sockets"' }, context)
      return readSockets(section)?.flatMap((one) =>
        one.port === port && one.address === '127.0.0.7' ? [one.program] : []
      )
    }
    const name = readFileSync('/proc/self/comm', 'utf8').trimEnd()
    expect(await programOf({ sockets: [port] })).toEqual([name])
    expect(await programOf({ sockets: [], processes: [name] })).toEqual([name])
    expect(await programOf({ sockets: [] })).toEqual([undefined])
  })

  const status = [
    'Package: other\nStatus: install ok installed\nSuggests: galera-3, galera-arbitrator-3 | foo\nVersion: 2\n',
    'Package: galera-4\nStatus: deinstall ok config-files\nVersion: 26.4-1\n'
  ].join('\n')
  const packages = async (folder: string, ...names: readonly string[]) => {
    const script = () => 'printf "%s\\n" "$packages"; exit "$packages_code"'
    return printed({ needs: { packages: names }, script }, context, (text) =>
      text.replaceAll('/var/lib/dpkg/', `${folder}/`).replace('"dpkg-query"', '"echo"')
    )
  }

  it('has packages in the words of dpkg-query', async () => {
    const folder = folderWith({ status })
    expect(await packages(folder, 'galera-*', 'other')).toEqual({
      output: 'config-files galera-4 26.4-1\ninstalled other 2\n',
      exitCode: 0
    })
    expect((await packages(folder, 'foo')).output).toBe('not-installed foo \n')
    expect(await packages(folder, 'bar')).toEqual({
      output: 'dpkg-query: no packages found matching bar\n',
      exitCode: 1
    })
  })

  it('asks dpkg itself while packages are being installed', async () => {
    const folder = folderWith({ status })
    writeFileSync(join(folder, 'updates', '0001'), '')
    expect((await packages(folder, 'other')).output).toMatch(/^-W -f .* other\n$/)
  })

  it('has the text of regular files', async () => {
    const folder = folderWith({ one: "it's $(id)\n\n", long: 'x'.repeat(200) })
    const paths = ['one', 'long', 'none', 'updates'].map((name) => join(folder, name))
    const files = Object.fromEntries(paths.map((path) => [path, 100]))
    const script = () => paths.map((path) => `text_of '${path}'; echo "$? [$text]"`).join('\n')
    const { output } = await printed({ needs: { files }, script }, context)
    expect(output).toBe(`0 [it's $(id)\n\n]\n0 [${'x'.repeat(100)}]\n1 []\n2 []\n`)
  })
})

describe.runIf(onLinux)('a program that hangs', { timeout: 30_000 }, () => {
  it('is ended after some seconds, with all that it has started, and the script goes on', async () => {
    const script = () => 'said=$(sh -c "sleep 60; true"); echo "$?"; timeout 4 sleep 3; echo "$?"'
    const started = performance.now()
    expect((await printed({ script }, context)).output).toMatch(/137\n0\n$/)
    expect(performance.now() - started).toBeLessThan(25_000)
  })
})
