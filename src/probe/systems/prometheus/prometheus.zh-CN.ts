export const zhCN = {
  names: {
    installed: '已安装 Prometheus',
    failed: 'Prometheus 的单元已失败',
    unknownMetrics: '规则用到但 Prometheus 从未见过的指标',
    hasHeartbeat: '已加载的规则中有 severity 为 heartbeat 的',
    metrics: '指标数量',
    downTargets: '无法抓取的目标',
    alertmanagers: 'Prometheus 发往的 Alertmanager 数量',
    sendsToOne: 'Prometheus 只发往一个 Alertmanager（本实验要求两个）',
    alertmanagerAnswers: 'Alertmanager 有应答',
    neverResolves: 'Alertmanager 没有发送恢复通知的 webhook',
    errors: 'promtool 和 amtool 报告的错误'
  }
} as const
