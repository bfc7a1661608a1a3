import { describe, expect, it } from 'vitest'
import type { HostServices } from '../../../src/testbed/host-services/host-services.ts'
import { findTakenPorts } from '../../../src/testbed/host-services/taken-ports.ts'

const running: HostServices = { time: 'running', bmc: 'running', pager: 'running', store: 'running', strip: 'running' }

const find = (blocked: keyof HostServices, ...lines: string[]) =>
  findTakenPorts({ ...running, [blocked]: 'blocked' }, '10.77.0.1', async () => ({
    kind: 'ended',
    exitCode: 0,
    stdout: lines.join('\n'),
    stderr: ''
  }))

describe('a taken port of the lab host', () => {
  it('is named with the program that listens on all addresses', async () => {
    const found = await find(
      'pager',
      'LISTEN 0 511 10.78.0.1:8911 0.0.0.0:* users:(("MainThread",pid=17180,fd=24)) ino:38985 sk:1d cgroup:/ <->',
      'LISTEN 0 511   0.0.0.0:8911 0.0.0.0:* users:(("nginx",pid=90,fd=5)) ino:38986 sk:1e cgroup:/ <->'
    )
    expect(found).toMatchObject([{ id: 'lab.port', level: 'warn', detail: '8911/tcp (nginx)' }])
  })

  it('is named with the unit of a process that the user may not see', async () => {
    const line = 'LISTEN 0 4096 *:8443 *:* ino:57174 sk:19 cgroup:/system.slice/docker.service v6only:0 <->'
    expect(await find('bmc', line)).toMatchObject([{ id: 'lab.port', detail: '8443/tcp (docker.service)' }])
  })

  it.for([
    ['users:(("lxd",pid=4424,fd=60))', 'lxc'],
    ['cgroup:/system.slice/snap.lxd.daemon.service', 'lxc'],
    ['users:(("incusd",pid=4424,fd=60))', 'incus'],
    ['cgroup:/system.slice/incus.service', 'incus']
  ])("gets the engine's own command for %s", async ([owner, client]) => {
    expect(await find('bmc', `LISTEN 0 4096 *:8443 *:* ${owner} <->`)).toMatchObject([
      { id: 'lab.engine-port', detail: client }
    ])
  })

  it('is named also where nothing shows its program', async () => {
    expect(await find('time')).toMatchObject([{ id: 'lab.port', detail: '1123/udp' }])
  })
})
