import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { LabRecording } from '../../../src/authoring/proofs/recording/format.ts'
import {
  readLabRecording,
  replayRecording,
  restoreSetting
} from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import type { CheckReport, Remark } from '../../../src/checks/judge/outcome.ts'
import { formatScreen } from '../../../src/cli/check/check-screen.ts'
import { getLabRecordingsFolder, isOfRightSetup, listRecordingNames } from '../../../src/course/recordings.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { RawSetup } from '../../../src/probes/setup/setup.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { isCompared } from '../../../src/testbed/explaining/right-setups.ts'
import { reviewLab } from '../../../src/testbed/explaining/second-look.ts'
import { copyOf, original } from '../../authoring/proofs/copy.ts'

type Edit = readonly [nodes: readonly NodeName[], place: string, change: (text: string) => string, mode?: string]

const recordingOf = async (id: string, name = 'solved'): Promise<LabRecording> =>
  (await readLabRecording(original, requireCourseLab(original, id), 13, name)) as LabRecording

const withEdit = (raw: RawSetup, [, place, change, mode]: Edit): RawSetup => {
  if (!place.startsWith('/')) return raw.map((line) => (line[0] === place ? [place, change(line[1] ?? '')] : line))
  const [, , about = '644 root:root', text = ''] = raw.find((line) => line[1] === place) ?? []
  return [...raw.filter((line) => line[1] !== place), ['file', place, mode ?? about, change(text)]]
}

/** The remarks on a recorded setup of real controllers, after some edits. */
const review = async (
  id: string,
  recording: LabRecording,
  edits: readonly Edit[] = [],
  { course = original, originals = [] as RawSetup } = {}
): Promise<readonly Remark[]> => {
  const edited = (node: NodeName) =>
    edits.filter(([nodes]) => nodes.includes(node)).reduce(withEdit, recording.description?.nodes[node] ?? [])
  const raw = {
    controller1: edited('controller1'),
    controller2: edited('controller2'),
    controller3: edited('controller3')
  }
  const { values } = restoreSetting(course, recording, 'en')
  return reviewLab(requireCourseLab(course, id), {
    course,
    values,
    release: 13,
    raw,
    readOriginals: async () => originals
  })
}

const afterEdits = async (id: string, ...edits: Edit[]) => review(id, await recordingOf(id), edits)

const galeraFile = '/etc/mysql/mariadb.conf.d/99-openstack.cnf'
const addFilter = (text: string) => text.replace('[mysqld]\n', '[mysqld]\nbinlog_do_db = openstack\n')
const cib = '/var/lib/pacemaker/cib/cib.xml'
const addTo = (line: string) => (list: string) => JSON.stringify([...JSON.parse(list), line])

