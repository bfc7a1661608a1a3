import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

const sources = {
  'time-source': '主机',
  controller: '节点',
  'own-clock': '本机',
  stranger: '陌生源',
  none: '无来源',
  unsynchronised: '未同步'
} as const

export const zhCN: Translated<typeof en> = {
  name: 'chrony',
  source: sources,
  follows: (p) => `时间源：${sources[p.state]}`,
  followsController: (p) => `时间源：${p.name}`
}
