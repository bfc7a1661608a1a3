// The facts about HAProxy that checks can expect.

import * as z from 'zod'
import { nodeNames } from '../../../common/topology.ts'
import { boundWords } from '../../debian/sockets.ts'
import { healthCheckWords } from './configuration.ts'

/** The result of `haproxy -c`, or the reason why there is none. */
export const configurationWords = ['valid', 'invalid', 'absent', 'too-long', 'unanswered'] as const

/** The result of a request to the statistics socket. */
export const socketWords = ['answered', 'not-configured', 'absent', 'refused', 'silent', 'not-understood'] as const

/** The programs that start HAProxy on this controller. */
export const starterWords = ['pacemaker', 'systemd', 'both', 'nobody'] as const

export const haproxyFacts = {
  unit: {
    active: z.boolean(),
    /** As systemd calls it: active, activating, inactive, failed … */
    activeState: z.string(),
    enabled: z.boolean(),
    /** Number of automatic restarts by systemd. */
    restarts: z.number(),
    /** The programs that start it, now and at the next boot. */
    startedBy: z.enum(starterWords)
  },
  resource: {
    /** Pacemaker has a resource for HAProxy, according to the CIB on this controller's disk. */
    clusterControlled: z.boolean()
  },
  processes: {
    /** A signal has stopped a process: it keeps its connections and does not answer. */
    suspended: z.boolean(),
    /** The file has changed since HAProxy started. */
    fileChanged: z.boolean()
  },
  file: {
    databaseBinds: z.array(z.string()),
    /** It is bound to the VIP or to all addresses. */
    takesVip: z.boolean(),
    databaseMode: z.string().optional(),
    databaseBalance: z.string().optional(),
    /** Controllers with a database among its servers, in the order of the file. */
    databaseServers: z.array(z.enum(nodeNames)),
    /** Servers that are no database of a controller. */
    databaseStrangers: z.array(z.string()),
    /** Number of servers that are not `backup`. */
    activeServers: z.number(),
    healthCheck: z.enum(healthCheckWords).optional(),
    /** The port of the health checks, if it is the same for all servers. */
    healthCheckPort: z.number().optional(),
    /** Servers without health checks. */
    uncheckedServers: z.array(z.string()),
    /** All servers have `on-marked-down shutdown-sessions`: connections to a server are closed when it goes down. */
    cutsWhenDown: z.boolean().optional(),
    /** How long a connection to the database may be idle, in seconds; 0: for ever. */
    idleTimeout: z.number().optional(),
    /** There is no such time-out. */
    idleForever: z.boolean().optional(),
    /** How long HAProxy waits for a connection to a database, in seconds; 0: as long as TCP does. */
    connectTimeout: z.number().optional(),

    /**
     * The proxy in `haproxy.cfg` for port 8774 of the VIP, or else for port 8774 of any address. The next facts are
     * about it.
     */
    apiProxy: z.string().optional(),
    /** Controllers with an API among its active servers, in the order of their names. */
    apiControllers: z.array(z.enum(nodeNames)),
    /** Servers that are no API of a controller. */
    apiStrangers: z.array(z.string()),
    apiHealthCheck: z.enum(healthCheckWords).optional(),
    apiChecksDatabase: z.boolean(),
    apiUncheckedServers: z.array(z.string()),
    /** Addresses that several proxies listen on, with their names. */
    boundTwice: z.array(z.string()),
    deadEnds: z.array(z.string()),
    /** Time limits and intervals of less than 100 ms. */
    tinyTimes: z.array(z.string()),
    statisticsPort: z.number().optional(),
    /** The statistics page asks for a password. */
    statisticsProtected: z.boolean()
  },
  validity: {
    configuration: z.enum(configurationWords),
    /** The first error of `haproxy -c`. */
    complaint: z.string().optional()
  },
  remarks: {
    /** All errors and warnings of `haproxy -c`, with the file and the line that they are about. */
    remarks: z.array(z.string()).optional()
  },
  state: {
    /** The result of a request to the statistics socket. */
    socket: z.enum(socketWords),
    /** State of the database backend: `UP` or `DOWN`. */
    backendState: z.string().optional(),
    upServers: z.array(z.enum(nodeNames)).optional(),
    downServers: z.array(z.enum(nodeNames)).optional(),
    /** Each server's state, check and code, such as `controller1: UP L7OK 200`. */
    serverStates: z.array(z.string()).optional(),
    /** Results of failed health checks, such as `L7STS` and `L4CON`. HAProxy shows no codes while it asks again. */
    failedChecks: z.array(z.string()).optional(),
    /** Servers that go down and up again and again, with the number of times. */
    flapping: z.array(z.string()),
    /** The controllers that clients are sent to now. */
    serving: z.array(z.enum(nodeNames)).optional(),
    /**
     * Number of databases that have clients at the same time while all are up. It follows from the servers that the
     * running HAProxy has loaded, or from the file if it does not run.
     */
    writers: z.number(),
    /** The same number after the preferred databases have failed. */
    nextWriters: z.number(),
    /** The controllers among which HAProxy chooses while all databases are up. */
    preferred: z.array(z.enum(nodeNames)),
    /** Number of databases that take over if the others fail. */
    reserves: z.number(),
    /** Databases that an operator has taken out: HAProxy sends nobody there until they are put back. */
    maintained: z.array(z.enum(nodeNames)).optional(),
    /** Servers whose names have led HAProxy to addresses that no controller has, with these addresses. */
    misled: z.array(z.string()).optional(),
    /** Number of connections to the database that HAProxy accepts at the same time. */
    connectionLimit: z.number().optional(),
    /** Both lists are empty if the running HAProxy has no proxy for the API. */
    apiUpServers: z.array(z.enum(nodeNames)).optional(),
    apiDownServers: z.array(z.enum(nodeNames)).optional(),
    /** Each server's state, check and code, such as `controller1: UP L7OK 200`. */
    apiServerStates: z.array(z.string()).optional()
  },
  clients: {
    /**
     * Databases that still have clients of this HAProxy although new ones are sent elsewhere: these clients write, too.
     */
    strayClients: z.array(z.enum(nodeNames)),
    /** A process from before the last reload still has clients, and no `hard-stop-after` ends it. */
    oldProcess: z.boolean()
  },
  journal: {
    /** The first error that HAProxy has logged since its last start or reload. */
    firstAlert: z.string().optional()
  },
  sockets: {
    /** TCP addresses and ports of HAProxy. */
    listeners: z.array(z.string()),
    /** HAProxy on this controller listens on port 3306 of the VIP. */
    listensAtVip: z.boolean(),
    /** Another program that listens on port 3306 of the VIP or of all addresses, which keeps HAProxy from it. */
    portHolder: z.string().optional(),

    /** The network on which the statistics page is served. */
    statisticsBound: z.enum(boundWords)
  },
  kernel: {
    /** `net.ipv4.ip_nonlocal_bind` is 1: a process can bind an address that the machine does not have. */
    nonlocalBind: z.boolean(),
    /** It will be 1 after the next boot. */
    nonlocalBindAtBoot: z.boolean(),
    /** HAProxy can start without the VIP, now and after the next boot: by that setting, or by `transparent`. */
    bindsWithoutVip: z.boolean()
  }
}
