export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    wellFormed: 'the service can parse its configuration',
    brokenLine: 'first line that it cannot parse',
    brokenFile: 'file that it cannot parse',
    byteOrderMark: 'that file begins with a byte order mark',
    refused: 'settings with which the service does not start',
    secretKeyMissing: 'memcache_security_strategy is set without memcache_secret_key',
    zeroTimeouts: 'time-outs below 0.01 s',
    readerError: 'where oslo.config stops reading',
    tokenLine: 'token cache: servers as written',
    tokenSeparator: 'token cache: separator',
    tokenServers: 'token cache: servers',
    tokenControllers: 'token cache: controllers in the list',
    tokenMissing: 'token cache: controllers missing from the list',
    tokenPorts: 'token cache: ports',
    tokenStrangers: 'token cache: entries that are no memcached of a controller',
    tokenMeant: 'token cache: controllers that these entries probably mean',
    tokenComments: 'token cache: options with a comment behind the value',
    tokenTimeoutsMisnamed: 'token cache: the names of time-outs are those of oslo.cache',
    tokenDeadRetry: 'token cache: memcache_pool_dead_retry (s)',
    tokenSocketTimeout: 'token cache: memcache_pool_socket_timeout (s)',
    cacheLine: 'oslo.cache: servers as written',
    cacheSeparator: 'oslo.cache: separator',
    cacheServers: 'oslo.cache: servers',
    cacheControllers: 'oslo.cache: controllers in the list',
    cacheMissing: 'oslo.cache: controllers missing from the list',
    cachePorts: 'oslo.cache: ports',
    cacheStrangers: 'oslo.cache: entries that are no memcached of a controller',
    cacheMeant: 'oslo.cache: controllers that these entries probably mean',
    cacheComments: 'oslo.cache: options with a comment behind the value',
    cacheMisnamed: 'oslo.cache: the option is called memcached_servers, which is ignored',
    cacheEnabled: 'oslo.cache is enabled',
    cacheBackend: 'oslo.cache: backend',
    cacheTimeoutsMisnamed: 'oslo.cache: the names of time-outs are those of the token cache',
    cacheDeadRetry: 'oslo.cache: memcache_dead_retry (s)',
    cacheSocketTimeout: 'oslo.cache: memcache_socket_timeout (s)'
  },
  negations: {
    cacheEnabled: 'oslo.cache is not enabled',
    wellFormed: 'the service cannot parse its configuration'
  },
  /** Texts for the values of facts. */
  values: {
    commas: 'commas',
    spaces: 'spaces',
    mixed: 'commas and spaces',
    single: 'a single entry',
    none: 'none'
  }
} as const
