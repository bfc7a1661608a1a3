import * as z from 'zod'
import { hostPorts } from '../../../base/topology.ts'
import { httpSection, readHttpAnswer } from '../../debian/endpoint.ts'
import { readJsonAs } from '../../json.ts'
import { defineProbe, notUnderstood } from '../../probe.ts'
import { en } from './pager.en.ts'
import { zhCN } from './pager.zh-CN.ts'

const answerSchema = z.object({
  now: z.number(),
  heartbeat: z.object({ at: z.number() }).optional(),
  refusal: z.string().optional()
})

/** This probe reads the pager of the lab host, as a controller sees it. */
export const pager = defineProbe({
  id: 'pager',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/prometheus/*.yml'],
  options: [
    { names: ['- url', 'url', 'receiver', 'repeat_interval', '- { matchers', '- matchers'], explains: ['heartbeatAge'] }
  ],
  sections: { heartbeat: httpSection(({ topology }) => topology.labHost, hostPorts.pager, '/heartbeat') },
  facts: {
    heartbeat: {
      answers: z.boolean(),
      contacted: z.boolean(),
      heartbeatAge: z.number().optional(),
      refusal: z.string().optional()
    }
  },
  absenceShownBy: 'heartbeat',
  parse: ({ heartbeat: section }) => {
    const response = readHttpAnswer(section)
    if (response === undefined) return notUnderstood
    if (response.status !== 200) return { kind: 'known', facts: { answers: false, contacted: false } }
    const answer = readJsonAs(answerSchema, /^\{.*\}$/m.exec(section.output)?.[0] ?? '')
    if (answer === undefined) return notUnderstood
    const { now, heartbeat, refusal } = answer
    return {
      kind: 'known',
      // The next heartbeat may come at any moment.
      changedSecondsAgo: 0,
      isUndated: true,
      facts: {
        answers: true,
        contacted: heartbeat !== undefined || refusal !== undefined,
        heartbeatAge: heartbeat && Math.round((now - heartbeat.at) / 1000),
        refusal
      }
    }
  }
})
