import * as z from 'zod'
import { nodeNames } from '../../../base/topology.ts'
import { boundWords } from '../../debian/sockets.ts'
import { unitFacts } from '../../debian/systemd.ts'
import { lackWords } from './configuration.ts'
import { problemWords } from './log.ts'
import { clusterWords, loginResults, stateWords } from './status.ts'

export const transferWords = ['none', 'receiving', 'sending'] as const

export const galeraFacts = {
  unit: {
    ...unitFacts,
    /** The state is in systemd's words, such as enabled, disabled or masked. */
    enabledState: z.string(),
    restarts: z.number()
  },
  socket: {
    /** `mariadb.socket` is enabled, so systemd listens on port 3306 from boot. A missing unit gives false. */
    socketEnabled: z.boolean()
  },
  processes: {
    running: z.boolean(),
    /** A signal has stopped the process: its clients hang, and the cluster removes the node after a while. */
    suspended: z.boolean(),
    /** The processes `wsrep_sst_*` show this direction of a state snapshot transfer. */
    transfer: z.enum(transferWords)
  },
  configuration: {
    /** The facts of this section describe the settings that a server started now would read (`my_print_defaults`). */
    configuredOn: z.boolean(),
    /** This error is the first that `my_print_defaults` prints. */
    configurationError: z.string().optional(),
    configuredProvider: z.string().optional(),
    configuredName: z.string().optional(),
    configuredAddress: z.string().optional(),
    /** `wsrep_cluster_address` names these controllers. */
    configuredMembers: z.array(z.enum(nodeNames)),
    /** These hosts in `wsrep_cluster_address` are no controllers. */
    configuredStrangers: z.array(z.string()),
    /** This node is configured with the name or address of these other controllers. */
    configuredAs: z.array(z.enum(nodeNames)),
    configuredMethod: z.string(),
    /** The configured state transfer needs these programs and credentials, and does not have them. */
    transferLacks: z.array(z.enum(lackWords)),
    /** The value is a hash of `wsrep_sst_auth`, or `none`. */
    transferCredentials: z.string(),
    /** The last `bind-address`, which is the one that counts, is on this network. */
    configuredBound: z.enum(boundWords),
    /** The list has every `bind-address`, in the order in which the server reads them. */
    bindAddresses: z.array(z.string()),
    /** A later `bind-address` overrides the line with this controller's management address. */
    bindOverridden: z.boolean(),
    /** The server does not read these option groups with wsrep settings, such as `[client]`. */
    ignoredGroups: z.array(z.string()),
    /** The server does not read these files with wsrep settings. */
    ignoredFiles: z.array(z.string()),
    /** The server reads a `wsrep_provider_options` at each of these files and lines. */
    providerOptionsAt: z.array(z.string()),
    /** A later `wsrep_provider_options` has replaced these options without repeating them. */
    lostProviderOptions: z.array(z.string())
  },
  saved: {
    /** The `uuid` in `grastate.dat` names the cluster that this node's data belongs to. */
    savedUuid: z.string().optional(),
    /** A saved uuid exists, so the node has been in a cluster, or has begun one. */
    hasHistory: z.boolean(),
    /** The `seqno` in `grastate.dat` is -1 while the server runs, and after a crash. */
    savedPosition: z.number().optional(),
    safeToBootstrap: z.boolean().optional(),
    /** `gvwstate.dat` exists. It names the members of the last primary component, so that they can restore it. */
    savedView: z.boolean()
  },
  listeners: {
    /** Port 3306 listens on this network. */
    bound: z.enum(boundWords),
    listeners: z.array(z.string()),
    /** Port 4567 listens on this network. */
    groupBound: z.enum(boundWords),
    groupListeners: z.array(z.string())
  },
  status: {
    answer: z.enum(loginResults),
    /** This fact and the next facts come from the variables of the running server. */
    wsrepOn: z.boolean().optional(),
    /** `wsrep_provider_name` is not empty. */
    providerLoaded: z.boolean().optional(),
    /** `wsrep_ready` says that the node accepts queries. */
    ready: z.boolean().optional(),
    clusterStatus: z.enum(clusterWords).optional(),
    /** `wsrep_cluster_size` counts the nodes in this node's component. */
    clusterSize: z.number().optional(),
    /** The bootstrap creates `wsrep_cluster_state_uuid`. Nodes with different uuids are in different clusters. */
    stateUuid: z.string().optional(),
    /** The state comes from `wsrep_local_state_comment`. */
    localState: z.enum(stateWords).optional(),
    nodeName: z.string().optional(),
    /** The address is `wsrep_node_address`, or else the provider's `base_host`. */
    nodeAddress: z.string().optional(),
    nodeNetwork: z.enum(boundWords).optional(),
    /** With `wsrep_desync`, the node does not take part in flow control. */
    desynced: z.boolean().optional(),
    readOnly: z.boolean().optional(),
    /** `wsrep_reject_queries` is not NONE. */
    rejectsQueries: z.boolean().optional(),
    binlogFormat: z.string().optional(),
    defaultEngine: z.string().optional(),
    /** The value 2 of `innodb_autoinc_lock_mode` means interleaved. */
    autoIncrementLockMode: z.number().optional(),
    /** With `innodb_flush_log_at_trx_commit` at 1, no commit is lost if all nodes lose power. */
    flushAtCommit: z.number().optional(),
    /** The list omits the system's databases, and is undefined outside of the primary component. */
    databases: z.array(z.string()).optional(),
    /** An account has the form `user@host`. */
    accounts: z.array(z.string()).optional(),
    /** The password hash of `openstack@%` begins so. A salted hash or a missing account gives `not-comparable`. */
    serviceHash: z.string()
  },
  peers: {
    /** The connections to the other controllers use this network. */
    groupNetwork: z.enum(boundWords),
    /** These other controllers are not connected, although their port 4567 is open. */
    openAt: z.array(z.enum(nodeNames)),
    /** These other controllers refuse connections on port 4567. */
    refusedBy: z.array(z.enum(nodeNames)),
    /** These other controllers do not answer on port 4567. */
    silentAt: z.array(z.enum(nodeNames))
  },
  transfer: {
    /** A state transfer began some time ago, and there is no connection for it (port 4444). */
    transferStuck: z.boolean()
  },
  log: {
    /** The log has these known errors since the last start, and the node has not joined the cluster since. */
    problems: z.array(z.enum(problemWords)),
    /** These errors, word for word, are the first of the last start that had errors. */
    errors: z.array(z.string()),
    /** The last full copy that this node gave to another node failed with this message. */
    donorError: z.string().optional()
  },
  validation: {
    /** The server itself finds these errors in its files. Each has its file and line. */
    complaints: z.array(z.string()),
    unknownOptions: z.array(z.string())
  }
}
