import * as z from 'zod'
import { defineProbe, markLost, notUnderstood, type SectionOutput } from '../../probe.ts'
import {
  type Api,
  apiFacts,
  apiOptions,
  apiSections,
  apiTransitions,
  controllers,
  findStrayEndpoints,
  readApi
} from '../openstack/api.ts'
import { connectionFacts, connectionsSection, readConnections } from '../openstack/connections.ts'
import { manageSection, readErrors } from '../openstack/log.ts'
import type { Service } from '../openstack/names.ts'
import {
  agesSection,
  explainService,
  listNotLoaded,
  listServiceFiles,
  loginSection,
  querySection,
  readLoginError,
  readService,
  selectRows,
  serviceFacts,
  serviceSections
} from '../openstack/service.ts'
import { listUnreadFiles } from '../openstack/unread.ts'
import { parseOsloBoolean } from '../oslo/configuration.ts'
import { readServerList } from '../oslo/oslo.ts'
import { readTransport } from '../rabbitmq/transport.ts'
import { keysSection, readKeys, readRotation, rotationSection } from './keys.ts'
import { en } from './keystone.en.ts'
import { zhCN } from './keystone.zh-CN.ts'
import { keystoneLive } from './live.ts'

const service: Service = { project: 'keystone', unit: 'keystone', databaseSection: 'database' }

/** The request names an unknown domain, because Keystone would send a notification for an unknown user. */
const unknownDomain = {
  auth: { identity: { methods: ['password'], password: { user: { name: 'x', domain: { id: 'none' } } } } }
}

const api: Api = { port: 5000, path: '/v3', stranger: ['/v3/auth/tokens', `--json '${JSON.stringify(unknownDomain)}'`] }

const schemaWords = ['complete', 'half-made', 'no-tables', 'no-database-server'] as const

/** `db_sync` writes the version after the tables. */
const schemaOf = (tables: SectionOutput): (typeof schemaWords)[number] => {
  const [count] = selectRows(tables, 'tables')
  if (count === undefined || tables.output.includes('WSREP')) return 'no-database-server'
  if (count === '0') return 'no-tables'
  return selectRows(tables, 'version').length > 0 ? 'complete' : 'half-made'
}

const texts = z.array(z.string())

