import { api, service, values } from '../openstack/openstack.zh-CN.ts'

export const zhCN = {
  names: {
    ...service,
    active: 'keystone 处于活动状态',
    ...api,
    connection: 'connection 选项',
    databaseError: '登录数据库时的错误',
    unreadFiles: '没有程序读取的文件',
    backups: '备用服务器',
    unchecked: '没有 HTTP 检查的服务器',
    down: '状态为 DOWN 的服务器',
    cacheShared: '缓存放在 memcached 中',
    cacheServers: '缓存列表',
    notifies: '通知发往消息队列',
    brokers: 'transport_url 中的控制节点',
    quorumQueues: '已启用 rabbit_quorum_queue',
    brokerErrors: '登录失败的消息代理',
    cacheErrors: '没有应答的缓存',
    manageErrors: 'keystone-manage 的错误',
    hasDatabase: 'keystone 数据库存在',
    rotationTime: '轮换的时间',
    tokenKeys: 'Fernet 密钥（名称:哈希）',
    credentialKeys: '凭据密钥（名称:哈希）',
    foreignKeys: '不属于 keystone 用户的密钥',
    lockedKeys: '属主无法读取的密钥和密钥目录',
    refusesPasswords: '登录方式 password 已关闭',
    exposedKeys: '对所有用户开放的密钥',
    rotates: '有定时器轮换密钥',
    timers: '执行 fernet_rotate 的定时器',
    schema: 'keystone 数据库中的表',
    projects: '项目'
  },
  negations: {
    active: 'keystone 没有运行',
    enabled: 'keystone 不会开机自启',
    answersAtVip: 'API 在虚拟 IP 上没有应答',
    listensAtVip: 'HAProxy 没有在虚拟 IP 上监听 API 的端口',
    cacheShared: '缓存没有放在 memcached 中',
    notifies: '通知没有发往消息队列',
    quorumQueues: '没有启用 rabbit_quorum_queue',
    rotates: '没有定时器轮换密钥'
  },
  values: {
    ...values,
    complete: '完整',
    'half-made': '不完整',
    'no-tables': '没有',
    'no-database-server': 'MariaDB 没有回答'
  }
} as const
