import { api, service, values } from '../openstack/openstack.zh-CN.ts'

export const zhCN = {
  names: {
    ...service,
    ...api,
    keystone: 'Keystone 的地址（auth_url）'
  },
  values
} as const
