// The facts about chrony that checks can expect.

import * as z from 'zod'
import { nodeNames } from '../../../common/topology.ts'
import { unitFacts } from '../../debian/systemd.ts'
import { ntpAnswerWords } from './ntp.ts'
import { leapWords, referenceWords } from './tracking.ts'

/** How chronyd treats the clock of its machine. */
export const clockWords = ['steered', 'watched', 'neglected', 'forbidden'] as const

/** The state of a source; `not-asked`: chronyd does not have this source. */
export const sourceWords = [
  'selected',
  'combined',
  'not-combined',
  'falseticker',
  'variable',
  'unusable',
  'unreachable',
  'not-asked'
] as const

/** Whether the directive `local` is set, and with which option. */
export const localWords = ['absent', 'alone', 'orphan'] as const

const controllers = z.array(z.enum(nodeNames))

export const chronyFacts = {
  unit: {
    ...unitFacts,
    /** systemd's word: enabled, disabled, masked … */
    enabledState: z.string(),
    /** `-x` is set, but in a place that the unit does not read. */
    optionIgnored: z.boolean()
  },
  processes: {
    running: z.boolean(),
    /** systemd did not start it. */
    startedByHand: z.boolean(),
    /** A signal has stopped the process: it keeps its sockets and does not answer. */
    suspended: z.boolean()
  },
  options: {
    /**
     * `steered`: chronyd corrects the clock. `watched`: in a container, with `-x`, it measures and serves time but
     * leaves the clock to the host. `neglected`: the same on a machine that has its own clock. `forbidden`: in a
     * container without `-x`, it exits because the kernel does not let it set the clock.
     */
    clock: z.enum(clockWords),
    /** The options of the running chronyd, or of its next start. */
    options: z.string()
  },
  configuration: {
    /** The error in its files (`chronyd -p`). */
    configurationError: z.string().optional(),
    /** `server` and `pool` in the files, with the port: `10.77.0.1:1123`. */
    fileServers: z.array(z.string()),
    /** The subnets of `allow` in the files; `all` for an `allow` without a subnet. */
    fileAllows: z.array(z.string()),
    /** Each `deny` that shuts out a controller for which there is an `allow`. */
    fileDenials: z.array(z.string()),
    /** The stratum of `local` in the files; 10 is the default. */
    localStratum: z.number().optional(),
    /**
     * The directive `local`. With the option `orphan`, servers without a source agree on one of them as the
     * reference.
     */
    local: z.enum(localWords).optional()
  },
  changes: {
    /** A file has changed since chronyd started. chronyd reads its files only at the start. */
    restartNeeded: z.boolean()
  },
  daemon: {
    /** chronyd answers chronyc within a second. */
    answers: z.boolean(),
    /**
     * The source that the clock is synchronised to (`chronyc tracking`). `own-clock`: itself, by the directive
     * `local`; the leap status is normal then, too.
     */
    reference: z.enum(referenceWords).optional(),
    /** The address of that source, if it has one. */
    referenceAddress: z.string().optional(),
    /** Distance from a reference clock; 0: not synchronised. `local` gives 10 by default. */
    stratum: z.number().optional(),
    leap: z.enum(leapWords).optional(),
    /** All sources, by the names in the configuration (`chronyc -N sources -a`). */
    sources: z.array(z.string()).optional(),
    sourceState: z.enum(sourceWords).optional(),
    /** Its reach register: the last eight requests as octal digits. 377: all were answered, 0: none. */
    sourceReach: z.string().optional(),
    /** The port of the lab host that chronyd sends requests to. */
    sourcePort: z.number().optional(),
    /** Sources that are neither the lab host nor a controller, nor a misspelt controller. */
    strangers: z.array(z.string()).optional(),
    /** Unknown source names that resemble the name of a controller. */
    misspelt: z.array(z.string()).optional(),
    partnersMissing: controllers.optional(),
    /** Controllers among the sources that answered none of the last eight requests. */
    partnersSilent: controllers.optional(),
    /** Controllers that this one serves time to (`chronyc accheck`). */
    allowed: controllers.optional(),
    /** It serves time to every address. */
    open: z.boolean().optional()
  },
  answers: {
    /** Controllers that answer an NTP request to their management address. */
    servedBy: controllers,
    /** Controllers where no program listens on the NTP port. */
    refusedBy: controllers,
    /** Controllers that do not answer: they do not allow this client, or a firewall drops the packets. */
    silent: controllers,
    /** The answer of the lab host's time source, whether chronyd uses it or not. */
    timeSource: z.enum(ntpAnswerWords)
  },
  journal: {
    /** The error with which chronyd exited, from the journal. */
    lastError: z.string().optional(),
    /** The first error since the last start, unless `chronyd -p` says the same. */
    firstError: z.string().optional()
  },
  fragments: {
    /** Files with sources that chronyd does not have, because the name does not end in `.sources`. */
    misnamedSources: z.array(z.string()),
    /** Files with `allow` or `local` that chronyd does not have, because the name does not end in `.conf`. */
    misnamedSettings: z.array(z.string()),
    /** Files with a last source that chronyd does not have, because its line has no end. */
    unfinishedSources: z.array(z.string()),
    /** Files with sources that the user of chronyd may not read. */
    lockedSources: z.array(z.string()),
    /** Errors in the files of `sources.d`. The daemon skips such lines without a word. */
    rejected: z.array(z.string())
  }
}
