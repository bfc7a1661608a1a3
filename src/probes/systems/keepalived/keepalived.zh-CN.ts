export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    active: 'keepalived 处于 active 状态',
    activeState: '单元状态',
    enabled: 'keepalived 开机自启',
    hasVip: 'virtual_ipaddress 里有虚拟 IP',
    routerId: 'virtual_router_id（虚拟路由器编号）',
    unicast: '设置了 unicast_peer（单播）',
    tracked: '跟踪的脚本和进程',
    state: 'VRRP 状态'
  },
  /** Texts for the values of facts. */
  values: {
    MASTER: 'MASTER（主）',
    BACKUP: 'BACKUP（备）',
    FAULT: 'FAULT（故障）',
    none: '没有'
  }
} as const
