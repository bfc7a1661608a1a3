import * as z from 'zod'
import { nodeNames } from '../../../base/topology.ts'
import { boundWords } from '../../debian/sockets.ts'
import { unitFacts } from '../../debian/systemd.ts'
import { loginBarriers } from './broker.ts'
import { problemWords } from './log.ts'
import { serviceQueueWords } from './queues.ts'

export const stateWords = [
  'running',
  /** The broker is starting, or waiting for another node. */
  'booting',
  /** The partition handling has paused the broker, as in a minority. The broker waits for the other nodes. */
  'paused',
  /** The Erlang VM is running without the broker, as after `rabbitmqctl stop_app`. */
  'stopped',
  /** The broker does not answer in time. */
  'hung',
  /** The broker rejects tools that use the cookie in the file. */
  'rejected',
  /** There is no broker. */
  'down'
] as const

const controllers = z.array(z.enum(nodeNames))

const texts = z.array(z.string())

export const rabbitmqFacts = {
  unit: {
    ...unitFacts,
    /** The unit entered its state this many seconds ago. */
    stateSeconds: z.number(),
    restarts: z.number()
  },
  process: {
    running: z.boolean(),
    /** A signal has stopped the process. */
    suspended: z.boolean()
  },
  cookie: {
    /** The beginning of a SHA-256 hash is enough to compare cookies. */
    cookieHash: z.string().optional(),
    cookieOwner: z.string().optional(),
    /** The mode is octal, such as `400`. */
    cookieMode: z.string().optional()
  },
  files: {
    /** The list has the first file of the database that belongs to another user than rabbitmq. */
    foreignFiles: texts,
    /** rabbitmq.conf has this value of `cluster_partition_handling`. */
    filePartitionHandling: z.string().optional(),
    /** The running broker has another value than the file, which is only read at the start. */
    partitionHandlingPending: z.boolean()
  },
  listeners: {
    /** The broker listens for clients on this network. */
    bound: z.enum(boundWords),
    listeners: texts,
    /** This other program listens on port 5672. */
    portHolder: z.string().optional()
  },
  broker: {
    /** The running broker accepts the cookie in the file, which it only reads at the start. */
    cookieInUse: z.boolean().optional(),

    state: z.enum(stateWords),
    /** The name looks like `rabbit@controller1`. */
    nodeName: z.string().optional(),
    /** The node name is `rabbit@` and the name of the controller. */
    namedAfterHost: z.boolean().optional(),
    /** The version looks like `3.10.8`. */
    runningVersion: z.string().optional(),

    /** This node sees these nodes of the cluster. */
    members: texts.optional(),
    memberCount: z.number().optional(),
    runningMembers: texts.optional(),
    /** A network partition has separated these nodes from this node. The data of the two sides may differ. */
    partitions: texts.optional(),
    /** The running broker has this `cluster_partition_handling`, such as `ignore`, `pause_minority` or `autoheal`. */
    partitionHandling: z.string().optional(),
    /** The partition handling pauses a broker that sees no other broker. */
    pausesAlone: z.boolean().optional(),
    /** An alarm of this node (`disk`, `memory` or `file_descriptor_limit`) blocks publishers. */
    alarms: texts.optional(),

    /** This policy applies to the queues of OpenStack services. */
    servicePolicy: z.string().optional(),
    /** A policy asks for mirrored queues, and the running version has none, as after an upgrade to 4.0. */
    mirroringGone: z.boolean().optional(),
    /** A policy asks for mirrored queues, but does not match the queues of services. */
    policyMisses: z.boolean().optional(),
    /** Services on this controller get this kind of queue when they declare a durable queue. */
    serviceQueues: z.enum(serviceQueueWords).optional(),
    /** This configuration asks for the worst kind of queue. */
    queuesFile: z.string().optional(),

    queues: texts.optional(),
    quorumQueues: texts.optional(),
    replicatedQueues: texts.optional(),
    singleQueues: texts.optional(),
    unsynchronisedQueues: texts.optional(),
    incompleteQueues: texts.optional(),
    droppingQueues: texts.optional(),
    leaders: texts.optional(),

    users: texts.optional(),
    /** These users have all permissions in the virtual host `/`. */
    permitted: texts.optional(),
    /** These users have fewer permissions, given as configure, write and read: `openstack: '.*' '' '.*'`. */
    limitedPermissions: texts.optional(),
    /** These users have no permissions in the virtual host `/`. */
    unpermitted: texts.optional(),
    /** The user `guest`, with its well-known password, may connect from other machines. */
    guestOpen: z.boolean().optional(),
    /** The broker refuses the services for this reason, although their password is right. */
    loginBarrier: z.enum(['none', ...loginBarriers])
  },
  log: {
    /** The log of the last three minutes has these known errors. */
    problems: z.array(z.enum(problemWords)),
    /** The broker printed this message about its last failed start. */
    startErrors: texts
  },
  service: {
    /** The other facts are about this file, which is the first file with the worst mistake. */
    transportFile: z.string().optional(),
    /** The service cannot parse this line, which is given with its number, and so does not start. */
    brokenLine: z.string().optional(),
    transportFileLoads: z.boolean(),
    transportServers: texts,
    transportControllers: controllers,
    transportMissing: controllers,
    /** These servers are no broker of a controller, because they have another host or another port. */
    transportStrangers: texts,
    transportUsers: texts,
    transportVirtualHost: z.string().optional(),
    /** The broker refuses the user and password of these servers, given as `USER at HOST:PORT`. */
    transportRefused: texts,
    /** The broker accepts the users and passwords in `transport_url`. */
    transportAccepted: z.boolean().optional()
  },
  neighbours: {
    /** These ports of other controllers do not answer, such as `controller2:25672`. */
    silentPorts: texts
  }
}
