import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import { createExplainer } from '../../../src/checks/causes/explainer.ts'
import { pickErrors } from '../../../src/checks/causes/services.ts'
import type { CheckResult } from '../../../src/checks/judge/outcome.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { describeProbe, type ProbeId } from '../../../src/probes/registry.ts'
import type { RawSetup } from '../../../src/probes/setup/setup.ts'
import { rank } from '../wording/plain.ts'

const [template] = (await loadCourse('test/fixtures/courses/small')).labs
const text = { en: '', 'zh-CN': '' }

const explain = (raw: RawSetup, probesByCheck: Record<string, ProbeId[]>, more: Partial<CheckResult> = {}) => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const checks = Object.keys(probesByCheck).map((id) => ({
    ...score,
    id: `lab.${id}`,
    task: 'task',
    title: id,
    ...more
  }))
  const report = { ...score, labs: [{ ...score, id: 'lab', checks }] }
  const common = { task: 'task', tier: 'service', on: 'each', needs: [], points: 1, title: text, why: text } as const
  const definitions = Object.entries(probesByCheck).map(([id, probes]) => ({
    ...common,
    needs: [],
    id,
    expect: Object.fromEntries(probes.map((probe) => [describeProbe(probe)[0]?.key ?? '', true]))
  }))
  const labs = [{ ...template!, id: 'lab', checks: definitions }]
  const setups = { controller1: [], controller2: raw, controller3: [] }
  const withoutSecrets = (line: string) => line.replace('hunter2', '***')
  const explainer = createExplainer({ labs, topology: buildTopology('10.77'), values: {}, raw: setups, withoutSecrets })
  return explainer(report).labs.flatMap((lab) => lab.checks)
}

const shown = (check: CheckResult | undefined) =>
  rank(check ?? {}).best.map(({ title, lines }) => [title, ...lines].join('\n'))

describe('the errors of a unit', () => {
  it('leave out messages that the program itself calls information', () => {
    const error = '2026-12-31 11:18:50.640 ERROR: failed to open gcomm backend connection'
    expect(pickErrors('garb', `2026-12-31 11:18:17.588  INFO: restore pc from disk failed\n${error}`)).toEqual([error])
  })

  it('leave out what corosync says at every start in a container', () => {
    const ended = 'corosync.service: Control process exited, code=exited, status=1/FAILURE'
    const journal = [
      '[MAIN  ] Could not set SCHED_RR at priority 99: Operation not permitted (1)',
      '[MAIN  ] Could not set priority -2147483648: Permission denied (13)',
      '[MAIN  ] Could not increase RLIMIT_MEMLOCK, not locking memory: Operation not permitted (1)',
      '[MAIN  ] Corosync Cluster Engine exiting normally',
      ended
    ]
    expect(pickErrors('corosync', journal.join('\n'))).toEqual([
      '[MAIN  ] Corosync Cluster Engine exiting normally',
      ended
    ])
  })

  const start = 'Starting web.service - A server...'

  it('are the first of its last start that had any, without the words of systemd', () => {
    const journal = [
      ...[start, 'error: an old one'],
      ...[start, 'reading web.conf', 'error: port taken', 'web.service: Main process exited, status=1/FAILURE'],
      ...['Failed to start web.service - A server.', start]
    ]
    expect(pickErrors('web', journal.join('\n'))).toEqual(['error: port taken'])
  })

  it('say how the process ended, if it has said nothing', () => {
    const killed = 'web.service: Main process exited, code=killed, status=9/KILL'
    expect(pickErrors('web', [start, killed, "web.service: Failed with result 'signal'."].join('\n'))).toEqual([killed])
  })

  it('are the last line before its exit, if none has a word of an error', () => {
    const exited = 'web.service: Main process exited, code=exited, status=2/INVALIDARGUMENT'
    const journal = [start, 'loaded /etc/alertmanager.yml', 'bind: Address already in use', exited]
    expect(pickErrors('web', journal.join('\n'))).toEqual(['bind: Address already in use', exited])
  })

  it('are at most three lines of the journal, whatever it holds', async () => {
    const line = fc.oneof(
      fc.constantFrom(start, 'error'),
      fc.string({ unit: 'binary' }).map((text) => `error ${text}`)
    )
    await fc.assert(
      fc.property(fc.array(line), (lines) => {
        const picked = pickErrors('web', lines.join('\n'))
        expect(picked.length).toBeLessThanOrEqual(3)
        for (const one of picked) expect(lines.join('\n')).toContain(one)
      }),
      { seed: 1 }
    )
  })
})

