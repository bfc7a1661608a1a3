import { defineLive } from '../../live/live-system.ts'

const words = { name: 'Prometheus' } as const

export const prometheusLive = defineLive({
  words: { en: words, 'zh-CN': words },
  row: 11,
  rank: 13,
  units: ['prometheus'],
  processes: ['prometheus'],
  queries: {}
})
