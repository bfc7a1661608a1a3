import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

const members = {
  online: '在线',
  standby: '待机',
  maintenance: '维护',
  pending: '加入中',
  offline: '离线',
  unclean: 'UNCLEAN',
  notSetUp: '未配置',
  apart: '未加入'
} as const

export const zhCN: Translated<typeof en> = {
  name: 'Pacemaker',
  member: members,
  coordinator: (p) => `DC ${members[p.state]}`,
  resource: {
    started: '运行',
    unpromoted: '未提升',
    wanted: '未启动',
    disabled: '已停用',
    failed: '失败',
    startFailed: '启动失败'
  },
  coordinates: (p) => `${p.name} 成为集群协调者`,
  noCoordinator: '集群没有协调者',
  memberBecame: (p) => `${p.name}：Pacemaker 成员：${members[p.state]}`,
  moved: (p) => `${p.name} ${p.from} → ${p.to}`,
  resourceBecame: (p) =>
    ({
      started: `${p.name} 已启动`,
      wanted: `${p.name} 没有运行`,
      disabled: `${p.name} 已停用`,
      failed: `${p.name} 失败`,
      gone: `${p.name} 已从集群删除`
    })[p.state]
}
