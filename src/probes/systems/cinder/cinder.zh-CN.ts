import { service, values } from '../openstack/openstack.zh-CN.ts'

export const zhCN = {
  names: {
    ...service,
    active: 'cinder-volume 处于活动状态',
    names: '服务在本控制节点上的名称',
    brokers: 'transport_url 中的控制节点',
    brokerErrors: '登录失败的消息代理',
    managed: 'Pacemaker 中有它的资源',
    reporting: '最近一分钟上报过状态的服务'
  },
  negations: {
    active: 'cinder-volume 没有运行',
    enabled: 'cinder-volume 不会开机自启',
    managed: 'Pacemaker 中没有它的资源'
  },
  values
} as const
