import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

export const zhCN: Translated<typeof en> = {
  name: 'HAProxy',
  servers: (p) => `${p.count} UP`,
  up: (p) => `HAProxy 认为 ${p.server} 可用`,
  down: (p) => `HAProxy 认为 ${p.server} 不可用`
}
