export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    active: 'memcached 处于 active 状态',
    activeState: '单元状态',
    enabled: 'memcached 开机自启',
    restarts: 'systemd 自动重启次数',
    overridden: '单元使用另外的启动命令',
    startErrors: '上次启动时的错误',
    dropIns: '单元的附加配置文件',
    optionsIgnored: '设置了 OPTIONS，但没有用到',
    running: '存在 memcached 进程',
    suspended: '进程被信号暂停',
    fileAddressesOf: '文件里出现其地址的其他控制节点',
    restartNeeded: '进程启动之后文件又改过',
    bound: '监听范围',
    listeners: 'TCP 监听地址',
    udpListeners: 'UDP 监听地址',
    udp: '监听 UDP',
    port: 'TCP 端口',
    memory: '实际生效的内存上限（MB）',
    maxConnections: '实际生效的连接数上限',
    answeredBy: '有应答的服务器',
    timedOut: '连接超时的服务器'
  },
  negations: {
    active: 'memcached 没有运行',
    enabled: 'memcached 不会开机自启'
  },
  /** Texts for the values of facts. */
  values: {
    management: '仅管理地址',
    loopback: '仅回环地址',
    everywhere: '所有地址（0.0.0.0）',
    cluster: '集群网络',
    elsewhere: '其他地址',
    nothing: '没有监听'
  }
} as const
