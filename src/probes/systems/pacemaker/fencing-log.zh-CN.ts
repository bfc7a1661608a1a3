export const zhCN = {
  names: {
    target: '最近一次被隔离的节点',
    time: '那次隔离的时间',
    client: '请求隔离的程序',
    origin: '该程序所在的控制节点',
    reason: '那次隔离的原因'
  }
} as const
