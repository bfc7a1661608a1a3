import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

export const zhCN: Translated<typeof en> = {
  name: 'Galera',
  alone: '单机',
  size: (p) => `Galera 成员数 ${p.from} → ${p.to}`,
  status: (p) => `Galera 集群状态 ${p.status}`,
  state: (p) => `Galera 节点状态 ${p.state}`
}
