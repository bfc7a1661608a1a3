// The facts about MariaDB and Galera that checks can expect.

import * as z from 'zod'
import { nodeNames } from '../../../common/topology.ts'
import { boundWords } from '../../debian/sockets.ts'
import { unitFacts } from '../../debian/systemd.ts'
import { lackWords } from './configuration.ts'
import { problemWords } from './log.ts'
import { clusterWords, loginResults, stateWords } from './status.ts'

export const transferWords = ['none', 'receiving', 'sending'] as const

export const galeraFacts = {
  unit: {
    ...unitFacts,
    /** systemd's word: enabled, disabled, masked … */
    enabledState: z.string(),
    /** Number of automatic restarts by systemd. */
    restarts: z.number()
  },
  socket: {
    /** `mariadb.socket` is enabled: systemd listens on port 3306 from boot. False if there is no such unit. */
    socketEnabled: z.boolean()
  },
  processes: {
    running: z.boolean(),
    /** A signal has stopped the process: its clients hang, and the cluster removes the node after a while. */
    suspended: z.boolean(),
    /** The direction of a state snapshot transfer, from its processes `wsrep_sst_*`. */
    transfer: z.enum(transferWords)
  },
  configuration: {
    /**
     * `wsrep_on` in the files. Here and below: the settings that a server started now would read
     * (`my_print_defaults`).
     */
    configuredOn: z.boolean(),
    /** The first error of `my_print_defaults`. */
    configurationError: z.string().optional(),
    configuredProvider: z.string().optional(),
    configuredName: z.string().optional(),
    configuredAddress: z.string().optional(),
    /** The controllers in `wsrep_cluster_address`. */
    configuredMembers: z.array(z.enum(nodeNames)),
    /** Hosts in `wsrep_cluster_address` that are no controllers. */
    configuredStrangers: z.array(z.string()),
    /** Other controllers whose name or address this node is configured with. */
    configuredAs: z.array(z.enum(nodeNames)),
    configuredMethod: z.string(),
    /** Programs and credentials that the configured state transfer needs and does not have. */
    transferLacks: z.array(z.enum(lackWords)),
    /** A hash of `wsrep_sst_auth`, or `none`. */
    transferCredentials: z.string(),
    /** The network of the last `bind-address`, which is the one that counts. */
    configuredBound: z.enum(boundWords),
    /** Every `bind-address`, in the order in which the server reads them. */
    bindAddresses: z.array(z.string()),
    /** A `bind-address` with this controller's management address is overridden by a later one. */
    bindOverridden: z.boolean(),
    /** Option groups with wsrep settings that the server does not read, such as `[client]`. */
    ignoredGroups: z.array(z.string()),
    /** Files with wsrep settings that the server does not read. */
    ignoredFiles: z.array(z.string()),
    /** Each `wsrep_provider_options` that the server reads, as file and line. */
    providerOptionsAt: z.array(z.string()),
    /** Options of the provider that a later `wsrep_provider_options` has replaced without repeating them. */
    lostProviderOptions: z.array(z.string())
  },
  saved: {
    /** `uuid` in `grastate.dat`: the cluster that this node's data belongs to. */
    savedUuid: z.string().optional(),
    /** There is such a uuid: the node has been in a cluster, or has begun one. */
    hasHistory: z.boolean(),
    /** `seqno` in `grastate.dat`: -1 while the server runs, and after a crash. */
    savedPosition: z.number().optional(),
    safeToBootstrap: z.boolean().optional(),
    /** `gvwstate.dat` exists. It names the members of the last primary component, so that they can restore it. */
    savedView: z.boolean()
  },
  listeners: {
    /** The network on which port 3306 listens. */
    bound: z.enum(boundWords),
    listeners: z.array(z.string()),
    /** The network on which port 4567 listens. */
    groupBound: z.enum(boundWords),
    groupListeners: z.array(z.string())
  },
  status: {
    /** The result of a login as root over the socket, within 1.5 s. */
    answer: z.enum(loginResults),
    /** `wsrep_on` of the running server. */
    wsrepOn: z.boolean().optional(),
    /** `wsrep_provider_name` is not empty. */
    providerLoaded: z.boolean().optional(),
    /** `wsrep_ready`: the node accepts queries. */
    ready: z.boolean().optional(),
    /** `wsrep_cluster_status`. */
    clusterStatus: z.enum(clusterWords).optional(),
    /** `wsrep_cluster_size`: number of nodes in this node's component. */
    clusterSize: z.number().optional(),
    /** `wsrep_cluster_state_uuid`: created by the bootstrap. Nodes with different ones are in different clusters. */
    stateUuid: z.string().optional(),
    /** `wsrep_local_state_comment`. */
    localState: z.enum(stateWords).optional(),
    /** `wsrep_node_name` of the running server. */
    nodeName: z.string().optional(),
    /** `wsrep_node_address`, or the provider's `base_host` if it is not set. */
    nodeAddress: z.string().optional(),
    /** The network of that address. */
    nodeNetwork: z.enum(boundWords).optional(),
    /** `wsrep_desync`: the node does not take part in flow control. */
    desynced: z.boolean().optional(),
    /** `read_only` */
    readOnly: z.boolean().optional(),
    /** `wsrep_reject_queries` is not NONE. */
    rejectsQueries: z.boolean().optional(),
    /** `binlog_format` of the running server. */
    binlogFormat: z.string().optional(),
    /** `default_storage_engine` of the running server. */
    defaultEngine: z.string().optional(),
    /** `innodb_autoinc_lock_mode` of the running server: 2 is interleaved. */
    autoIncrementLockMode: z.number().optional(),
    /** `innodb_flush_log_at_trx_commit` of the running server. With 1 no commit is lost if all nodes lose power. */
    flushAtCommit: z.number().optional(),
    /** Databases without those of the system. Undefined outside of the primary component. */
    databases: z.array(z.string()).optional(),
    /** Accounts as `user@host`. */
    accounts: z.array(z.string()).optional(),
    /** The beginning of the password hash of `openstack@%`; `not-comparable` for a salted one, and without the account. */
    serviceHash: z.string()
  },
  peers: {
    /** The network of these connections. */
    groupNetwork: z.enum(boundWords),
    /** Other controllers that are not connected, although their port 4567 is open. */
    openAt: z.array(z.enum(nodeNames)),
    /** Other controllers whose port 4567 refuses connections. */
    refusedBy: z.array(z.enum(nodeNames)),
    /** Other controllers that do not answer on port 4567. */
    silentAt: z.array(z.enum(nodeNames))
  },
  transfer: {
    /** A state transfer began some time ago, and there is no connection for it (port 4444). */
    transferStuck: z.boolean()
  },
  log: {
    /** Known errors in the log since the last start, unless the node has joined the cluster since. */
    problems: z.array(z.enum(problemWords)),
    /** The first errors since the last start that had any, word for word. */
    errors: z.array(z.string()),
    /** Why the last full copy that this node gave to another one failed, word for word. */
    donorError: z.string().optional()
  },
  validation: {
    /** The errors that the server itself finds in its files, word for word, with file and line. */
    complaints: z.array(z.string()),
    /** Options in its files that the server does not know. */
    unknownOptions: z.array(z.string())
  }
}
