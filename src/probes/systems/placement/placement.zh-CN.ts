import { api, service, values } from '../openstack/openstack.zh-CN.ts'

export const zhCN = {
  names: {
    ...service,
    active: 'placement-api 处于活动状态',
    ...api,
    lacksRole: '它的账户缺少 service 角色',
    keystone: 'Keystone 的地址（auth_url）'
  },
  negations: {
    active: 'placement-api 没有运行',
    enabled: 'placement-api 不会开机自启',
    answersAtVip: 'API 在虚拟 IP 上没有应答',
    listensAtVip: 'HAProxy 没有在虚拟 IP 上监听 API 的端口',
    answers: 'API 没有应答'
  },
  values
} as const
