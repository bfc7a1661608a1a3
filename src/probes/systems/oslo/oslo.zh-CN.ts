export const zhCN = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    wellFormed: '服务能读取配置文件',
    brokenLine: '第一个无法解析的行',
    brokenFile: '无法解析的文件',
    byteOrderMark: '这个文件以字节顺序标记（BOM）开头',
    refused: '使服务无法启动的设置',
    secretKeyMissing: '设置了 memcache_security_strategy，却没有 memcache_secret_key',
    zeroTimeouts: '小于 0.01 秒的超时',
    readerError: 'oslo.config 读到哪里停下',
    tokenLine: '令牌缓存：服务器列表原文',
    tokenSeparator: '令牌缓存：分隔符',
    tokenServers: '令牌缓存：服务器',
    tokenControllers: '令牌缓存：列表中的控制节点',
    tokenMissing: '令牌缓存：列表缺少的控制节点',
    tokenPorts: '令牌缓存：端口',
    tokenStrangers: '令牌缓存：不是控制节点 memcached 的条目',
    tokenMeant: '令牌缓存：这些条目可能想写的控制节点',
    tokenComments: '令牌缓存：值后面带有注释的选项',
    tokenTimeoutsMisnamed: '令牌缓存：超时选项用的是 oslo.cache 的名称',
    tokenDeadRetry: '令牌缓存：memcache_pool_dead_retry（秒）',
    tokenSocketTimeout: '令牌缓存：memcache_pool_socket_timeout（秒）',
    cacheLine: 'oslo.cache：服务器列表原文',
    cacheSeparator: 'oslo.cache：分隔符',
    cacheServers: 'oslo.cache：服务器',
    cacheControllers: 'oslo.cache：列表中的控制节点',
    cacheMissing: 'oslo.cache：列表缺少的控制节点',
    cachePorts: 'oslo.cache：端口',
    cacheStrangers: 'oslo.cache：不是控制节点 memcached 的条目',
    cacheMeant: 'oslo.cache：这些条目可能想写的控制节点',
    cacheComments: 'oslo.cache：值后面带有注释的选项',
    cacheMisnamed: 'oslo.cache：选项写成了 memcached_servers，会被忽略',
    cacheEnabled: 'oslo.cache 已启用',
    cacheBackend: 'oslo.cache：后端',
    cacheTimeoutsMisnamed: 'oslo.cache：超时选项用的是令牌缓存的名称',
    cacheDeadRetry: 'oslo.cache：memcache_dead_retry（秒）',
    cacheSocketTimeout: 'oslo.cache：memcache_socket_timeout（秒）'
  },
  negations: {
    cacheEnabled: 'oslo.cache 没有启用',
    wellFormed: '服务无法解析配置文件'
  },
  /** Texts for the values of facts. */
  values: {
    commas: '逗号',
    spaces: '空格',
    mixed: '逗号与空格混用',
    single: '只有一项',
    none: '无'
  }
} as const
