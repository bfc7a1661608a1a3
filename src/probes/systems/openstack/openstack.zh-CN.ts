export const service = {
  activeState: '单元状态',
  enabled: '服务开机自启',
  brokenLine: '无法解析的行',
  database: '数据库的地址',
  unreadOptions: '没有程序读取的选项',
  repeatedErrors: '反复出现的错误',
  startErrors: '启动以来 journal 中的错误',
  errors: '启动以来最近的错误'
} as const

export const api = {
  notLoaded: '启动之后改动过的文件',
  bound: 'API 的监听范围',
  answers: 'API 有应答',
  answersAtVip: 'API 在虚拟 IP 上有应答',
  strangerStatus: '凭据无效时的 HTTP 状态码（0：没有应答）',
  servers: '运行中的 HAProxy 里的服务器',
  balanced: '通过 HTTP 检查并接收请求的服务器',
  listensAtVip: 'HAProxy 在虚拟 IP 上监听 API 的端口',
  flapping: '反复变为 DOWN 的服务器（次数）',
  balancerErrors: 'haproxy.cfg 中的错误',
  cacheControllers: '缓存列表中的控制节点',
  endpoints: '服务目录中的端点',
  strayEndpoints: '没有指向虚拟 IP 上该 API 的端点'
} as const

export const values = {
  vip: '虚拟 IP',
  'other-port': '虚拟 IP，但端口不对',
  'one-host': '单台机器',
  'other-name': 'api 以外的名称（本检查只接受 api 作为虚拟 IP 的名称）',
  'local-file': '本地 SQLite 文件',
  unset: '未设置',
  management: '仅管理地址',
  loopback: '仅回环地址',
  everywhere: '所有地址（0.0.0.0）',
  cluster: '集群网络',
  elsewhere: '其他地址',
  nothing: '没有监听'
} as const
