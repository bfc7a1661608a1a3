import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { buildHostReport } from '../../src/cli/machines/host-report.ts'
import type { DoctorFinding } from '../../src/engines/engine.ts'
import { createHost, type Host } from '../../src/engines/host.ts'

const kernelLog = readFileSync(new URL('../fixtures/hosts/credentials-denied.dmesg.txt', import.meta.url), 'utf8')

const files: Record<string, string | undefined> = {
  '/etc/os-release': 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\n',
  '/sys/kernel/security/lsm': 'lockdown,capability,apparmor',
  '/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined': undefined
}

const host: Host = {
  ...createHost(async (program) => ({
    kind: 'ended',
    exitCode: 0,
    stdout: program === 'sh' ? kernelLog : 'kvm',
    stderr: ''
  })),
  platform: 'linux',
  readText: async (path) => files[path],
  exists: async (path) => path in files
}

const personal = { folders: ['/home/mei.lin'], user: 'mei.lin', machine: 'Debian' }

const finding = (id: DoctorFinding['id'], detail: string): DoctorFinding => ({
  id,
  level: 'warn',
  detail,
  fixable: false
})

describe('the report of a host', () => {
  it('has system, security modules, engine, findings and denials in one block', async () => {
    const report = await buildHostReport(host, 'lxd', [finding('lxd.self-test', 'a.service failed')], personal)
    expect(report).toMatch(/^```text\nQuorate \d[^`]*\n```$/)
    for (const row of [
      'system: Debian GNU/Linux 12',
      'security modules: lockdown,capability,apparmor',
      'unprivileged_unconfined: only root may read it',
      'engine: lxd',
      'warn  lxd.self-test: a.service failed',
      'operation="mount" name="/dev/shm/"'
    ])
      expect(report).toContain(row)
  })

  it('has no user name, home path, mirror, password or control sequence', async () => {
    const found = [
      finding('lxd.mirror', 'apt.corp.example'),
      finding('lxd.permission', 'Mei.Lin'),
      finding('lxd.self-test', '/home/mei.lin/box at https://me:s3cret@example.org \x1b]0;title\x07```')
    ]
    const report = await buildHostReport(host, 'lxd', found, personal)
    expect(report).toContain('~/box')
    expect(report.slice(3, -3)).not.toMatch(/mei|corp|s3cret|title|```/i)
  })

  it('says why there are no findings', async () => {
    expect(await buildHostReport(host, 'lxd', 'No answer on /home/mei.lin/socket.', personal)).toContain(
      'No answer on ~/socket.'
    )
  })
})
