// The facts about Corosync that checks can expect.

import * as z from 'zod'
import { nodeNames } from '../../../common/topology.ts'
import { unitFacts } from '../../debian/systemd.ts'

export const corosyncFacts = {
  unit: unitFacts,
  processes: {
    /** A signal has stopped the process: it does not answer, and the other nodes consider this one lost. */
    suspended: z.boolean()
  },
  file: {
    /** corosync can parse its file. */
    wellFormed: z.boolean(),
    /** The first line that it cannot parse, with its number. */
    brokenLine: z.string().optional(),
    /**
     * The file is still the one of Debian's package: a cluster of one node on the loopback address, which is always
     * quorate.
     */
    stock: z.boolean(),
    clusterName: z.string().optional(),
    cipher: z.string().optional(),
    hash: z.string().optional(),
    /** Cipher and hash are set: packets are encrypted and signed. */
    encrypted: z.boolean(),
    /** `corosync_votequorum`, or another value of `quorum.provider`. */
    provider: z.string().optional(),
    /** `expected_votes` is below 3. A running cluster raises it, but a controller that starts alone does not. */
    expectsFewerVotes: z.boolean(),
    /** Nodes in the file, each with identifier, name and addresses. */
    nodeList: z.array(z.string()),
    /** Controllers whose entry has their management address, or their name, which resolves to it. */
    onManagement: z.array(z.enum(nodeNames)),
    /** Controllers whose entry has their cluster address. */
    onCluster: z.array(z.enum(nodeNames)),
    /** Entries that are none of the controllers: each of them counts as a vote that is expected. */
    strangers: z.array(z.string()),
    /** Entries with the name of one controller and an address of another machine. */
    misplaced: z.array(z.string()),
    /** No entry has an address of this controller. */
    ownEntryMissing: z.boolean(),
    /** Settings of `totem` that are no defaults and have to be the same on all nodes. */
    totemSettings: z.array(z.string()),
    /** The same for `quorum`. */
    quorumSettings: z.array(z.string()),
    /** A digest of the settings that all nodes have to share. */
    digest: z.string().optional(),
    /** Settings with another value in the running corosync than in the file. */
    notLoaded: z.array(z.string()),
    /** Those of them that a reload refuses or ignores. */
    notReloadable: z.array(z.string())
  },
  validation: {
    /** The errors that corosync finds in its file as it is now: it will not load it, nor start with it. */
    configurationErrors: z.array(z.string())
  },
  key: {
    keyPresent: z.boolean(),
    /** SHA-256, shortened; the key itself never leaves the controller. */
    keyHash: z.string().optional(),
    /** Octal, such as `400`. */
    keyMode: z.string().optional(),
    keyOwner: z.string().optional()
  },
  members: {
    /** Members of the cluster, by the name of the controller if the address belongs to one. */
    members: z.array(z.string()).optional(),
    /** The token time-out that corosync computed, in milliseconds: a node that is silent for so long is lost. */
    token: z.number().optional()
  },
  quorum: {
    /** corosync answers `corosync-cmapctl`. */
    answers: z.boolean(),
    /** votequorum is running. */
    votequorum: z.boolean(),
    quorate: z.boolean().optional(),
    votes: z.number().optional(),
    expectedVotes: z.number().optional(),
    /** Votes that a partition needs to be quorate. */
    quorum: z.number().optional()
  },
  links: {
    /** Addresses of this node, one for each link. */
    boundAddresses: z.array(z.string()).optional(),
    /** Controllers that are connected over the management network, including this one. */
    managementLink: z.array(z.enum(nodeNames)).optional(),
    /** Controllers that are connected over the cluster network, including this one. */
    clusterLink: z.array(z.enum(nodeNames)).optional()
  },
  log: {
    /** The first error since the last start, in the log of a corosync that has exited. */
    startError: z.string().optional(),
    /** According to its recent log, it cannot decrypt the packets of other nodes. */
    rejectsPackets: z.boolean()
  }
}
