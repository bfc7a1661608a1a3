import { readFileSync } from 'node:fs'
import type { NodeName } from '../../../src/base/topology.ts'
import { buildSampleScript, readSample, type Sample } from '../../../src/probes/live/sample.ts'
import { type QueryId, queries } from '../../../src/probes/live/systems.ts'
import { nonce, sectionOf, topology } from '../recorded.ts'
import { recordingOf, solvedCluster } from '../systems/pacemaker/recorded.ts'

/** The output of one section, and its exit code. */
export interface Printed {
  readonly text: string
  readonly exitCode?: number
}

const fixture = (path: string): string => readFileSync(`test/fixtures/${path}`, 'utf8')

const running = [
  'chronyd',
  'memcached',
  'mariadbd',
  'beam.smp',
  'corosync',
  'pacemakerd',
  'pacemaker-based',
  'haproxy'
] as const
export type ProcessName = (typeof running)[number]

/** A line of `/proc/<pid>/stat`, as kernels have it. */
const statOf = (id: number, name: string, state: string, started: number): string =>
  `${id} (${name}) ${state} 6801 1818 1818 0 -1 4194560 46418 0 7 0 50 59 0 0 20 0 9 0 ${started} 588947456 25716`

/** How a machine may differ from one on which everything runs. */
export interface MachineDifference {
  /** Processes that are not there. */
  readonly without?: readonly ProcessName[]
  readonly halted?: readonly ProcessName[]
  /** Names of units that are not installed. */
  readonly uninstalled?: readonly string[]
  readonly bootedAt?: number
  readonly startedAt?: number
  readonly vip?: boolean
  /** Cards without a carrier. */
  readonly cut?: readonly string[]
  /** Cards without an address. */
  readonly bare?: readonly string[]
}

const units = ['chrony', 'memcached', 'mariadb', 'rabbitmq-server', 'corosync', 'pacemaker', 'haproxy']

/** The output of the part about the machine. */
const machineText = (node: NodeName, difference: MachineDifference = {}): string => {
  const { without = [], halted = [], uninstalled = [], cut = [], bare = [] } = difference
  const { bootedAt = 3_700_000, startedAt = 3_720_000, vip = node === 'controller1' } = difference
  const { management, cluster } = topology.nodes[node]
  const forever = 'valid_lft forever preferred_lft forever'
  const addresses = [
    ['eth0', management, ''],
    ...(vip ? [['eth0', topology.vip, 'secondary ']] : []),
    ['eth1', cluster, '']
  ].filter(([nic = '']) => !bare.includes(nic))
  return [
    `init ${statOf(1, 'systemd', 'S', bootedAt)}`,
    ...units.filter((unit) => !uninstalled.includes(unit)).map((unit) => `unit ${unit}`),
    ...['eth0', 'eth1', 'lo'].map((nic) => `card ${nic} ${cut.includes(nic) ? 0 : 1}`),
    `routed ${addresses.map(([, address]) => address).join(' ')}`,
    `1: lo    inet 127.0.0.1/8 scope host lo\\       ${forever}`,
    ...addresses.map(
      ([nic, address, what]) =>
        `5063: ${nic}    inet ${address}/24 brd 10.99.0.255 scope global ${what}${nic}\\       ${forever}`
    ),
    ...running
      .filter((name) => !without.includes(name))
      .map((name, index) => `process ${statOf(500 + index, name, halted.includes(name) ? 'T' : 'S', startedAt)}`),
    ''
  ].join('\n')
}

/** The variables that `readGaleraStatus` needs besides a recorded status. */
const variables = 'version\t10.11.19-MariaDB-0+deb12u1\nwsrep_on\tON\nwsrep_sst_method\trsync\n'

/** A recorded status of Galera as the query gets it. */
export const galeraText = (recording: string): string => {
  const wanted = /^wsrep_(?:ready|cluster_status|cluster_size|cluster_state_uuid|local_state_comment)\t.*\n/gm
  return `${(fixture(`galera/${recording}.status.tsv`).match(wanted) ?? []).join('')}${variables}`
}

/** The output of the cluster's tools in a situation. */
export const clusterText = (
  folder: 'corosync' | 'pacemaker',
  situation: string,
  node: NodeName,
  what: string
): Printed => {
  const found = recordingOf(folder, situation, node, what)
  if (found === undefined) throw new Error(`there is no recording of ${what} in ${situation}`)
  return found
}

/** The part of the broker's recorded answer that a sample asks for. */
export const brokerText = (recording: string, node: NodeName): string =>
  sectionOf(fixture(`rabbitmq/${recording}.${node}.txt`), 'rabbitmq.broker')

/** The output of HAProxy's socket. */
export const balancerText = (recording: string): string => `${fixture(`haproxy/${recording}.txt`).trimEnd()}\n\n`

const tracking = (address: string): string =>
  `${address},10.99.0.1,4,1795375558.400218843,0.000018906,-0.000009250,0.000016097,-0.047,-0.022,0.858,0.000237244,0.001031314,4.0,Normal\n`

/** `chronyc -N -c tracking` that follows the lab host, or itself. */
export const timeText = { labHost: tracking('0A630001'), ownClock: tracking('7F7F0101') } as const

/** Everything that a controller prints where all labs are solved. */
const solvedParts = (node: NodeName): Partial<Record<QueryId, Printed>> => ({
  'galera.status': { text: galeraText('healthy.controller1') },
  'corosync.quorum': { text: sectionOf(solvedCluster(node), 'corosync.quorum') },
  'corosync.links': { text: sectionOf(solvedCluster(node), 'corosync.links') },
  'pacemaker.cluster': { text: sectionOf(solvedCluster(node), 'pacemaker.cluster') },
  'rabbitmq.broker': { text: brokerText('solved', node) },
  'haproxy.servers': { text: balancerText('state.healthy') },
  'chrony.tracking': { text: timeText.labHost }
})

/** The queries of which there are recorded answers. */
export const recordedQueries = queries.filter(({ id }) => solvedParts('controller1')[id] !== undefined)

const part = (name: string, { text, exitCode = 0 }: Printed): string =>
  `\n${nonce} begin ${name}\n${text}\n${nonce} end ${exitCode}\n`

/** A whole output. */
export const outputOf = (
  node: NodeName,
  parts: Partial<Record<QueryId, Printed>> = {},
  machine: MachineDifference = {}
): string => {
  const all = { ...solvedParts(node), ...parts }
  return [
    part('machine', { text: machineText(node, machine) }),
    ...Object.entries(all).map(([id, printed]) => part(id, printed))
  ].join('')
}

export const scriptFor = (node: NodeName, asked = recordedQueries) =>
  buildSampleScript(asked, undefined, { node, topology }, nonce)

/** The sample that is parsed from an output. */
export const readFrom = (node: NodeName, output: string): Sample | undefined => readSample(scriptFor(node), output)

/** The sample of a controller where all labs are solved, with differences. */
export const sampleFor = (
  node: NodeName,
  parts: Partial<Record<QueryId, Printed>> = {},
  machine: MachineDifference = {}
): Sample => {
  const sample = readFrom(node, outputOf(node, parts, machine))
  if (sample === undefined) throw new Error('the output is not understood')
  return sample
}

/** The finding when one query is answered like this. */
export const found = (id: QueryId, printed: Printed, node: NodeName = 'controller1') =>
  findingOf(sampleFor(node, { [id]: printed }), id)

/** A controller's answer to a query. */
export const findingOf = ({ answers }: Sample, wanted: QueryId) => {
  const query = queries.find(({ id }) => id === wanted)
  return query && answers[query.system][query.name]
}
