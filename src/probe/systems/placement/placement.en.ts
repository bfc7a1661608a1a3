import { api, service, values } from '../openstack/openstack.en.ts'

export const en = {
  names: {
    ...service,
    ...api,
    keystone: 'address of Keystone (auth_url)'
  },
  values
} as const
