export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    version: '已安装的版本',
    active: 'keepalived 处于 active 状态',
    activeState: '单元状态',
    enabled: 'keepalived 开机自启',
    configured: '存在 keepalived.conf',
    instance: 'VRRP 实例',
    hasVip: 'virtual_ipaddress 里有虚拟 IP',
    virtualAddresses: 'virtual_ipaddress（虚拟 IP）',
    routerId: 'virtual_router_id（虚拟路由器编号）',
    priority: '优先级',
    interface: '网卡',
    authHash: 'auth_pass 的哈希值',
    peers: 'unicast_peer 里的控制节点',
    unicast: '设置了 unicast_peer（单播）',
    tracked: '跟踪的脚本和进程',
    disabledScripts: 'keepalived 拒绝运行的脚本',
    state: 'VRRP 状态',
    passwordRefused: '收到密码不同的通告',
    trackedFailed: '有跟踪的脚本失败'
  },
  /** Texts for the values of facts. */
  values: {
    MASTER: 'MASTER（主）',
    BACKUP: 'BACKUP（备）',
    FAULT: 'FAULT（故障）',
    none: '没有'
  }
} as const
