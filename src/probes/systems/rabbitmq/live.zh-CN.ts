import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

const states = { running: '运行', booting: '启动中', paused: '已暂停', stopped: '应用停' } as const

export const zhCN: Translated<typeof en> = {
  name: 'RabbitMQ',
  state: states,
  split: (p) => `分裂 ${p.count}`,
  alarm: (p) => `告警 ${p.count}`,
  became: (p) => `RabbitMQ 状态：${states[p.state]}`,
  nodes: (p) => `RabbitMQ 节点数 ${p.from} → ${p.to}`,
  partition: (p) => `RabbitMQ 与 ${p.from} 分裂`,
  partitionEnded: 'RabbitMQ 分裂结束',
  alarms: (p) => `RabbitMQ 告警：${p.alarms}`,
  alarmsEnded: 'RabbitMQ 告警解除'
}
