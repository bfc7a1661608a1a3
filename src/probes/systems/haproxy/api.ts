import * as z from 'zod'
import { defineEndpoint, readHttpAnswer, vipHttpSection } from '../../debian/endpoint.ts'
import { defineProbe, notUnderstood } from '../../probe.ts'
import { en } from './api.en.ts'
import { zhCN } from './api.zh-CN.ts'
import { apiPort } from './sections.ts'

/** OpenStack's health check for load balancers (`healthcheck` of oslo.middleware) has this path. */
const path = '/healthcheck'

const endpoint = defineEndpoint({ port: apiPort, path, usualUnits: ['lab-api.service'] })

/** This probe asks the API that all three controllers serve, on this controller and at the VIP. */
export const api = defineProbe({
  id: 'api',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/systemd/system/lab-api.service', '/usr/local/bin/lab-api'],
  sections: {
    ...endpoint.sections,
    vip: vipHttpSection(apiPort, path)
  },
  facts: {
    ...endpoint.facts,
    vip: {
      /** The same request to the VIP had this result. */
      vipAnswer: endpoint.facts.answer.answer,
      vipStatus: z.number().optional()
    }
  },
  absenceShownBy: 'sockets',
  parse: (sections, context) => {
    const read = endpoint.read(sections, context)
    const vip = readHttpAnswer(sections.vip)
    if (read === undefined || vip === undefined) return notUnderstood
    if (read === 'absent') return { kind: 'absent' }
    return { kind: 'known', facts: { ...read, vipAnswer: vip.answer, vipStatus: vip.status } }
  }
})
