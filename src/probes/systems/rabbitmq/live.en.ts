const states = { running: 'running', booting: 'starting', paused: 'paused', stopped: 'app stopped' } as const

export const en = {
  name: 'RabbitMQ',
  state: states,
  split: (p: { count: string }) => `${p.count} split`,
  alarm: (p: { count: string }) => `${p.count} alarm`,
  became: (p: { state: keyof typeof states }) =>
    p.state === 'stopped' ? 'RabbitMQ app stopped' : `RabbitMQ is ${states[p.state]}`,
  nodes: (p: { from: number; to: number }) => `RabbitMQ nodes ${p.from} → ${p.to}`,
  partition: (p: { from: string }) => `RabbitMQ split from ${p.from}`,
  partitionEnded: 'RabbitMQ partition over',
  alarms: (p: { alarms: string }) => `RabbitMQ alarm: ${p.alarms}`,
  alarmsEnded: 'RabbitMQ alarm over'
} as const
