import { shuffleItems } from '../../../src/base/draw.ts'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { pickItem } from './draw.ts'

export interface HarmlessEdit {
  readonly node: NodeName
  readonly file: string
  /** The line is appended if the file exists. */
  readonly line: string
}

const comment = '# looked at this today'

const edits: readonly (readonly [file: string, line: string])[] = [
  ['/etc/hosts', '192.0.2.40 printer'],
  ['/etc/chrony/chrony.conf', 'logchange 0.5'],
  ['/etc/chrony/chrony.conf', comment],
  ['/etc/memcached.conf', '-R 25'],
  ['/etc/memcached.conf', comment],
  ['/etc/nova/nova.conf', comment],
  ['/etc/mysql/mariadb.conf.d/50-server.cnf', 'long_query_time = 7'],
  ['/etc/mysql/mariadb.conf.d/99-openstack.cnf', comment],
  ['/etc/rabbitmq/rabbitmq.conf', 'collect_statistics_interval = 7000'],
  ['/etc/corosync/corosync.conf', comment],
  ['/etc/haproxy/haproxy.cfg', comment],
  ['/etc/default/haproxy', 'NOTE=mine']
]

/** Draws up to three harmless edits, as every learner's controllers have them, each on one controller. */
export const drawHarmless = (files: readonly string[], seed: string): readonly HarmlessEdit[] =>
  shuffleItems(
    edits.filter(([file]) => files.includes(file)),
    seed,
    String
  )
    .slice(0, 3)
    .map(([file, line]) => ({ file, line, node: pickItem(nodeNames, `${seed} ${file}`) ?? nodeNames[0] }))

export const harmlessLines: readonly string[] = edits.map(([, line]) => line)
