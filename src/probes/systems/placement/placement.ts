import * as z from 'zod'
import { defineProbe, notUnderstood } from '../../probe.ts'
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
import type { Service } from '../openstack/names.ts'
import {
  agesSection,
  classifyUrl,
  explainService,
  listNotLoaded,
  listServiceFiles,
  places,
  querySection,
  readService,
  selectRows,
  serviceFacts,
  serviceSections
} from '../openstack/service.ts'
import { readServerList } from '../oslo/oslo.ts'
import { placementLive } from './live.ts'
import { en } from './placement.en.ts'
import { zhCN } from './placement.zh-CN.ts'

const service: Service = { project: 'placement', unit: 'placement-api', databaseSection: 'placement_database' }

// The token differs each time, because a refusal is cached, too.
const api: Api = { port: 8778, path: '/', stranger: ['/resource_providers', '-H "X-Auth-Token: $(date +%s%N)"'] }

const groups = 'select group_id from keystone.user_group_membership m where m.user_id = u.user_id'

/** Keystone refuses a false token before it looks at the asker's role. A real token needs one of these roles. */
const lacksRole = (rows: readonly string[], user: string | undefined, project: string | undefined): boolean =>
  // No role is missed if the output lists no roles at all, or if a login by id names no user.
  rows.length > 0 &&
  user !== undefined &&
  project !== undefined &&
  !['service', 'admin'].some((role) =>
    rows.some((row) => row.toLowerCase() === `${user}\t${project}\t${role}`.toLowerCase())
  )

export const placement = defineProbe({
  id: 'placement',
  words: { en, 'zh-CN': zhCN },
  files: [...listServiceFiles(service), '/etc/haproxy/haproxy.cfg'],
  health: { service: service.unit, sign: ['answers', true], same: [] },
  transitions: apiTransitions,
  errorOutput: [
    { fact: 'balancerErrors', explains: ['balancerErrors'] },
    ...explainService('active', 'answers', 'strangerStatus')
  ],
  options: [
    ...apiOptions(api),
    { names: ['[placement_database] connection'], explains: ['database'] },
    { names: ['[keystone_authtoken] auth_url'], explains: ['keystone'] },
    { names: ['[keystone_authtoken] memcached_servers'], explains: ['cacheControllers'] },
    {
      names: [
        'auth_url',
        'auth_type',
        'region_name',
        'username',
        'password',
        'user_domain_name',
        'project_name',
        'project_domain_name'
      ].map((name) => `[keystone_authtoken] ${name}`),
      explains: ['strangerStatus', 'lacksRole']
    }
  ],
  live: placementLive,
  sections: {
    ...serviceSections(service),
    ages: agesSection(service),
    ...apiSections(api),
    catalogue: querySection(
      "select 'endpoint', url from keystone.endpoint e join keystone.service s on s.id = service_id where type = 'placement' and e.enabled",
      `select 'role', u.name, p.name, r.name from keystone.local_user u join keystone.assignment a on a.actor_id = u.user_id or a.actor_id in (${groups}) join keystone.project p on p.id = a.target_id join keystone.role r on r.id = a.role_id`
    )
  },
  facts: {
    ...serviceFacts,
    ...apiFacts,
    ages: { notLoaded: z.array(z.string()) },
    configuration: { ...serviceFacts.configuration, keystone: z.enum(places), cacheControllers: controllers },
    catalogue: { endpoints: z.array(z.string()), strayEndpoints: z.array(z.string()), lacksRole: z.boolean() }
  },
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const { topology } = context
    const common = readService(service, sections, topology)
    if (common === 'absent') return { kind: 'absent' }
    const served = readApi(api, sections, context)
    if (!common || !served) return notUnderstood
    const option = (name: string): string | undefined => common.option('keystone_authtoken', name)
    const endpoints = [...new Set(selectRows(sections.catalogue, 'endpoint'))]
    // A process logs in to Keystone at its first token, however long after its start. That login may be slow, or
    // collide in the database with the simultaneous logins of the other two controllers. Both cases are tried again.
    const isFirstLogin = sections.stranger.output.includes('timed out') || /\(HTTP 50[02]\)/.test(sections.log.output)
    return {
      kind: 'known',
      changedSecondsAgo: isFirstLogin ? 0 : Math.min(common.changedSecondsAgo, served.changedSecondsAgo),
      facts: {
        ...common.facts,
        ...served.facts,
        notLoaded: listNotLoaded(sections.ages, common.facts.active),
        keystone: classifyUrl(option('auth_url'), topology, 5000),
        cacheControllers: [
          ...readServerList(option('memcached_servers') ?? option('memcache_servers'), topology).controllers
        ],
        lacksRole: lacksRole(selectRows(sections.catalogue, 'role'), option('username'), option('project_name')),
        endpoints,
        strayEndpoints: findStrayEndpoints(api, endpoints, topology, sections.sockets)
      }
    }
  }
})
