export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    banner: '/etc/motd 对本节点的说明',
    bannerLacks: '/etc/motd 里缺少的内容',
    bannerOthers: '/etc/motd 里提到的其他控制节点',
    baseline: '/root/baseline.txt 里的测量',
    baselineMissing: '/root/baseline.txt 里没有应答的地址',
    after: '/root/after.txt 里的测量',
    afterMissing: '/root/after.txt 里没有应答的地址',
    api: '名称 api 解析到哪里',
    apiAddresses: '名称 api 的地址'
  },
  /** Texts for the values of facts. */
  values: {
    right: '它的名称和两个地址',
    others: '提到了别的控制节点',
    incomplete: '不完整',
    absent: '还没有',
    whole: '两个网络上的另外两个节点都有',
    vip: '虚拟 IP',
    ambiguous: '虚拟 IP，以及别的地址',
    elsewhere: '别的地址',
    unresolved: '无法解析',
    name: '名称',
    management: '管理地址',
    cluster: '集群地址'
  }
} as const
