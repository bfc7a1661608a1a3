export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    holds: '虚拟 IP 在本节点上',
    network: '虚拟 IP 所在的网卡',
    answers: '虚拟 IP 上有数据库应答',
    answer: '对虚拟 IP 3306 端口的连接',
    loginError: '数据库返回的错误',
    owners: '负责虚拟 IP 的程序',
    balancerCloned: 'HAProxy 的资源是克隆',
    colocation: '虚拟 IP 与 HAProxy 的同处约束',
    tracked: 'keepalived 跟踪的对象',
    remarks: 'Pacemaker 和 keepalived 的说法',
    followsHaproxy: '虚拟 IP 只放在 HAProxy 运行的节点上'
  },
  negations: {
    answers: '虚拟 IP 上没有数据库应答',
    followsHaproxy: '虚拟 IP 可能被放到没有运行 HAProxy 的节点上',
    holds: '虚拟 IP 不在本节点上'
  },
  /** Texts for the values of facts. */
  values: {
    management: '管理网络',
    cluster: '集群网络',
    loopback: '回环',
    elsewhere: '其他网卡',
    nowhere: '无',
    greeted: '数据库的握手包',
    'turned-away': '数据库拒绝客户端',
    closed: '没有应答就关闭',
    silent: '没有应答',
    refused: '拒绝连接',
    'timed-out': '连接超时',
    unreachable: '没有机器持有这个地址',
    other: '应答的不是数据库',
    pacemaker: 'Pacemaker（集群）',
    keepalived: 'keepalived（通过 VRRP）',
    together: '虚拟 IP 只放在 HAProxy 运行的节点上',
    advisory: '尽可能在一起',
    reversed: 'HAProxy 只在虚拟 IP 所在处运行',
    apart: '永不在一起',
    none: '无'
  }
} as const
