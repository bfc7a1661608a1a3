import { api, service, values } from '../openstack/openstack.en.ts'

export const en = {
  names: {
    ...service,
    active: 'keystone is active',
    ...api,
    connection: 'option connection',
    databaseError: 'error of a login to the database',
    unreadFiles: 'files that nothing reads',
    backups: 'backup servers',
    unchecked: 'servers without an HTTP check',
    down: 'servers that are DOWN',
    cacheShared: 'the cache is in memcached',
    cacheServers: 'list of caches',
    notifies: 'notifications go to the message queue',
    brokers: 'controllers in transport_url',
    quorumQueues: 'rabbit_quorum_queue is on',
    brokerErrors: 'failed logins to brokers',
    cacheErrors: 'caches that do not answer',
    manageErrors: 'errors of keystone-manage',
    hasDatabase: 'the database keystone exists',
    rotationTime: 'time of the rotation',
    tokenKeys: 'Fernet keys (name:hash)',
    credentialKeys: 'credential keys (name:hash)',
    foreignKeys: 'keys that do not belong to the user keystone',
    lockedKeys: 'keys and key folders that their owner cannot read',
    refusesPasswords: 'the login method password is switched off',
    exposedKeys: 'keys that are open to all users',
    rotates: 'a timer rotates the keys',
    timers: 'timers for fernet_rotate',
    schema: 'tables in the database keystone',
    projects: 'projects'
  },
  negations: {
    active: 'keystone is not running',
    enabled: 'keystone does not start at boot',
    answersAtVip: 'the API does not answer at the VIP',
    listensAtVip: 'HAProxy does not listen on the port of the API at the VIP',
    cacheShared: 'the cache is not in memcached',
    notifies: 'notifications do not go to the message queue',
    quorumQueues: 'rabbit_quorum_queue is off',
    rotates: 'no timer rotates the keys'
  },
  values: {
    ...values,
    complete: 'complete',
    'half-made': 'incomplete',
    'no-tables': 'none',
    'no-database-server': 'MariaDB does not say'
  }
} as const
