export const zhCN = {
  names: {
    installed: '已安装 Prometheus',
    unknownMetrics: '规则用到但 Prometheus 从未见过的指标',
    hasHeartbeat: '已加载的规则中有 severity 为 heartbeat 的',
    metrics: '指标数量',
    downTargets: '无法抓取的目标',
    alertmanagers: 'Prometheus 发往的 Alertmanager 数量',
    sendsToOne: 'Prometheus 只发往一个 Alertmanager',
    alertmanagerAnswers: 'Alertmanager 有应答',
    neverResolves: 'Alertmanager 没有发送恢复通知的 webhook',
    notReloaded: '上次重新加载之后改动过的文件',
    notLoaded: '写在文件里但没有加载的告警',
    ruleErrors: 'Prometheus 无法求值的规则',
    emptySelectors: '规则中匹配不到任何内容的选择器',
    alwaysInhibits: '以心跳为抑制源的抑制规则',
    exporterErrors: 'exporter 的错误',
    onLoopback: '只监听 127.0.0.1 的 exporter',
    startErrors: '无法启动的监控服务',
    notifyErrors: '发送告警时的错误',
    disabled: '不会开机启动的监控服务',
    notJoined: '本机的 Alertmanager 无法加入的其他 Alertmanager',
    errors: 'promtool 和 amtool 报告的错误'
  }
} as const
