export const zhCN = {
  names: {
    answers: '寻呼器有应答',
    contacted: '有监控尝试过发送心跳',
    heartbeatAge: '距最近一次心跳（秒）',
    refusal: '最近一个请求被拒绝的原因'
  }
} as const
