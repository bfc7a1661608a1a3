import * as z from 'zod'
import { nodeNames } from '../../../base/topology.ts'
import { unitFacts } from '../../debian/systemd.ts'
import { ntpAnswerWords } from './ntp.ts'
import { leapWords, referenceWords } from './tracking.ts'

/** These words say how chronyd treats the clock of its machine. */
export const clockWords = ['steered', 'watched', 'neglected', 'forbidden'] as const

/** These words describe the state of a source. `not-asked` means that chronyd does not have the source. */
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

export const localWords = ['absent', 'alone', 'orphan'] as const

const controllers = z.array(z.enum(nodeNames))

export const chronyFacts = {
  unit: {
    ...unitFacts,
    /** The state is in systemd's words, such as enabled, disabled or masked. */
    enabledState: z.string(),
    /** `-x` is set, but in a place that the unit does not read. */
    optionIgnored: z.boolean()
  },
  processes: {
    running: z.boolean(),
    /** systemd did not start the process. */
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
    /** The running chronyd has these options, or will have them at its next start. */
    options: z.string()
  },
  configuration: {
    /** `chronyd -p` has found this error in the files. */
    configurationError: z.string().optional(),
    /** The list has each `server` and `pool` of the files, with the port, as in `10.77.0.1:1123`. */
    fileServers: z.array(z.string()),
    /** The list has the subnets of `allow` in the files, and `all` for an `allow` without a subnet. */
    fileAllows: z.array(z.string()),
    /** Each of these `deny` lines shuts out a controller for which there is an `allow`. */
    fileDenials: z.array(z.string()),
    /** The directive `local` in the files has this stratum. The default is 10. */
    localStratum: z.number().optional(),
    /** With the option `orphan` of `local`, servers without a source agree on one of them as the reference. */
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
     * The clock is synchronised to this source (`chronyc tracking`). With `own-clock`, chronyd follows itself by the
     * directive `local`, and the leap status is normal, too.
     */
    reference: z.enum(referenceWords).optional(),
    referenceAddress: z.string().optional(),
    /** The stratum is the distance from a reference clock, and 0 if unsynchronised. `local` gives 10 by default. */
    stratum: z.number().optional(),
    leap: z.enum(leapWords).optional(),
    /** The sources have the names of the configuration (`chronyc -N sources -a`). */
    sources: z.array(z.string()).optional(),
    sourceState: z.enum(sourceWords).optional(),
    /** The reach register shows the last eight requests in octal. With 377 all were answered, and with 0 none. */
    sourceReach: z.string().optional(),
    /** chronyd sends its requests to this port of the lab host. */
    sourcePort: z.number().optional(),
    /** These sources are neither the lab host nor a controller, nor a misspelt controller. */
    strangers: z.array(z.string()).optional(),
    /** These unknown names of sources resemble the name of a controller. */
    misspelt: z.array(z.string()).optional(),
    partnersMissing: controllers.optional(),
    /** These controllers are sources, and answered none of the last eight requests. */
    partnersSilent: controllers.optional(),
    /** This controller serves time to these controllers (`chronyc accheck`). */
    allowed: controllers.optional(),
    /** chronyd serves time to every address. */
    open: z.boolean().optional()
  },
  answers: {
    /** These controllers answer an NTP request to their management address. */
    servedBy: controllers,
    /** On these controllers, no program listens on the NTP port. */
    refusedBy: controllers,
    /** These controllers do not answer: they do not allow this client, or a firewall drops the packets. */
    silent: controllers,
    /** The lab host's time source gave this answer, whether chronyd uses that source or not. */
    timeSource: z.enum(ntpAnswerWords)
  },
  journal: {
    /** According to the journal, chronyd exited with this error. */
    lastError: z.string().optional(),
    /** This error is the first since the last start. It is left out if `chronyd -p` says the same. */
    firstError: z.string().optional()
  },
  fragments: {
    /** chronyd lacks the sources of these files, because their names do not end in `.sources`. */
    misnamedSources: z.array(z.string()),
    /** chronyd lacks the `allow` or `local` of these files, because their names do not end in `.conf`. */
    misnamedSettings: z.array(z.string()),
    /** chronyd lacks the last source of these files, because the line has no end. */
    unfinishedSources: z.array(z.string()),
    /** The user of chronyd may not read these files with sources. */
    lockedSources: z.array(z.string()),
    /** The files of `sources.d` have these errors. The daemon skips such lines without a message. */
    rejected: z.array(z.string())
  }
}
