// The facts about RabbitMQ that checks can expect.

import * as z from 'zod'
import { nodeNames } from '../../../common/topology.ts'
import { boundWords } from '../../debian/sockets.ts'
import { unitFacts } from '../../debian/systemd.ts'
import { loginBarriers } from './broker.ts'
import { problemWords } from './log.ts'
import { serviceQueueWords } from './queues.ts'

/** The state of a broker. */
export const stateWords = [
  'running',
  /** It is starting, or waiting for another node. */
  'booting',
  /** Its partition handling has paused it, as in a minority: it waits for the other nodes. */
  'paused',
  /** The Erlang VM is running without the broker, as after `rabbitmqctl stop_app`. */
  'stopped',
  /** It does not answer in time. */
  'hung',
  /** It rejects tools that use the cookie in the file. */
  'rejected',
  /** There is no broker. */
  'down'
] as const

const controllers = z.array(z.enum(nodeNames))

const texts = z.array(z.string())

export const rabbitmqFacts = {
  unit: {
    ...unitFacts,
    /** Seconds since the unit entered this state. */
    stateSeconds: z.number(),
    /** Number of automatic restarts by systemd. */
    restarts: z.number()
  },
  process: {
    running: z.boolean(),
    /** A signal has stopped the process. */
    suspended: z.boolean()
  },
  cookie: {
    /** The beginning of a SHA-256 hash, for comparison. */
    cookieHash: z.string().optional(),
    cookieOwner: z.string().optional(),
    /** Octal, such as `400`. */
    cookieMode: z.string().optional()
  },
  files: {
    /** The first file of the database that belongs to another user than rabbitmq. */
    foreignFiles: texts,
    /** `cluster_partition_handling` of rabbitmq.conf. */
    filePartitionHandling: z.string().optional(),
    /** The running broker has another value than the file, which is only read at the start. */
    partitionHandlingPending: z.boolean()
  },
  listeners: {
    /** The network on which the broker listens for clients. */
    bound: z.enum(boundWords),
    /** TCP addresses and ports of the broker. */
    listeners: texts,
    /** Another program on port 5672. */
    portHolder: z.string().optional()
  },
  broker: {
    /** The running broker accepts the cookie in the file, which it only reads at the start. */
    cookieInUse: z.boolean().optional(),

    state: z.enum(stateWords),
    /** Such as `rabbit@controller1`. */
    nodeName: z.string().optional(),
    /** The node name is `rabbit@` and the name of the controller. */
    namedAfterHost: z.boolean().optional(),
    /** Version of the running broker, such as `3.10.8`. */
    runningVersion: z.string().optional(),

    /** Nodes of the cluster, as this node sees it. */
    members: texts.optional(),
    memberCount: z.number().optional(),
    runningMembers: texts.optional(),
    /** Nodes that a network partition separated from this one. The data of the two sides may differ. */
    partitions: texts.optional(),
    /** `cluster_partition_handling` of the running broker: `ignore`, `pause_minority`, `autoheal` … */
    partitionHandling: z.string().optional(),
    /** The partition handling pauses a broker that sees no other one. */
    pausesAlone: z.boolean().optional(),
    /** Alarms of this node: `disk`, `memory`, `file_descriptor_limit`. An alarm blocks publishers. */
    alarms: texts.optional(),

    /** The policy that applies to the queues of OpenStack services. */
    servicePolicy: z.string().optional(),
    /** A policy asks for mirrored queues, and the running version has none, as after an upgrade to 4.0. */
    mirroringGone: z.boolean().optional(),
    /** A policy asks for mirrored queues, but does not match the queues of services. */
    policyMisses: z.boolean().optional(),
    /** The kind of queue that services on this controller get when they declare a durable one. */
    serviceQueues: z.enum(serviceQueueWords).optional(),
    /** The configuration that asks for the worst kind of queue. */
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
    /** Users with all permissions in the virtual host `/`. */
    permitted: texts.optional(),
    /** `openstack: '.*' '' '.*'`: the other users with permissions there, and their patterns for configure, write and read. */
    limitedPermissions: texts.optional(),
    /** Users without permissions in the virtual host `/`. */
    unpermitted: texts.optional(),
    /** The user `guest`, with its well-known password, may connect from other machines. */
    guestOpen: z.boolean().optional(),
    /** Why the broker refuses the services although their password is right. */
    loginBarrier: z.enum(['none', ...loginBarriers])
  },
  log: {
    /** Known errors in the log of the last three minutes. */
    problems: z.array(z.enum(problemWords)),
    /** The broker's message about its last failed start. */
    startErrors: texts
  },
  service: {
    /** The file that the other facts are about: the first one with the worst mistake. */
    transportFile: z.string().optional(),
    /** The first line that the service cannot parse, with its number: it does not start with such a file. */
    brokenLine: z.string().optional(),
    transportFileLoads: z.boolean(),
    transportServers: texts,
    transportControllers: controllers,
    transportMissing: controllers,
    /** Servers that are no broker of a controller: another host, or another port. */
    transportStrangers: texts,
    transportUsers: texts,
    transportVirtualHost: z.string().optional(),
    /** Servers whose user and password the broker refuses, as `USER at HOST:PORT`. */
    transportRefused: texts,
    /** The broker accepts the users and passwords in `transport_url`. */
    transportAccepted: z.boolean().optional()
  },
  neighbours: {
    /** Ports of other controllers that do not answer, such as `controller2:25672`. */
    silentPorts: texts
  }
}
