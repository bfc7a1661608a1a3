import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import {
  buildRootCommand,
  getUsableSocket,
  parseSshConfig,
  renderSshConfig
} from '../../../src/engines/vagrant/ssh-config.ts'
import { needs } from '../../support/programs.ts'
import { recorded } from './recorded.ts'

const target = { hostName: '192.168.121.21', port: 22, user: 'vagrant', identityFile: '/home/learner/lab/id_ed25519' }

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ssh config '))
})
afterEach(() => rmSync(folder, { recursive: true }))

describe('parseSshConfig', () => {
  it("reads the address of a machine and the lab's own key, which comes first", () => {
    expect([...parseSshConfig(recorded('ssh-config').stdout)]).toEqual([['controller1', target]])
  })

  it('reads several machines, and paths in quotes with spaces', () => {
    const text = [1, 2]
      .map(
        (n) =>
          `Host controller${n}\r\n  HostName 127.0.0.1\r\n  User vagrant\r\n  Port 220${n}\r\n  IdentityFile "C:/A b/k"\r\n`
      )
      .join('\r\n')
    expect([...parseSshConfig(text)].map(([name, { port, identityFile }]) => [name, port, identityFile])).toEqual([
      ['controller1', 2201, 'C:/A b/k'],
      ['controller2', 2202, 'C:/A b/k']
    ])
  })

  it('leaves out incomplete machines', () => {
    expect(parseSshConfig('Host controller1\n  HostName 10.0.0.1\n  Port many\n').size).toBe(0)
  })

  it('reads any value that is valid for ssh, and never throws', async () => {
    await fc.assert(fc.property(fc.string(), (text) => parseSshConfig(text) instanceof Map))
    const word = fc.stringMatching(/^[\w./-]+$/)
    await fc.assert(
      fc.property(word, word, word, fc.integer({ min: 1, max: 65_535 }), (hostName, user, identityFile, port) => {
        const all = { hostName, user, identityFile, port }
        expect(parseSshConfig(renderSshConfig('controller1', all, undefined)).get('controller1')).toEqual(all)
      })
    )
  })
})

describe('renderSshConfig', () => {
  it('works with ssh in a folder with a space in its name', needs('ssh'), () => {
    const file = join(folder, 'config')
    const identityFile = join(folder, 'id')
    writeFileSync(file, renderSshConfig('controller1', { ...target, identityFile }, join(folder, 's')))
    const understood = execFileSync('ssh', ['-G', '-F', file, 'controller1'], { encoding: 'utf8' }).split('\n')
    expect(understood).toContain('hostname 192.168.121.21')
    expect(understood).toContain(`identityfile ${identityFile}`)
    expect(understood).toContain(`controlpath ${join(folder, 's')}`)
    expect(understood).toContain('controlpersist 600')
    expect(understood).toContain('batchmode yes')
  })

  it('shares no connection without a socket', () => {
    expect(getUsableSocket('/home/learner/lab/s', 'win32')).toBeUndefined()
    expect(getUsableSocket(`/${'x'.repeat(90)}`, 'linux')).toBeUndefined()
    expect(getUsableSocket('/home/learner/lab/s', 'linux')).toBe('/home/learner/lab/s')
    expect(renderSshConfig('controller1', target, undefined)).not.toContain('Control')
  })
})

describe('buildRootCommand', () => {
  /** Runs a command line as sshd does, where `sudo` runs what it is given. */
  const asThere = (line: string): { status: number | null; stdout: string; stderr: string } => {
    writeFileSync(join(folder, 'sudo'), '#!/bin/sh\nshift 2\nexec "$@"\n', { mode: 0o755 })
    const env = { ...process.env, PATH: `${folder}:${process.env['PATH']}` }
    return spawnSync('bash', ['--norc', '-c', line], { encoding: 'utf8', env })
  }

  it('passes every argument on unchanged', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ unit: 'binary' }).filter((text) => !text.includes('\0'))), (args) => {
        const { stdout } = asThere(buildRootCommand('printf "%s\\0" "$#" "$@"', args))
        expect(stdout.split('\0').slice(0, -1)).toEqual([String(args.length), ...args])
      }),
      { numRuns: 25 }
    )
  })

  it('returns the signal that ended a command as a shell does, without output of its own', () => {
    const { status, stderr } = asThere(buildRootCommand('echo mine >&2; kill -9 $$', []))
    expect({ status, stderr }).toEqual({ status: 137, stderr: 'mine\n' })
  })

  it('is not found by `pgrep -f`, nor are the processes above it', needs('ps'), () => {
    const word = `quorate-${process.pid}-nowhere`
    expect(asThere(buildRootCommand('exec "$@"', ['pgrep', '-f', word]))).toEqual(
      expect.objectContaining({ status: 1, stdout: '' })
    )
  })

  it('adds nothing to the environment of a command', () => {
    expect(asThere(buildRootCommand('exec env', [])).stdout).not.toContain('QUORATE_SCRIPT')
  })
})
