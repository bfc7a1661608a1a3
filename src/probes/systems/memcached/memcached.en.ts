export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    active: 'memcached is active',
    activeState: 'state of the unit',
    enabled: 'memcached starts at boot',
    restarts: 'restarts by systemd',
    overridden: 'the unit has another start command',
    startErrors: 'errors of the last start',
    dropIns: 'drop-in files of the unit',
    optionsIgnored: 'OPTIONS is set, but not used',
    running: 'there is a memcached process',
    suspended: 'the process is stopped by a signal',
    fileAddressesOf: 'other controllers whose address is in the file',
    restartNeeded: 'the settings in the file have changed since memcached started',
    bound: 'listens on',
    listeners: 'TCP addresses',
    udpListeners: 'UDP addresses',
    udp: 'listens on UDP',
    port: 'TCP port',
    memory: 'memory limit in effect (MB)',
    maxConnections: 'connection limit in effect',
    answeredBy: 'servers that answer',
    timedOut: 'servers where the connection times out'
  },
  negations: {
    active: 'memcached is not running',
    enabled: 'memcached does not start at boot'
  },
  /** Texts for the values of facts. */
  values: {
    management: 'the management address only',
    loopback: 'the loopback address only',
    everywhere: 'every address (0.0.0.0)',
    cluster: 'the cluster network',
    elsewhere: 'another address',
    nothing: 'no address'
  }
} as const
