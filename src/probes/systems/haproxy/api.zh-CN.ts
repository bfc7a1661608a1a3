import { zhCN as clustercheck } from './clustercheck.zh-CN.ts'

export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    listening: '有程序监听 8774 端口',
    bound: 'API 的监听范围',
    unit: 'API 所属的单元',
    activeState: '单元状态',
    enabled: 'API 开机自启',
    answer: '对 API 的请求',
    status: 'API 的 HTTP 状态码',
    vipAnswer: '对虚拟 IP 的请求',
    vipStatus: '虚拟 IP 上的 HTTP 状态码'
  },
  negations: {
    enabled: 'API 不会开机自启'
  },
  values: clustercheck.values
} as const
