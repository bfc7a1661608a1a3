// This module tells which systems a text is about: a script, a path, a unit, a package, or a firewall rule.

import { isGeneralId } from '../general/general.ts'
import type { BuiltInId, ProbeId } from '../registry.ts'

/** These patterns match the programs, ports and variables of each system. */
const names: readonly (readonly [BuiltInId, RegExp])[] = [
  ['api', /lab-api|\b8774\b/],
  ['chrony', /chrony|\bntp|timesyncd|timePort|port 1?123\b/],
  ['cinder', /cinder/],
  ['clustercheck', /clustercheck|mysqlchk|xinetd|\b9200\b/],
  ['corosync', /corosync|\b540[3-9]\b/],
  ['galera', /mariadb|mysql|galera|garb|wsrep|DbPort|\b(?:3306|4444|456[78])\b/],
  ['haproxy', /haproxy|nonlocal_bind/],
  ['host', /nftables|iptables|ufw|firewalld|apparmor|networkd|resolved\./],
  ['keepalived', /keepalived|vrrp/],
  ['keystone', /keystone|\/v3\b|[hH]ttpsPort|(?::|port )5000\b/],
  ['memcached', /memcache|\b11211\b/],
  ['oslo', /oslo[._]cache/],
  ['pacemaker', /pacemaker|\bcrm|cibadmin|\bpcs\b|stonith|(?:fence|resource)-agents/],
  ['pager', /pagerPort/],
  ['placement', /placement|\b8778\b/],
  ['prometheus', /prometheus|alertmanager|promtool|amtool|\b909[034]\b/],
  ['rabbitmq', /rabbit|amqp|pika|erlang|beam\.smp|epmd|\b(?:4369|[12]?567[12])\b/],
  ['vip', /\bvip\b/]
]

/** Most of the hundreds of units and packages belong to no system, which one search shows. */
const anyName = new RegExp(names.map(([, { source }]) => source).join('|'))

export const findSystems = (text: string): readonly BuiltInId[] =>
  anyName.test(text) ? names.flatMap(([id, pattern]) => (pattern.test(text) ? id : [])) : []

export const dropCommentLines = (script: string): string => script.replace(/^\s*#.*/gm, '')

/** A general probe is about the systems that it names. */
export const listProbeSystems = (id: ProbeId): readonly BuiltInId[] =>
  isGeneralId(id) ? findSystems(dropCommentLines(id)) : [id]
