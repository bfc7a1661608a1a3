import { defineLive } from '../../live/live-system.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'

export const keepalivedLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 8,
  rank: 11,
  units: ['keepalived'],
  processes: ['keepalived'],
  movesVip: true,
  queries: {}
})
