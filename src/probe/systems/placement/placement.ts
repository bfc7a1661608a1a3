import * as z from 'zod'
import { defineProbe, notUnderstood } from '../../probe.ts'
import { type Api, apiFacts, apiSections, controllers, readApi } from '../openstack/api.ts'
import {
  classifyUrl,
  places,
  querySection,
  readService,
  type Service,
  selectRows,
  serviceFacts,
  serviceFiles,
  serviceSections
} from '../openstack/service.ts'
import { readServerList } from '../oslo/oslo.ts'
import { placementLive } from './live.ts'
import { en } from './placement.en.ts'
import { zhCN } from './placement.zh-CN.ts'

const service: Service = { project: 'placement', unit: 'placement-api', databaseSection: 'placement_database' }

// Another token each time: a refusal is cached, too.
const api: Api = { port: 8778, path: '/', stranger: ['/resource_providers', '-H "X-Auth-Token: $(date +%s%N)"'] }

export const placement = defineProbe({
  id: 'placement',
  words: { en, 'zh-CN': zhCN },
  files: serviceFiles(service),
  health: { service: service.unit, sign: ['answers', true], same: [] },
  errorOutput: [{ fact: 'errors', explains: ['active', 'answers', 'strangerStatus'] }],
  live: placementLive,
  sections: {
    ...serviceSections(service),
    ...apiSections(api),
    catalogue: querySection(
      "select 'endpoint', url from keystone.endpoint e join keystone.service s on s.id = service_id where type = 'placement' and e.enabled"
    )
  },
  facts: {
    ...serviceFacts,
    ...apiFacts,
    configuration: { ...serviceFacts.configuration, keystone: z.enum(places), cacheControllers: controllers },
    catalogue: { endpoints: z.array(z.string()), strayEndpoints: z.array(z.string()) }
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
    // A process logs in to Keystone at its first token, however long after its start. That login may be slow, or collide in
    // the database with those of the other two, which are asked at the same instant. Both are tried again.
    const isFirstLogin = sections.stranger.output.includes('timed out') || /\(HTTP 50[02]\)/.test(sections.log.output)
    return {
      kind: 'known',
      changedSecondsAgo: isFirstLogin ? 0 : Math.min(common.changedSecondsAgo, served.changedSecondsAgo),
      facts: {
        ...common.facts,
        ...served.facts,
        keystone: classifyUrl(option('auth_url'), topology),
        cacheControllers: [
          ...readServerList(option('memcached_servers') ?? option('memcache_servers'), topology).controllers
        ],
        endpoints,
        strayEndpoints: endpoints.filter((url) => classifyUrl(url, topology) !== 'vip' || !url.includes(`:${api.port}`))
      }
    }
  }
})
