export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    listening: '有程序监听 9200 端口',
    bound: '健康检查的监听范围',
    unit: '健康检查所属的单元',
    activeState: '单元状态',
    enabled: '健康检查开机自启',
    answer: '对健康检查的请求',
    status: '健康检查的 HTTP 状态码',
    text: '健康检查的响应内容',
    stateless: '健康检查没有报告 Galera 的状态',
    interpreter: '脚本的第一行',
    errors: '健康检查最近的日志'
  },
  negations: {
    enabled: '健康检查不会开机自启'
  },
  /** Texts for the values of facts. */
  values: {
    ok: '200：健康',
    unavailable: '503：不健康',
    'other-status': '其他状态码',
    'not-http': '应答不是 HTTP',
    silent: '没有应答',
    refused: '拒绝连接',
    unreachable: '无法连接',
    management: '仅管理地址',
    loopback: '仅回环地址',
    everywhere: '所有地址（0.0.0.0）',
    cluster: '集群网络',
    elsewhere: '其他地址',
    nothing: '没有监听'
  }
} as const
