export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    managementSilent: '管理网络上没有应答的控制节点',
    clusterSilent: '集群网络上没有应答的控制节点',
    slowest: '最长的往返时间（毫秒）'
  }
} as const
