import { execFile, spawnSync } from 'node:child_process'
import { chmodSync } from 'node:fs'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { splitOutput } from '../../src/probes/output.ts'
import { readOutput } from '../../src/probes/read.ts'
import { listSections, nameSection, probeIds, probes } from '../../src/probes/registry.ts'
import { buildScript, buildSection } from '../../src/probes/script.ts'
import { scriptFor, topology } from './recorded.ts'
import { runsProbes, withFiles } from './run-section.ts'

const run = promisify(execFile)

const names = probeIds.flatMap((id) => Object.keys(probes[id].sections).map((name) => `${id}.${name}`))

describe('the script for a controller', { timeout: 120_000 }, () => {
  it('gives each command and request more time on a slow machine', () => {
    const limitsAt = (slowness: number) => {
      const { text } = buildScript(listSections(probeIds), { node: 'controller1', topology }, 'nonce', 1, slowness)
      const limits = /(?:timeout[ =](?:-k 1 )?|--max-time |socat -t |nc -w )([\d.]+)/g
      return [...text.slice(text.indexOf(' sh -c ')).matchAll(limits)].map(([, seconds]) => Number(seconds))
    }
    expect(limitsAt(1).length).toBeGreaterThan(20)
    expect(limitsAt(7)).toEqual(limitsAt(1).map((seconds) => 7 * seconds))
  })

  it.each([
    ['curl -sSf -m 3 x | grep -m 1 y', 'curl -sSf -m 21 x | grep -m 1 y'],
    ['nc -z -w 1 x 22', 'nc -z -w 7 x 22'],
    ['ovn-appctl -T 2 -t 5', 'ovn-appctl -T 14 -t 5']
  ])("gives a lab's own command %s more time, too", (written, sent) => {
    const sections = listSections([`command(${written})`])
    expect(buildScript(sections, { node: 'controller1', topology }, 'nonce', 1, 7).text).toContain(sent)
  })

  it('has the sections of the given probes only', () => {
    const namesIn = (text: string) => [...text.matchAll(/begin (\w+\.\w+)/g)].map(([, name]) => name)
    expect(namesIn(scriptFor('controller1').text).sort()).toEqual(names.toSorted())
    expect(namesIn(scriptFor('controller1', ['oslo']).text)).toEqual(['oslo.file', 'oslo.reader'])
  })

  it('writes to no file', () => {
    const { text } = scriptFor('controller2')
    const targets = [...text.matchAll(/(?<![=-])>\s*["']?(\/[a-z][^\s"';)]*|\$\{?\w[^\s"';)]*)/g)]
    const written = targets.map(([, target = '']) => target)
    expect(written.filter((target) => target !== '/dev/null')).toEqual([])
  })

  it('has sections that are valid for a POSIX shell', () => {
    const context = { node: 'controller3', topology } as const
    const errors = listSections(probeIds).flatMap((one) => {
      const input = buildSection(one.section, context)
      const { status, stderr } = spawnSync('sh', ['-n'], { input, encoding: 'utf8' })
      return status === 0 ? [] : [`${nameSection(one)}: ${stderr}`]
    })
    expect(errors).toEqual([])
  })

  it('runs to its end on a machine without the lab, and reports nothing healthy', runsProbes, async () => {
    const script = scriptFor('controller1')
    const { stdout } = await run('sh', ['-c', script.text])
    const { sections, exitCode } = splitOutput(stdout, script.nonce)
    expect([...sections.keys()].sort()).toEqual(names.toSorted())
    expect(exitCode).toBe(0)
    const { memcached, oslo } = readOutput(script, stdout)
    expect(memcached?.facts.kind).not.toBe('known')
    expect(oslo?.facts).toEqual({ kind: 'absent' })
  })

  it('skips the other sections of an absent system, unless one of its processes is running', runsProbes, async () => {
    const script = scriptFor('controller1', ['memcached'])
    const asked = async (status: string, exitCode = 0, processName = 'other') => {
      const { root } = withFiles({
        '/bin/dpkg-query': `#!/bin/sh\necho '${status}'; exit ${exitCode}`,
        [`/proc/${process.pid}/comm`]: `${processName}\n`
      })
      chmodSync(`${root}/bin/dpkg-query`, 0o755)
      const text = script.text
        .replace('PATH=', `PATH=${root}/bin:`)
        .replace('in /proc/[0-9]*', `in ${root}/proc/*`)
        .replace('{folder#/proc/}', '{folder##*/}')
      const { sections } = splitOutput((await run('sh', ['-c', text])).stdout, script.nonce)
      return sections.get('memcached.peers')?.output !== ''
    }
    expect(await asked('dpkg-query: no packages found matching memcached', 1)).toBe(false)
    expect(await asked('not-installed ')).toBe(false)
    expect(await asked('config-files 1.6')).toBe(false)
    expect(await asked('installed 1.6')).toBe(true)
    expect(await asked('half-configured 1.6')).toBe(true)
    expect(await asked('dpkg-query: error: parsing file', 2)).toBe(true)
    expect(await asked('not-installed ', 0, 'memcached')).toBe(true)
  })

  it('ends after its time-out and reports it', runsProbes, async () => {
    const script = buildScript(listSections(probeIds), { node: 'controller1', topology }, 'c'.repeat(32), 0.1)
    const hanging = { ...script, text: script.text.replace('is_absent()', 'exec tail -f /dev/null; is_absent()') }
    const { stdout } = await run('sh', ['-c', hanging.text])
    expect(readOutput(script, stdout).memcached?.facts).toEqual({ kind: 'unknown', reason: 'time-out' })
  })

  it('does not read the input that follows it on the channel', runsProbes, async () => {
    const script = scriptFor('controller1', ['oslo'])
    const shell = run('sh', ['-s'])
    shell.child.stdin?.end(`${script.text}echo afterwards\n`)
    expect((await shell).stdout).toMatch(/afterwards\n$/)
  })
})
