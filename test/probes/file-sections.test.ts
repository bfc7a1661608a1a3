// Sections that read files, run on this machine with files of the test.

import { chmodSync, symlinkSync } from 'node:fs'
import { connect } from 'node:net'
import { userInfo } from 'node:os'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { ProbeSection } from '../../src/probes/probe.ts'
import { probes } from '../../src/probes/registry.ts'
import { readGaleraConfiguration } from '../../src/probes/systems/galera/configuration.ts'
import { readClients } from '../../src/probes/systems/haproxy/clients.ts'
import { readKernel } from '../../src/probes/systems/haproxy/output.ts'
import { readCookie } from '../../src/probes/systems/rabbitmq/output.ts'
import { topology } from './recorded.ts'
import { loopback, printed, runsProbes, serve, withFiles } from './run-section.ts'

const { galera, haproxy, oslo, rabbitmq } = probes
const context = { node: 'controller1', topology } as const

const print = async (section: ProbeSection, files: Readonly<Record<string, string>>, prepare = (_: string) => {}) => {
  const { root, moved } = withFiles(files)
  prepare(root)
  const { output, exitCode } = await printed(section, context, (text) =>
    moved(text).replace('PATH=', `PATH=${root}/bin:`).replaceAll('in /proc/', `in ${root}/proc/`)
  )
  return { output: output.replaceAll(root, ''), exitCode }
}

describe('the section', runsProbes, () => {
  it('of the Erlang cookie tells cookies apart by their first line, and shows none', async () => {
    const file = '/var/lib/rabbitmq/.erlang.cookie'
    const of = async (cookie: string) =>
      (await print(rabbitmq.sections.cookie, { [file]: cookie }, (root) => chmodSync(root + file, 0o400))).output
    const first = await of('SECRET')
    expect(first).toMatch(new RegExp(`^${userInfo().username} 400\n[0-9a-f]{12}\n$`))
    expect(await of('SECRET\n')).toBe(first)
    expect(await of('SECRET ')).not.toBe(first)
    expect(readCookie(await print(rabbitmq.sections.cookie, { '/var/lib/other': '' }))).toEqual({ hash: undefined })
  })

  it('of the broker gets each transport_url as bytes', async () => {
    const section = { ...rabbitmq.sections.broker, command: 'echo "$urls"' }
    const { output } = await print(section, {
      '/etc/nova/nova.conf': '[DEFAULT]\r\ntransport_url = "a,\r\n  ]."\r\n[other]\ntransport_url = b\n',
      '/etc/cinder/cinder.conf': '[DEFAULT]\n'
    })
    expect(JSON.parse(`[${output}]`).map((bytes: number[]) => Buffer.from(bytes).toString())).toEqual([
      '\0a,]./\0',
      '\0/\0',
      '\0\0',
      '\0\0'
    ])
  })

  it("of MariaDB's options has no passwords, and says where wsrep settings are written", async () => {
    const of = (password: string) =>
      print(
        galera.sections.configuration,
        {
          '/bin/my_print_defaults': `#!/bin/sh\nprintf '%s\\n' --wsrep-on=ON --wsrep_sst_auth=root:${password} --password=${password}`,
          '/etc/mysql/conf.d/own.cnf':
            '[galera]\nwsrep_on = ON\nwsrep_provider_options = "a=1"\n[client]\n wsrep_on = ON\n'
        },
        (root) => chmodSync(`${root}/bin/my_print_defaults`, 0o755)
      )
    const section = await of('s3cret')
    expect(section.output).not.toContain('s3cret')
    const read = readGaleraConfiguration(section)
    expect(read).toMatchObject({ ignoredGroups: ['[client]'], providerOptionsAt: ['/etc/mysql/conf.d/own.cnf:3'] })
    expect(read?.values.get('wsrep_on')).toBe('ON')
    expect(read?.authentication).toBe(readGaleraConfiguration(await of('s3cret'))?.authentication)
    expect(read?.authentication).not.toBe(readGaleraConfiguration(await of('other'))?.authentication)
  })

  it("of HAProxy's file has no passwords", async () => {
    const text = 'listen stats\n  stats auth admin:s3cret\nuserlist all\n  user a insecure-password s3cret\n'
    const { output } = await print(haproxy.sections.file, { '/etc/haproxy/haproxy.cfg': text })
    expect(output.replace(/^changed \d+\n/, '')).toBe(text.replaceAll('s3cret', '***'))
    expect((await print(haproxy.sections.file, { '/etc/haproxy/other': '' })).exitCode).toBe(1)
  })

  it('of ip_nonlocal_bind follows the link by which Debian 12 reads /etc/sysctl.conf', async () => {
    const files = { '/etc/sysctl.d/README': '', '/etc/sysctl.conf': '# a\nnet.ipv4.ip_nonlocal_bind = 1\n' }
    const { output } = await print(haproxy.sections.kernel, files, (root) =>
      symlinkSync('../sysctl.conf', `${root}/etc/sysctl.d/99-sysctl.conf`)
    )
    expect(readKernel({ output, exitCode: 0 })).toMatchObject({ nonlocalBindAtBoot: true })
  })

  it("of HAProxy's clients has the controllers that it is connected to, and not those of other programs", async () => {
    const here = { node: 'controller1', topology: loopback } as const
    const { management } = loopback.nodes.controller2
    const port = await serve(management, 0, () => {})
    const client = connect(port, management)
    onTestFinished(() => void client.destroy())
    await new Promise((resolve) => client.once('connect', resolve))
    const withPort = (text: string) => text.replace(':3306', `:${port}`)
    expect(readClients(await printed(haproxy.sections.clients, here, withPort), here)).toEqual([])
    const all = await printed(haproxy.sections.clients, here, (text) => withPort(text).replace('grep haproxy', 'cat'))
    expect(readClients({ ...all, output: all.output.replace(/\(\("[^"]*/, '(("haproxy') }, here)).toEqual([
      'controller2'
    ])
  })

  it("of a service's configuration has its further files in order", async () => {
    const further = {
      '/etc/nova/nova.conf.d/b.conf': 'b',
      '/etc/nova/nova.conf.d/a.conf': 'a',
      '/etc/nova/nova.conf.d/c.bak': 'c'
    }
    expect((await print(oslo.sections.file, { '/etc/nova/nova.conf': 'main', ...further })).output).toBe(
      '==> /etc/nova/nova.conf <==\nmain\n==> /etc/nova/nova.conf.d/a.conf <==\na\n==> /etc/nova/nova.conf.d/b.conf <==\nb'
    )
    expect((await print(oslo.sections.file, { '/etc/nova/nova.conf/inside': '' })).exitCode).toBe(2)
  })
})
