import { defineLive } from '../../live/live-system.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'

export const memcachedLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 2,
  rank: 10,
  units: ['memcached'],
  processes: ['memcached'],
  queries: {}
})
