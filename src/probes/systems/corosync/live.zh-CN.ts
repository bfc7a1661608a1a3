import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

export const zhCN: Translated<typeof en> = {
  name: 'Corosync',
  noQuorum: (p) => `票不足 ${p.votes}`,
  brokenLink: (p) => `链路${p.link} ${p.count}`,
  quorumLost: '票数不足',
  quorumRegained: '达到法定票数',
  votes: (p) => `票数 ${p.from} → ${p.to}，预期 ${p.expected}`,
  link: (p) => `Corosync 链路 ${p.link} 连通 ${p.reached}/${p.of}`
}
