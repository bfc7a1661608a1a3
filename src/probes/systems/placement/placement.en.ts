import { api, service, values } from '../openstack/openstack.en.ts'

export const en = {
  names: {
    ...service,
    active: 'placement-api is active',
    ...api,
    lacksRole: 'its account lacks the role service',
    keystone: 'address of Keystone (auth_url)'
  },
  negations: {
    active: 'placement-api is not running',
    enabled: 'placement-api does not start at boot',
    answersAtVip: 'the API does not answer at the VIP',
    listensAtVip: 'HAProxy does not listen on the port of the API at the VIP',
    answers: 'the API does not answer'
  },
  values
} as const