describe('the second look at a passed lab', () => {
  it('shows the file, the number and the line of a setting that only one controller has', async () =>
    expect(await afterEdits('galera', [['controller1'], galeraFile, addFilter])).toMatchObject([
      { kind: 'differs', nodes: ['controller1'], place: galeraFile, number: 2, line: 'binlog_do_db = openstack' }
    ]))

  it.each<[string, string, Edit, Partial<Remark>]>([
    ['a line on all three', 'galera', [nodeNames, galeraFile, addFilter], { kind: 'added', nodes: nodeNames }],
    [
      'a line that one controller lacks',
      'galera',
      [['controller2'], galeraFile, (text) => text.replace(/^max_connections.*\n/m, '')],
      { kind: 'lacks', nodes: ['controller2'] }
    ],
    [
      'an override of a unit',
      'galera',
      [nodeNames, '/etc/systemd/system/mariadb.service.d/own.conf', () => '[Service]\nLimitNOFILE=64\n'],
      { kind: 'added', line: 'LimitNOFILE=64' }
    ],
    ['the mode of a file', 'galera', [nodeNames, galeraFile, String, '664 mysql:mysql'], { kind: 'changed' }],
    [
      'a grant',
      'galera',
      [nodeNames, 'grants', (text) => `${text}GRANT SUPER ON *.* TO \`openstack\`@\`%\`\n`],
      { place: 'grants', nodes: nodeNames }
    ],
    [
      'a policy',
      'rabbitmq',
      [nodeNames, 'broker', addTo('policy tidy in /: ".*", queues, priority 0, {"message-ttl":3600}')],
      { place: 'broker' }
    ],
    ['a limit', 'rabbitmq', [nodeNames, 'limits', addTo('virtual host /: max-connections 10')], { place: 'limits' }],
    [
      "an operation of Pacemaker's",
      'pacemaker',
      [nodeNames, cib, (text) => text.replace(/<op name="stop"/, '<op name="stop" on-fail="ignore"')],
      { kind: 'changed', place: cib }
    ],
    [
      'a rule that drops packets',
      'memcached',
      [['controller3'], 'firewall', () => 'table inet own {\n  chain input {\n    tcp dport 4444 drop\n  }\n}\n'],
      { kind: 'differs', place: 'firewall' }
    ]
  ])('finds %s', async (_, id, edit, remark) => expect(await afterEdits(id, edit)).toMatchObject([remark]))

  describe('in a file that several labs have', () => {
    const argument = 'backend_argument = url:controller1:11211'
    const addArgument: Edit = [nodeNames, '/etc/nova/nova.conf', (text) => `${text}\n[cache]\n${argument}\n`]
    const changeRule: Edit = [nodeNames, cib, (text) => text.replace('operation="defined"', 'operation="not_defined"')]

    it.each([
      ['memcached', 'rabbitmq', addArgument],
      ['pacemaker', 'haproxy', changeRule]
    ])('lists a line of %s under that lab, and not under %s', async (owner, other, edit) => {
      expect(await afterEdits(owner, edit)).toHaveLength(1)
      expect(await afterEdits(other, edit)).toEqual([])
    })
  })

  describe('with units that no lab has', () => {
    const flush =
      '/etc/systemd/system/tidy.service\tExecStart=/usr/local/bin/tidy\techo flush_all | nc controller1 11211'
    const override = '/etc/systemd/system/lab-volume.service.d/own.conf\tEnvironmentFile=/run/own\t'
    const ofLesson = '/etc/systemd/system/db-backup.service\tExecStart=/usr/local/bin/db-backup\tmariadb-backup'
    const withUnits = async (id: string, units = [flush, override, ofLesson]) => {
      const recording = await recordingOf(id)
      const { description } = recording as Required<LabRecording>
      const controller2 = [...description!.nodes.controller2, ['own-units', units.join('\n')]]
      return review(id, {
        ...recording,
        description: { ...description!, nodes: { ...description!.nodes, controller2 } }
      })
    }

    it('shows a job under the lab whose port its script uses', async () =>
      expect(await withUnits('memcached')).toMatchObject([
        { nodes: ['controller2'], place: '/etc/systemd/system/tidy.service', line: 'ExecStart=/usr/local/bin/tidy' }
      ]))

    it('shows an override under the lab whose lesson writes the unit', async () =>
      expect(await withUnits('pacemaker')).toMatchObject([{ line: 'EnvironmentFile=/run/own' }]))

    it("hides the learner's own password in a command", async () => {
      const dump = '/etc/systemd/system/dump.service\tExecStart=/usr/bin/mariadb-dump -u root -pHunter22 openstack\t'
      const [remark] = await withUnits('galera', [dump])
      expect(remark?.line).toContain('mariadb-dump')
      expect(remark?.line).not.toContain('Hunter22')
    })

    it("leaves out the unit of another lab's lesson", async () => expect(await withUnits('galera')).toEqual([]))
  })

  it('puts what differs first, then changed values, and shows no right value', async () => {
    const remarks = await afterEdits(
      'galera',
      [nodeNames, galeraFile, (text) => addFilter(text).replace('gcache.size=64M', 'gcache.size=1M')],
      [['controller3'], galeraFile, (text) => `${text}wait_timeout = 5\n`]
    )
    expect(remarks.map(({ kind }) => kind)).toEqual(['differs', 'changed', 'added'])
    expect(JSON.stringify(remarks)).not.toContain('64M')
  })

  it('keeps the id of a remark while other lines change, but not when its own line does', async () => {
    const idAfter = async (text: string) =>
      (await afterEdits('galera', [nodeNames, galeraFile, (file) => `${file}${text}`])).at(-1)?.id
    expect(await idAfter('# A note.\nwait_timeout = 5\n')).toBe(await idAfter('wait_timeout = 5\n'))
    expect(await idAfter('wait_timeout = 6\n')).not.toBe(await idAfter('wait_timeout = 5\n'))
  })

  it('leaves out comments, line ends of Windows, and what a newer package has brought', async () => {
    const path = '/etc/mysql/mariadb.conf.d/50-server.cnf'
    const edits: Edit[] = [
      [['controller1'], galeraFile, (text) => `# Mine.\n${text}`.replaceAll('\n', '\r\n')],
      [nodeNames, path, (text) => `${text}\nnew_default = 1\n`]
    ]
    const recording = await recordingOf('galera')
    expect(await review('galera', recording, edits)).toMatchObject([{ line: 'new_default = 1' }])
    expect(await review('galera', recording, edits, { originals: [['file', path, '', 'new_default = 1\n']] })).toEqual(
      []
    )
  })
})

