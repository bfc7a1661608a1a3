// This module lists the services behind the probes: their units, their files, and the systems that they need.

import { isGeneralId } from '../general/general.ts'
import { type BuiltInId, type ProbeId, probeIds } from '../registry.ts'
import { getSentText, quote, script } from '../shell.ts'
import { listPatterns } from './setup.ts'

export interface Service {
  /** The name has no `.service`. */
  readonly unit: string
  /** The unit reads the files of these shell patterns. Its drop-ins and its file in /etc/default need no entry. */
  readonly reads: readonly string[]
  /** These shell patterns match the service's keys and data folders. The pattern of a folder ends in `/`. */
  readonly data?: readonly string[]
  /** This user reads the files. The default is root. */
  readonly user?: string
  /** The service has its own command to reload its files, which systemd does not see. */
  readonly hasOwnReload?: true
}

interface System {
  readonly services?: readonly Service[]
  readonly needs?: readonly BuiltInId[]
  /** The manager is the system that may start and stop this system. */
  readonly manager?: BuiltInId
}

const openStack = (project: string, unit: string): Service => ({
  unit,
  user: project,
  data: [`/etc/${project}/*-keys/[0-9]*`, `/var/log/${project}/`],
  reads: [`/etc/${project}/${project}.conf`, `/etc/${project}/${project}.conf.d/*.conf`]
})

const systems: Partial<Record<BuiltInId, System>> = {
  api: { services: [{ unit: 'lab-api', reads: ['/usr/local/bin/lab-api'] }] },
  chrony: {
    services: [
      {
        unit: 'chrony',
        reads: ['/etc/chrony/chrony.conf', '/etc/chrony/conf.d/*.conf', '/etc/chrony/sources.d/*.sources']
      }
    ]
  },
  cinder: { services: [openStack('cinder', 'cinder-volume')], needs: ['keystone'] },
  clustercheck: {
    services: [
      { unit: 'clustercheck', reads: [] },
      { unit: 'xinetd', reads: ['/etc/xinetd.d/*'] }
    ],
    needs: ['galera']
  },
  corosync: {
    services: [
      { unit: 'corosync', reads: ['/etc/corosync/corosync.conf', '/etc/corosync/authkey'], hasOwnReload: true }
    ]
  },
  galera: {
    services: [
      {
        unit: 'mariadb',
        user: 'mysql',
        data: ['/var/lib/mysql/', '/var/lib/mysql/*/'],
        reads: ['/etc/mysql/conf.d/*.cnf', '/etc/mysql/mariadb.conf.d/*.cnf']
      }
    ]
  },
  haproxy: {
    services: [{ unit: 'haproxy', reads: ['/etc/haproxy/haproxy.cfg'] }],
    needs: ['clustercheck', 'api'],
    manager: 'pacemaker'
  },
  keepalived: { services: [{ unit: 'keepalived', reads: ['/etc/keepalived/keepalived.conf'] }] },
  keystone: { services: [openStack('keystone', 'keystone')], needs: ['rabbitmq', 'memcached', 'haproxy'] },
  memcached: { services: [{ unit: 'memcached', reads: ['/etc/memcached.conf'] }] },
  oslo: { needs: ['memcached'] },
  pacemaker: { services: [{ unit: 'pacemaker', reads: [] }], needs: ['corosync'] },
  pager: { needs: ['prometheus'] },
  placement: { services: [openStack('placement', 'placement-api')], needs: ['keystone'] },
  prometheus: {
    services: [
      {
        unit: 'prometheus',
        user: 'prometheus',
        reads: ['/etc/prometheus/prometheus.yml', '/etc/prometheus/rules/*.yml']
      },
      { unit: 'prometheus-alertmanager', user: 'prometheus', reads: ['/etc/prometheus/alertmanager.yml'] },
      { unit: 'prometheus-mysqld-exporter', reads: [] },
      { unit: 'prometheus-node-exporter', reads: [] }
    ]
  },
  rabbitmq: {
    services: [
      {
        unit: 'rabbitmq-server',
        user: 'rabbitmq',
        data: ['/var/lib/rabbitmq/mnesia/', '/var/lib/rabbitmq/mnesia/*/', '/var/log/rabbitmq/'],
        reads: [
          '/etc/rabbitmq/rabbitmq*.conf',
          '/etc/rabbitmq/advanced.config',
          '/etc/rabbitmq/conf.d/*.conf',
          '/var/lib/rabbitmq/.erlang.cookie'
        ]
      }
    ]
  },
  vip: { needs: ['haproxy', 'keepalived', 'pacemaker'] }
}

