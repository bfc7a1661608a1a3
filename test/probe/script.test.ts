import { execFile, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import { programFor } from '../../src/probe/ask/program.ts'
import { quote } from '../../src/probe/ask/shell.ts'
import { readOutput, splitOutput } from '../../src/probe/read.ts'
import { nameOfSection, probeIds, probes, sectionsOf } from '../../src/probe/registry.ts'
import { buildScript } from '../../src/probe/script.ts'
import { onLinux } from './asking.ts'
import { scriptFor, topology } from './recorded.ts'

const run = promisify(execFile)

const names = probeIds.flatMap((id) => Object.keys(probes[id].sections).map((name) => `${id}.${name}`))

const program = programFor(['ask', 'sockets', 'unit'])
const perlOfSections = sectionsOf(probeIds).flatMap(({ section }) => Object.values(section.needs?.perl ?? {}))
const perlParts = [program, ...perlOfSections]
const perl = [program, ...perlOfSections.map((code) => `sub { ${code}\n};`)].join('\n')

describe('the script for a controller', { timeout: 30_000 }, () => {
  it('gives each command and request more time on a slow machine', () => {
    const limitsAt = (slowness: number) => {
      const { text } = buildScript(sectionsOf(probeIds), { node: 'controller1', topology }, 'nonce', 1, slowness)
      const limits =
        /(?:[\s(]timeout (?:-k [\d.]+ )?|program_seconds = |\nalarm (?=\d+;\nexec)|'tcp [^']+' ')(\d+)[ ;']/g
      return [...text.matchAll(limits)].map(([, seconds]) => Number(seconds))
    }
    expect(limitsAt(1).length).toBeGreaterThan(20)
    expect(limitsAt(7)).toEqual(limitsAt(1).map((seconds) => 7 * seconds))
  })

  it('has the sections of the given probes only', () => {
    const namesIn = (text: string) => [...text.matchAll(/begin (\w+\.\w+)/g)].map(([, name]) => name)
    expect(namesIn(scriptFor('controller1').text)).toEqual(names)
    expect(namesIn(scriptFor('controller1', ['oslo']).text)).toEqual(['oslo.file', 'oslo.reader'])
  })

  it('writes to no file', () => {
    // Perl uses `>` for comparisons, and is checked by the modes in which it opens files.
    const text = perlParts.reduce((all, code) => all.replace(quote(code), ''), scriptFor('controller2').text)
    const targets = [...text.matchAll(/>\s*["']?(\/[a-z][^\s"';)]*|\$\{?\w[^\s"';)]*)/g)]
    const written = targets.map(([, target = '']) => target)
    expect(written.filter((target) => target !== '/dev/null')).toEqual([])
    // `>&` only duplicates a descriptor, and `-|` reads from a program.
    const modes = [...perl.matchAll(/\bopen\b[^,;]*, "([^"]*)"/g)].map(([, mode]) => mode)
    expect(new Set(modes)).toEqual(new Set(['<', '<&', '>&', '-|']))
  })

  it.runIf(onLinux)('is valid for a strict Perl', () => {
    expect(spawnSync('perl', ['-Mstrict', '-c'], { input: perl, encoding: 'utf8' }).stderr).toBe('- syntax OK\n')
  })

  // The whole script would not do: there the sections are a quoted argument of Perl.
  it('has sections that are valid for a POSIX shell', () => {
    const context = { node: 'controller3', topology } as const
    const errors = sectionsOf(probeIds).flatMap((one) => {
      const input = `section() {\n${one.section.script(context)}\n}\n`
      const { status, stderr } = spawnSync('sh', ['-n'], { input, encoding: 'utf8' })
      return status === 0 ? [] : [`${nameOfSection(one)}: ${stderr}`]
    })
    expect(errors).toEqual([])
  })

  it.runIf(onLinux)('runs to its end on a machine without the lab, and reports nothing healthy', async () => {
    const script = scriptFor('controller1')
    const { stdout } = await run('sh', ['-c', script.text])
    const { sections, exitCode } = splitOutput(stdout, script.nonce)
    expect([...sections.keys()]).toEqual(names)
    expect(exitCode).toBe(0)
    const { memcached, oslo } = readOutput(script, stdout)
    expect(memcached?.facts.kind).not.toBe('known')
    expect(oslo?.facts).toEqual({ kind: 'absent' })
  })

  it.runIf(onLinux)(
    'skips the other sections of an absent system, unless one of its processes is running',
    async () => {
      const script = scriptFor('controller1', ['memcached'])
      const asked = async (packages: string, stat: string) => {
        const folder = mkdtempSync(join(tmpdir(), 'quorate-machine-'))
        onTestFinished(() => rmSync(folder, { recursive: true }))
        mkdirSync(join(folder, '7'))
        writeFileSync(join(folder, '7', 'stat'), stat)
        writeFileSync(join(folder, 'status'), packages)
        const text = script.text
          .replaceAll('/var/lib/dpkg/', `${folder}/`)
          .replace('opendir my $folder, "/proc"', `opendir my $folder, "${folder}"`)
          .replace('"/proc/$_/stat"', `"${folder}/$_/stat"`)
        const { stdout } = await run('sh', ['-c', text])
        const { sections } = splitOutput(stdout, script.nonce)
        return [...sections].flatMap(([name, { output, exitCode }]) => (output === '' && exitCode === 0 ? [] : [name]))
      }
      const stateOf = (state: string) =>
        `Package: other\nStatus: install ok installed\nVersion: 1\n\nPackage: memcached\nStatus: install ok ${state}\nVersion: 1.6.18-1\n`
      const missing = 'Package: other\nStatus: install ok installed\nSuggests: memcached, libmemcached\nVersion: 1\n'
      expect(await asked(missing, '')).toEqual(['memcached.package'])
      expect(await asked(stateOf('config-files'), '')).toEqual(['memcached.package'])
      const all = ['memcached.package', 'memcached.unit', 'memcached.file', 'memcached.peers']
      expect(await asked(stateOf('installed'), '')).toEqual(expect.arrayContaining(all))
      expect(await asked(stateOf('half-configured'), '')).toEqual(expect.arrayContaining(all))
      expect(await asked(missing, '7 (memcached) S 1 7 7')).toEqual(expect.arrayContaining(all))
    }
  )

  it.runIf(onLinux)('ends after its time-out and reports it', async () => {
    const script = buildScript(sectionsOf(probeIds), { node: 'controller1', topology }, 'c'.repeat(32), 0.1)
    const hanging = { ...script, text: script.text.replace('is_there()', 'exec tail -f /dev/null; is_there()') }
    const { stdout } = await run('sh', ['-c', hanging.text])
    expect(readOutput(script, stdout).memcached?.facts).toEqual({ kind: 'unknown', reason: 'time-out' })
  })

  it.runIf(onLinux)('does not read the input that follows it on the channel', async () => {
    const script = scriptFor('controller1', ['oslo'])
    const shell = run('sh', ['-s'])
    shell.child.stdin?.end(`${script.text}echo afterwards\n`)
    expect((await shell).stdout).toMatch(/afterwards\n$/)
  })
})
