export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    managementReached: '管理网络上有应答的控制节点',
    managementSilent: '管理网络上没有应答的控制节点',
    clusterReached: '集群网络上有应答的控制节点',
    clusterSilent: '集群网络上没有应答的控制节点',
    slowest: '最长的往返时间（毫秒）',
    timeSource: '实验主机的时间源',
    clockOffset: '与实验主机时钟的差距（毫秒）'
  },
  /** Texts for the values of facts. */
  values: {
    answers: '有应答',
    unsynchronised: '有应答，但时钟未同步',
    refused: '拒绝连接',
    silent: '没有应答'
  }
} as const