const labs = original.labs.filter((lab) => lab.checks.length > 0 && isCompared(original, lab))

describe('the second look is quiet', () => {
  it.each(labs.map(({ id }) => id))('after the solution, the routes and the lesson of %s', async (id) => {
    const names = await listRecordingNames(getLabRecordingsFolder(original, 13, id))
    for (const name of names.filter((one) => isOfRightSetup(one) || one === 'lesson')) {
      const recording = await recordingOf(id, name)
      if (recording.description !== undefined) expect(await review(id, recording), name).toEqual([])
    }
  })

  it.each([
    ['memcached', 'keystone'],
    ['galera', 'maintenance'],
    ['rabbitmq', 'maintenance'],
    ['pacemaker', 'haproxy'],
    ['haproxy', 'keystone'],
    ['keystone', 'maintenance']
  ])('about %s after the solution of %s', async (id, later) =>
    expect(await review(id, await recordingOf(later))).toEqual([])
  )

  it('about recovery with the accounts that monitoring has made beside it', async () => {
    const beside = (await recordingOf('monitoring')).description?.nodes.controller1 ?? []
    const accountsIn = (place: string): Edit => {
      const lines = beside.find(([word]) => word === place)?.[1]?.match(/^.*\b(?:prometheus|monitor)\b.*$/gm)
      expect(lines, place).toBeTruthy()
      return [nodeNames, place, (text) => `${text}${lines?.join('\n')}\n`]
    }
    expect(await afterEdits('recovery', accountsIn('grants'), accountsIn('identity'))).toEqual([])
  })

  it('and fits one screen with five remarks on a route that it does not know', async () => {
    const { course, lab, recordings } = copyOf('galera')
    const recording = await recordingOf('galera', 'route.mariabackup')
    rmSync(join(recordings, 'route.mariabackup.json.br'))
    const remarks = await review('galera', recording, [], { course })
    const { result, values } = await replayRecording(course, lab, recording, 'en')
    const report: CheckReport = { ...result, durationMs: 0, labs: [{ ...result, remarks }] }
    const terminal = { messages: en, locale: 'en', columns: 80, rows: 24, paint: createPaint(false, true) } as const
    const screen = formatScreen(terminal, report, [lab], values)
    expect(screen.match(/^[0-9a-f]{5} {2}/gm)).toHaveLength(5)
    expect(screen).toContain(`these ${remarks.length} settings`)
    expect(screen.split('\n').length).toBeLessThanOrEqual(21)
  })
})
