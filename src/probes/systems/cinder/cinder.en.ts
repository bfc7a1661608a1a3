import { service, values } from '../openstack/openstack.en.ts'

export const en = {
  names: {
    ...service,
    active: 'cinder-volume is active',
    names: 'name of the service on this controller',
    brokers: 'controllers in transport_url',
    brokerErrors: 'failed logins to brokers',
    managed: 'Pacemaker has a resource for it',
    reporting: 'services that have reported in the last minute'
  },
  negations: {
    active: 'cinder-volume is not running',
    enabled: 'cinder-volume does not start at boot',
    managed: 'Pacemaker has no resource for it'
  },
  values
} as const