export const keystone = defineProbe({
  id: 'keystone',
  words: { en, 'zh-CN': zhCN },
  files: [...listServiceFiles(service), '/etc/haproxy/haproxy.cfg'],
  health: { service: service.unit, sign: ['answers', true], same: [] },
  transitions: apiTransitions,
  errorOutput: [
    { fact: 'brokerErrors', explains: ['brokerErrors'] },
    { fact: 'cacheErrors', explains: ['cacheErrors'] },
    { fact: 'balancerErrors', explains: ['balancerErrors'] },
    { fact: 'manageErrors', explains: ['schema'] },
    { fact: 'errors', explains: ['tokenKeys', 'credentialKeys'] },
    ...explainService('active', 'answers', 'strangerStatus')
  ],
  options: [
    ...apiOptions(api),
    { names: ['[database] connection'], explains: ['database'] },
    { names: ['[auth] methods'], explains: ['refusesPasswords'] },
    { names: ['[cache] enabled', '[cache] backend'], explains: ['cacheShared'] },
    {
      names: ['[cache] memcache_servers', '[cache] backend_argument'],
      explains: ['cacheControllers', 'cacheServers', 'cacheErrors']
    },
    { names: ['[oslo_messaging_notifications] driver'], explains: ['notifies'] },
    { names: ['[DEFAULT] transport_url'], explains: ['brokers', 'brokerErrors'] },
    {
      names: ['[oslo_messaging_rabbit] rabbit_quorum_queue', '[oslo_messaging_rabbit] rabbit_ha_queues'],
      explains: ['quorumQueues']
    }
  ],
  live: keystoneLive,
  sections: {
    ...serviceSections(service),
    ages: agesSection(service),
    login: loginSection(service),
    ...apiSections(api),
    connections: connectionsSection(service),
    manage: manageSection(service),
    keys: keysSection,
    rotation: rotationSection,
    tables: querySection(
      "select 'database', schema_name from information_schema.schemata where schema_name = 'keystone'",
      "select 'tables', count(*) from information_schema.tables where table_schema = 'keystone'",
      "select 'version', version_num from keystone.alembic_version",
      "select 'project', name from keystone.project where not is_domain",
      "select 'endpoint', url from keystone.endpoint e join keystone.service s on s.id = service_id where type = 'identity' and e.enabled"
    )
  },
  facts: {
    ...serviceFacts,
    ...apiFacts,
    configuration: {
      ...serviceFacts.configuration,
      /** The password of the option `connection` is removed. */
      connection: z.string().optional(),
      /** `[cache]` is enabled, with a backend for memcached. */
      cacheShared: z.boolean(),
      cacheControllers: controllers,
      /** The servers stay as written, because clients find a key by the order and the spelling of the servers. */
      cacheServers: texts,
      notifies: z.boolean(),
      brokers: controllers,
      quorumQueues: z.boolean()
    },
    ages: { notLoaded: texts },
    login: { databaseError: z.string().optional() },
    names: { ...serviceFacts.names, unreadFiles: texts },
    balancer: { ...apiFacts.balancer, backups: controllers, unchecked: controllers, down: texts },
    keys: { tokenKeys: texts, credentialKeys: texts, foreignKeys: texts, lockedKeys: texts, exposedKeys: texts },
    stranger: { ...apiFacts.stranger, refusesPasswords: z.boolean() },
    connections: connectionFacts,
    manage: { manageErrors: texts },
    rotation: { rotates: z.boolean(), rotationTime: z.string().optional(), timers: texts },
    tables: {
      hasDatabase: z.boolean(),
      schema: z.enum(schemaWords),
      projects: texts,
      endpoints: texts,
      strayEndpoints: texts
    }
  },
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const { topology } = context
    const common = readService(service, sections, topology)
    if (common === 'absent') return { kind: 'absent' }
    const served = readApi(api, sections, context)
    if (!common || !served) return notUnderstood
    const { option } = common
    const connection = option(service.databaseSection, 'connection')
    // oslo.cache uses memcache_servers only if no argument of the backend names the servers.
    const named = /^url:(.*)/.exec(option('cache', 'backend_argument') ?? '')?.[1]
    const cache = readServerList(named ?? option('cache', 'memcache_servers'), topology)
    const transport = readTransport(sections.configuration.output, topology)
    const endpoints = [...new Set(selectRows(sections.tables, 'endpoint'))]
    const connections = readConnections(sections.connections)
    return {
      kind: 'known',
      ...markLost(!connections && ['connections']),
      changedSecondsAgo: Math.min(common.changedSecondsAgo, served.changedSecondsAgo),
      facts: {
        ...common.facts,
        ...served.facts,
        ...served.serverFaults,
        connection,
        notLoaded: listNotLoaded(sections.ages, common.facts.active),
        databaseError: readLoginError(sections.login, connection),
        unreadFiles: listUnreadFiles(sections.names),
        ...(connections ?? { brokerErrors: [], cacheErrors: [] }),
        // This answer has the status 401, too, but comes before any query of the database.
        refusesPasswords: sections.stranger.output.includes('unsupported method'),
        manageErrors: readErrors(sections.manage),
        hasDatabase: selectRows(sections.tables, 'database').length > 0,
        // Unlike other services, Keystone has its cache enabled by default.
        cacheShared:
          parseOsloBoolean(option('cache', 'enabled') ?? 'true') === true &&
          /memcache|pylibmc/.test(option('cache', 'backend') ?? ''),
        cacheControllers: [...cache.controllers],
        cacheServers: [...cache.servers],
        notifies: /^messaging(?:v2)?$/.test(option('oslo_messaging_notifications', 'driver') ?? ''),
        brokers: [...transport.controllers],
        quorumQueues: transport.quorum && !transport.mirrors,
        ...readKeys(sections.keys),
        ...readRotation(sections.rotation),
        schema: schemaOf(sections.tables),
        projects: selectRows(sections.tables, 'project'),
        endpoints,
        strayEndpoints: findStrayEndpoints(api, endpoints, topology, sections.sockets)
      }
    }
  }
})