describe('a failed check', () => {
  const failed = (unit: string, line = 'error: no key') => ['journal', unit, line]

  it('says that a unit which it depends on, and which should run, was stopped', () => {
    const stopped = 'Stopped lab-api.service - The API.'
    const [check] = explain([['stopped', 'lab-api', `Stopping lab-api.service...\n${stopped}\n`]], { one: ['haproxy'] })
    expect(shown(check)).toEqual([expect.stringContaining(stopped)])
  })

  it('shows the owner of a folder to which its service cannot write', () => {
    const listing = 'f: /var/mysql\ndrwxr-xr-x root root /\ndrwxr-xr-x root root var\ndrwxr-xr-x root root mysql\n'
    const [check] = explain([['unwritable', '/var/mysql', 'mariadb', listing]], { one: ['galera'] })
    expect(shown(check)).toEqual(['mariadb on controller2 cannot write to /var/mysql:\ndrwxr-xr-x root root mysql'])
  })

  it('says that a file has changed since the failure, before it shows the old error', () => {
    const [check] = explain([failed('chrony'), ['untried', '/etc/default/chrony', 'chrony']], { one: ['chrony'] })
    expect(shown(check)).toEqual([expect.stringContaining('Start the unit again'), expect.stringContaining('no key')])
  })

  it.each([
    ['haproxy', 'haproxy', 'class="systemd" type="haproxy"'],
    ['galera', 'mariadb', 'class="ocf" provider="heartbeat" type="galera"']
  ] as const)('leaves the start of %s to Pacemaker where that runs it', (probe, unit, agent) => {
    const cib = `<cib><configuration><resources><clone id="all"><primitive id="own" ${agent}/></clone></resources></configuration></cib>`
    const raw = [
      ['untried', `/etc/default/${unit}`, unit],
      ['file', '/var/lib/pacemaker/cib/cib.xml', '600 root:root', cib]
    ]
    expect(explain(raw, { one: [probe] }).flatMap(shown)).toEqual([
      `/etc/default/${unit} on controller2 has changed since ${unit} failed. To let Pacemaker start it again: crm resource cleanup own`
    ])
  })

  it('shows the errors of a service that it depends on, once, and not those of another', () => {
    const [ntp, first, second] = explain([failed('rabbitmq-server')], {
      a: ['chrony'],
      b: ['placement'],
      c: ['keystone']
    })
    expect(shown(first)).toEqual(['The system reports on controller2:\nerror: no key'])
    expect([shown(ntp), shown(second)]).toEqual([[], []])
  })

  it('of the general kind shows the errors of an unknown unit, and not those of a system that it does not name', () => {
    const [check] = explain([failed('db-backup'), failed('memcached')], { a: ['command(mariadb -e status)'] })
    expect(check?.findings).toMatchObject([{ nodes: ['controller2'], place: expect.stringContaining('-u db-backup ') }])
  })

  it('shows no secret, no control character, and no command with a name that a shell would read', () => {
    const raw = [
      failed('web', 'error: hunter2 \u001b[2Jrefused'),
      failed('a;reboot'),
      ['newer', '/etc/\u001b[2Ja', 'haproxy']
    ]
    const [check] = explain(raw, { a: ['command(haproxy -c)'] })
    expect(JSON.stringify(check)).not.toMatch(/hunter2|u001b|reboot/)
    expect(check?.findings).toHaveLength(2)
  })

  it('names a file that is not read before the cause that describes its effect', () => {
    const raw = [['ignored', '/etc/sysctl.d/nonlocal', '/etc/sysctl.d/*.conf']]
    const [check] = explain(raw, { a: ['haproxy'] }, { diagnoses: [{ code: 'a', message: 'It cannot bind the VIP.' }] })
    expect(shown(check)).toEqual([
      '/etc/sysctl.d/nonlocal on controller2 is not read, because its name does not match /etc/sysctl.d/*.conf.',
      'It cannot bind the VIP.'
    ])
  })

  it('does not repeat a cause that names the file', () => {
    const raw = [['ignored', '/etc/sysctl.d/nonlocal', '/etc/sysctl.d/*.conf']]
    const message = '/etc/sysctl.d/nonlocal has to end in .conf.'
    expect(explain(raw, { a: ['haproxy'] }, { diagnoses: [{ code: 'a', message }] }).map(shown)).toEqual([[message]])
  })

  it.each([
    'README.sysctl',
    '10-a.conf~',
    '10-a.conf.bak',
    '10-a.conf.dpkg-old',
    '10-a.conf.bak-20270101',
    'notes.txt'
  ])('says nothing about %s, which is not meant to be read', (name) => {
    const [check] = explain([['ignored', `/etc/sysctl.d/${name}`, '/etc/sysctl.d/*.conf']], { a: ['haproxy'] })
    expect(check?.findings).toEqual([])
  })

  it('shows the mode of an unreadable file, and of the folders above it that are closed', () => {
    const listing = [
      'f: /etc/cloud-tls/key.pem',
      'drwxr-xr-x root root /',
      'drwxr-xr-x root root etc',
      'drwxr-x--- root root cloud-tls',
      '-rw-r----- root root key.pem'
    ]
    const raw = ['mariadb', 'rabbitmq-server'].map((unit) => [
      'unreadable',
      '/etc/cloud-tls/key.pem',
      unit,
      listing.join('\n')
    ])
    expect(explain(raw, { a: ['keystone'] }).flatMap(shown)).toEqual([
      ['/etc/cloud-tls/key.pem on controller2 cannot be read by mariadb, rabbitmq-server:', ...listing.slice(3)].join(
        '\n'
      )
    ])
  })

  it('says nothing about a newer corosync.conf, which Corosync may have reloaded by itself', () => {
    const [check] = explain([['newer', '/etc/corosync/corosync.conf', 'corosync']], { a: ['corosync'] })
    expect(check?.findings).toEqual([])
  })

  it('names a file that is newer than its process only where no cause is known', () => {
    const raw = [['newer', '/etc/memcached.conf', 'memcached']]
    expect(explain(raw, { a: ['memcached'] }).flatMap(shown)).toEqual([
      '/etc/memcached.conf on controller2 has changed since systemd last started or reloaded memcached.'
    ])
    const diagnoses = [{ code: 'a', message: 'It is frozen.' }]
    expect(explain(raw, { a: ['memcached'] }, { diagnoses }).flatMap(shown)).toEqual(['It is frozen.'])
  })
})
