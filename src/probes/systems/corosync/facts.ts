import * as z from 'zod'
import { nodeNames } from '../../../base/topology.ts'
import { unitFacts } from '../../debian/systemd.ts'

export const corosyncFacts = {
  unit: unitFacts,
  processes: {
    /** A signal has stopped the process, so it does not answer, and the other nodes consider this node lost. */
    suspended: z.boolean()
  },
  file: {
    /** corosync can parse its file. */
    wellFormed: z.boolean(),
    /** corosync cannot parse this line, which is given with its number. */
    brokenLine: z.string().optional(),
    /** The file is still Debian's: a cluster of one node on the loopback address, which is always quorate. */
    stock: z.boolean(),
    clusterName: z.string().optional(),
    cipher: z.string().optional(),
    hash: z.string().optional(),
    /** Cipher and hash are set: packets are encrypted and signed. */
    encrypted: z.boolean(),
    /** The value of `quorum.provider` should be `corosync_votequorum`. */
    provider: z.string().optional(),
    /** `expected_votes` is below 3. A running cluster raises it, but a controller that starts alone does not. */
    expectsFewerVotes: z.boolean(),
    /** The list has the nodes of the file, each with identifier, name and addresses. */
    nodeList: z.array(z.string()),
    /** The entries of these controllers have their management address, or their name, which resolves to it. */
    onManagement: z.array(z.enum(nodeNames)),
    /** The entries of these controllers have their cluster address. */
    onCluster: z.array(z.enum(nodeNames)),
    /** These entries are no controllers, but each counts as an expected vote. */
    strangers: z.array(z.string()),
    /** These entries have the name of one controller and an address of another machine. */
    misplaced: z.array(z.string()),
    /** No entry has an address of this controller. */
    ownEntryMissing: z.boolean(),
    /** These settings of `totem` and of `quorum` are no defaults, and have to be the same on all nodes. */
    totemSettings: z.array(z.string()),
    quorumSettings: z.array(z.string()),
    digest: z.string().optional(),
    /** These settings have another value in the running corosync than in the file. */
    notLoaded: z.array(z.string()),
    /** A reload refuses or ignores these settings of `notLoaded`. */
    notReloadable: z.array(z.string())
  },
  validation: {
    /** corosync finds these errors in its present file, so it will neither load the file nor start with it. */
    configurationErrors: z.array(z.string())
  },
  key: {
    keyPresent: z.boolean(),
    /** The hash is a shortened SHA-256. The key itself never leaves the controller. */
    keyHash: z.string().optional(),
    /** The mode is octal, such as `400`. */
    keyMode: z.string().optional(),
    keyOwner: z.string().optional()
  },
  members: {
    /** A member has the name of a controller if its address belongs to that controller. */
    members: z.array(z.string()).optional(),
    /** corosync has computed this token time-out in milliseconds. A node that is silent for so long is lost. */
    token: z.number().optional()
  },
  quorum: {
    /** corosync answers `corosync-cmapctl`. */
    answers: z.boolean(),
    votequorum: z.boolean(),
    quorate: z.boolean().optional(),
    votes: z.number().optional(),
    expectedVotes: z.number().optional(),
    /** A partition needs this many votes to be quorate. */
    quorum: z.number().optional()
  },
  links: {
    boundAddresses: z.array(z.string()).optional(),
    /** These controllers, including this controller, are connected over the management network. */
    managementLink: z.array(z.enum(nodeNames)).optional(),
    /** These controllers, including this controller, are connected over the cluster network. */
    clusterLink: z.array(z.enum(nodeNames)).optional()
  },
  log: {
    /** This error is the first since the last start, in the log of a corosync that has exited. */
    startError: z.string().optional(),
    /** According to its recent log, corosync cannot decrypt the packets of other nodes. */
    rejectsPackets: z.boolean()
  }
}
