export const service = {
  activeState: 'state of the unit',
  enabled: 'the service starts at boot',
  brokenLine: 'line that cannot be parsed',
  database: 'address of the database',
  unreadOptions: 'options that nothing reads',
  repeatedErrors: 'errors that keep coming',
  startErrors: 'errors in the journal since the start',
  errors: 'last errors since the start'
} as const

export const api = {
  notLoaded: 'files changed since the start',
  bound: 'the API listens on',
  answers: 'the API answers',
  answersAtVip: 'the API answers at the VIP',
  strangerStatus: 'HTTP status for false credentials (0: no answer)',
  servers: 'servers in the running HAProxy',
  balanced: 'servers that pass an HTTP check and get requests',
  listensAtVip: 'HAProxy listens on the port of the API at the VIP',
  flapping: 'servers that keep going DOWN (times)',
  balancerErrors: 'errors in haproxy.cfg',
  cacheControllers: 'controllers in the list of caches',
  endpoints: 'endpoints in the catalogue',
  strayEndpoints: 'endpoints that do not lead to the API at the VIP'
} as const

export const values = {
  vip: 'the VIP',
  'other-port': 'the VIP, but another port',
  'one-host': 'a single machine',
  'other-name': 'a name other than api, which is the only name that this check accepts for the VIP',
  'local-file': 'a local SQLite file',
  unset: 'not set',
  management: 'the management address only',
  loopback: 'the loopback address only',
  everywhere: 'every address (0.0.0.0)',
  cluster: 'the cluster network',
  elsewhere: 'another address',
  nothing: 'no address'
} as const
