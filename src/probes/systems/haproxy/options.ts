// This module says which lines of haproxy.cfg decide each fact.

import { apiPort, databasePort } from './sections.ts'

/** This pattern finds the proxies that name the database's port, and the sections that apply to all proxies. */
const database = new RegExp(`:${databasePort}\\b|^(?:global|defaults)\\b`)

/** These keywords decide which servers a proxy has, and how it checks them. */
export const serverKeywords = ['option httpchk', 'http-check', 'tcp-check', 'timeout check', 'default-server', 'server']

export const haproxyOptions = [
  {
    names: ['balance', 'option allbackups', 'stick', 'default_backend', 'default-server', 'server'],
    block: database,
    explains: ['upServers', 'writers', 'nextWriters', 'reserves', 'preferred', 'databaseStrangers']
  },
  {
    names: [...serverKeywords, 'option mysql-check'],
    block: database,
    explains: ['healthCheck', 'healthCheckPort', 'uncheckedServers', 'downServers', 'cutsWhenDown', 'flapping']
  },
  { names: ['default-server'], explains: ['apiChecksDatabase'] },
  { names: ['bind'], block: database, explains: ['listensAtVip'] },
  { names: ['mode'], block: database, explains: ['databaseMode'] },
  { names: ['timeout client', 'timeout server', 'timeout tunnel'], block: database, explains: ['idleTimeout'] },
  { names: ['timeout connect'], block: database, explains: ['connectTimeout'] },
  { names: ['maxconn'], block: database, explains: ['connectionLimit'] },
  { names: ['stats socket'], explains: ['socket'] },
  {
    names: ['bind', 'stats'],
    block: /^\s*stats (?!socket|timeout)/,
    explains: ['statisticsBound', 'statisticsProtected']
  },
  {
    names: ['bind', 'mode', 'default_backend', 'use_backend', ...serverKeywords],
    block: new RegExp(`:${apiPort}\\b`),
    explains: ['apiControllers', 'apiStrangers', 'apiHealthCheck', 'apiUncheckedServers', 'apiUpServers']
  }
] as const
