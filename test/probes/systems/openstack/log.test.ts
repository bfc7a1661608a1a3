import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { notRun } from '../../../../src/probes/probe.ts'
import { readLogs } from '../../../../src/probes/systems/openstack/log.ts'

const now = new Date().toISOString().replace('T', ' ').replace('Z', '')
const logged = (level: string, text: string, time = now): string =>
  `${time} 41 ${level} keystone [None req-1 - -] ${text}`

const read = (...lines: readonly string[]) => {
  const options = { input: `${lines.join('\n')}\n`, encoding: 'utf8', env: { ...process.env, TZ: 'UTC' } } as const
  const output = execFileSync('sh', ['src/probes/systems/openstack/errors.sh'], options)
  return readLogs({ log: { output, exitCode: 0 }, journal: notRun })
}

describe.skipIf(process.platform === 'win32')('the log of an OpenStack service', () => {
  it('gives the errors since the last start, each once', () => {
    const missing = '/etc/keystone/fernet-keys/ does not exist'
    expect(read(logged('ERROR', 'of an earlier start'), '*** Starting uWSGI ***', missing, missing).errors).toEqual([
      missing
    ])
  })

  it('gives the last line of a traceback, whatever the exception is called, also behind many health checks', () => {
    const traceback = [
      'Traceback (most recent call last):',
      '  File "x.py", line 1',
      'oslo_config.cfg.NoSuchGroup: no group'
    ]
    const checks = Array.from({ length: 500 }, () => logged('WARNING', 'Could not find domain: none.'))
    expect(read(...traceback, ...checks).errors).toEqual(['oslo_config.cfg.NoSuchGroup: no group'])
  })

  it('names errors that keep coming, and not those that have stopped', () => {
    const [recent, old] = [logged('ERROR', 'cannot send'), logged('ERROR', 'no database', '2020-01-01 00:00:00.000')]
    expect(read(old, old, old, recent, recent, recent).repeatedErrors).toEqual(['cannot send'])
  })
})
