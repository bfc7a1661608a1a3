import * as z from 'zod'
import { nodeNames } from '../../../base/topology.ts'
import { boundWords } from '../../debian/sockets.ts'
import { healthCheckWords } from './configuration.ts'

/** These words give the result of `haproxy -c`, or the reason why there is no result. */
export const configurationWords = ['valid', 'invalid', 'absent', 'too-long', 'unanswered'] as const

export const socketWords = ['answered', 'not-configured', 'absent', 'refused', 'silent', 'not-understood'] as const

export const starterWords = ['pacemaker', 'systemd', 'both', 'nobody'] as const

export const haproxyFacts = {
  unit: {
    active: z.boolean(),
    /** The state is in systemd's words, such as active, activating, inactive or failed. */
    activeState: z.string(),
    enabled: z.boolean(),
    restarts: z.number(),
    /** These programs start HAProxy, now and at the next boot. */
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
    /** The database's proxy is bound to the VIP or to all addresses. */
    takesVip: z.boolean(),
    databaseMode: z.string().optional(),
    databaseBalance: z.string().optional(),
    /** The databases of these controllers are among the proxy's servers, in the order of the file. */
    databaseServers: z.array(z.enum(nodeNames)),
    /** These servers are no database of a controller. */
    databaseStrangers: z.array(z.string()),
    /** This number counts the servers that are not `backup`. */
    activeServers: z.number(),
    healthCheck: z.enum(healthCheckWords).optional(),
    /** The port is set only if the health checks of all servers use the same port. */
    healthCheckPort: z.number().optional(),
    uncheckedServers: z.array(z.string()),
    /** All servers have `on-marked-down shutdown-sessions`: connections to a server are closed when it goes down. */
    cutsWhenDown: z.boolean().optional(),
    /** A connection to the database may be idle for this many seconds, or with 0 for ever. */
    idleTimeout: z.number().optional(),
    idleForever: z.boolean().optional(),
    /** HAProxy waits this many seconds for a connection to a database, or with 0 as long as TCP does. */
    connectTimeout: z.number().optional(),

    /** This proxy has port 8774 of the VIP, or else of any address. The next facts are about this proxy. */
    apiProxy: z.string().optional(),
    /** The APIs of these controllers are among the proxy's active servers, in the order of their names. */
    apiControllers: z.array(z.enum(nodeNames)),
    /** These servers are no API of a controller. */
    apiStrangers: z.array(z.string()),
    apiHealthCheck: z.enum(healthCheckWords).optional(),
    apiChecksDatabase: z.boolean(),
    apiUncheckedServers: z.array(z.string()),
    /** Several proxies listen on each of these addresses. An entry also has the names of the proxies. */
    boundTwice: z.array(z.string()),
    deadEnds: z.array(z.string()),
    /** These time limits and intervals are less than 100 ms. */
    tinyTimes: z.array(z.string()),
    statisticsPort: z.number().optional(),
    /** The statistics page asks for a password. */
    statisticsProtected: z.boolean()
  },
  validity: {
    configuration: z.enum(configurationWords),
    /** This error is the first that `haproxy -c` prints. */
    complaint: z.string().optional()
  },
  remarks: {
    /** The list has all errors and warnings of `haproxy -c`, with their files and lines. */
    remarks: z.array(z.string()).optional()
  },
  state: {
    /** A request to the statistics socket had this result. */
    socket: z.enum(socketWords),
    /** The state of the database backend is `UP` or `DOWN`. */
    backendState: z.string().optional(),
    upServers: z.array(z.enum(nodeNames)).optional(),
    downServers: z.array(z.enum(nodeNames)).optional(),
    /** An entry has a server's state, check and code, such as `controller1: UP L7OK 200`. */
    serverStates: z.array(z.string()).optional(),
    /** Failed health checks had these results, such as `L7STS`. HAProxy shows no codes while it asks again. */
    failedChecks: z.array(z.string()).optional(),
    /** These servers go down and up again and again. An entry also has the number of times. */
    flapping: z.array(z.string()),
    /** Clients are sent to these controllers now. */
    serving: z.array(z.enum(nodeNames)).optional(),
    /**
     * This many databases have clients at the same time while all are up. The number follows from the servers that the
     * running HAProxy has loaded, or from the file if HAProxy does not run.
     */
    writers: z.number(),
    /** This many databases have clients at the same time after the preferred databases have failed. */
    nextWriters: z.number(),
    /** HAProxy chooses among these controllers while all databases are up. */
    preferred: z.array(z.enum(nodeNames)),
    /** This many databases take over if the other databases fail. */
    reserves: z.number(),
    /** An operator has taken these databases out, so HAProxy sends nobody there until they are put back. */
    maintained: z.array(z.enum(nodeNames)).optional(),
    /** The names of these servers have led HAProxy to addresses that no controller has. */
    misled: z.array(z.string()).optional(),
    /** HAProxy accepts this many connections to the database at the same time. */
    connectionLimit: z.number().optional(),
    /** Both lists are empty if the running HAProxy has no proxy for the API. */
    apiUpServers: z.array(z.enum(nodeNames)).optional(),
    apiDownServers: z.array(z.enum(nodeNames)).optional(),
    /** An entry has a server's state, check and code, such as `controller1: UP L7OK 200`. */
    apiServerStates: z.array(z.string()).optional()
  },
  clients: {
    /** These databases still have clients, which also write, although HAProxy sends new clients elsewhere. */
    strayClients: z.array(z.enum(nodeNames)),
    /** A process from before the last reload still has clients, and no `hard-stop-after` ends it. */
    oldProcess: z.boolean()
  },
  journal: {
    /** This error is the first that HAProxy has logged since its last start or reload. */
    firstAlert: z.string().optional()
  },
  sockets: {
    listeners: z.array(z.string()),
    /** HAProxy on this controller listens on port 3306 of the VIP. */
    listensAtVip: z.boolean(),
    /** This other program listens on port 3306 of the VIP or of all addresses, so HAProxy cannot. */
    portHolder: z.string().optional(),

    /** The statistics page is served on this network. */
    statisticsBound: z.enum(boundWords)
  },
  kernel: {
    /** `net.ipv4.ip_nonlocal_bind` is 1: a process can bind an address that the machine does not have. */
    nonlocalBind: z.boolean(),
    /** The setting will be 1 after the next boot. */
    nonlocalBindAtBoot: z.boolean(),
    /** HAProxy can start without the VIP, now and after the next boot: by that setting, or by `transparent`. */
    bindsWithoutVip: z.boolean()
  }
}