/** Other distributions, or guides for them, have a unit's files at these paths. Debian's packages read none. */
const otherPaths: Readonly<Record<string, readonly string[]>> = {
  chrony: ['/etc/chrony.conf', '/etc/chrony.d/*', '/etc/ntp.conf', '/etc/sysconfig/chronyd'],
  corosync: ['/etc/corosync.conf', '/etc/cluster/cluster.conf'],
  haproxy: ['/etc/haproxy.cfg', '/etc/haproxy/conf.d/*', '/usr/local/etc/haproxy/haproxy.cfg'],
  keepalived: ['/etc/keepalived.conf'],
  mariadb: ['/etc/my.cnf.d/*', '/etc/mysql/mysql.conf.d/*'],
  memcached: ['/etc/sysconfig/memcached', '/etc/conf.d/memcached', '/etc/memcached/*'],
  prometheus: ['/etc/prometheus.yml'],
  'prometheus-alertmanager': ['/etc/alertmanager/*.yml'],
  'rabbitmq-server': ['/etc/rabbitmq.conf', '/usr/local/etc/rabbitmq/*']
}

/** Lists the systems that some probes are about. A general probe may be about any system. */
export const listSystems = (probes: readonly ProbeId[]): readonly BuiltInId[] =>
  // The order goes into the digests of recordings, and the test runner lists exports in another order. So it is sorted.
  probeIds.filter((id) => probes.some(isGeneralId) || probes.includes(id)).sort()

/** Lists these systems and all that they need. `unused` has the systems that nothing needs in the present lab. */
export const addNeededSystems = (
  ids: readonly BuiltInId[],
  unused: readonly BuiltInId[] = []
): readonly BuiltInId[] => {
  const needsOf = (id: BuiltInId): readonly BuiltInId[] =>
    (systems[id]?.needs ?? []).filter((one) => !unused.includes(one))
  return [...new Set(ids.flatMap((id) => [id, ...addNeededSystems(needsOf(id), unused)]))]
}

export const listManagers = (probes: readonly ProbeId[]): readonly BuiltInId[] =>
  listSystems(probes).flatMap((id) => systems[id]?.manager ?? [])

export const listServices = (ids: readonly BuiltInId[]): readonly Service[] =>
  ids.flatMap((id) => systems[id]?.services ?? [])

/** Lists the shell patterns of the files that some systems read. */
export const listReadPatterns = (ids: readonly BuiltInId[]): readonly string[] => [
  ...new Set([...listPatterns(ids), ...listServices(ids).flatMap(({ reads }) => reads)])
]

/**
 * Builds shell text that prints what is wrong with the services of some systems, and the journal of every failed unit.
 * The text asks nothing that hangs, so its time limit can be long enough for a busy machine.
 */
export const buildServicesScript = (ids: readonly BuiltInId[]): string => {
  const services = listServices(ids).map(({ unit, user = 'root', reads }) => [unit, user, ...reads].join(' '))
  const read = script('setup/read-services.pl', ...[listReadPatterns(ids).join(' '), ...services].map(quote))
  return `timeout 12 ${getSentText(read)} 2>/dev/null </dev/null\n`
}

/** Builds shell text that prints the data that services cannot use, and files that are too new or misplaced. */
export const buildServiceDetailsScript = (ids: readonly BuiltInId[]): string => {
  const services = listServices(ids)
  const data = services.flatMap(({ unit, user, data }) => (data === undefined ? [] : [unit, user, ...data].join(' ')))
  const files = services.map(({ unit, reads }) => [unit, ...reads].join(' '))
  const others = services.flatMap(({ unit, reads }) =>
    otherPaths[unit] ? [unit, ...reads, ':', ...otherPaths[unit]].join(' ') : []
  )
  return [
    script('setup/read-access.pl', ...data.map(quote)),
    script('setup/read-failed.pl', ...files.map(quote)),
    script('setup/read-misplaced.pl', ...others.map(quote))
  ]
    .map((read) => `timeout 4 ${getSentText(read)} 2>/dev/null </dev/null\n`)
    .join('')
}

export const reloadsItself = (unit: string): boolean =>
  listServices(probeIds).some((service) => service.unit === unit && service.hasOwnReload === true)
