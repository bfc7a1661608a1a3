export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    distribution: '发行版',
    name: '主机名',
    nameRight: '主机名正确',
    machineId: '机器标识',
    addresses: '地址',
    managementLink: '管理地址所在的网卡',
    clusterLink: '集群地址所在的网卡',
    resolves: '解析到管理地址的名称',
    resolvesToLoopback: '解析到回环地址的名称',
    unresolved: '无法解析的名称',
    runningServices: '正在运行的服务',
    diskFree: '磁盘剩余空间（MB）',
    diskUsedPercent: '磁盘已用（%）',
    firewallDrops: '丢弃或拒绝数据包的规则',
    firewallCuts: '拒绝控制节点之间某些数据包的规则'
  },
  negations: {
    nameRight: '主机名不正确'
  },
  /** Texts for the values of facts. */
  values: {
    up: '正常（up）',
    down: '断开（down）',
    absent: '没有网卡配有这个地址'
  }
} as const
