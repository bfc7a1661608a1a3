// The facts about Pacemaker that checks can expect.

import * as z from 'zod'
import { nodeNames } from '../../../common/topology.ts'
import { unitFacts } from '../../debian/systemd.ts'

export const pacemakerFacts = {
  unit: {
    ...unitFacts,
    /** systemd's word: enabled, disabled, masked … */
    enabledState: z.string()
  },
  processes: {
    /** Daemons of Pacemaker that a signal has stopped. The kernel shortens their names. */
    suspended: z.array(z.string())
  },
  cluster: {
    /** Pacemaker answers `crm_mon` and `cibadmin`. */
    answers: z.boolean(),

    /** A Designated Controller (DC) is elected. */
    hasCoordinator: z.boolean(),
    quorate: z.boolean().optional(),
    /** Nodes that are no controllers, such as one that was only written down. */
    strangers: z.array(z.string()).optional(),
    online: z.array(z.string()).optional(),
    offline: z.array(z.string()).optional(),
    standby: z.array(z.string()).optional(),
    maintenance: z.array(z.string()).optional(),

    /** `stonith-enabled` (`fencing-enabled` since 3.0.2). */
    fencing: z.boolean().optional(),
    /** `suicide` of 2.1 is `fence` in 3.0. */
    noQuorumPolicy: z.string().optional(),
    maintenanceMode: z.boolean().optional(),
    /** `symmetric-cluster`: a resource may run on any node that no constraint excludes. */
    symmetric: z.boolean().optional(),
    /** Resources that run on at least one node. */
    started: z.array(z.string()).optional(),
    /** Resources that should run but do not. */
    stopped: z.array(z.string()).optional(),
    /** Resources with the target role `Stopped`. */
    disabled: z.array(z.string()).optional(),
    failed: z.array(z.string()).optional(),
    /** Resources that run on this controller. */
    runningHere: z.array(z.string()).optional(),
    /** `vip start on controller1: not configured ([findif] failed)` */
    failures: z.array(z.string()).optional(),
    /** What Pacemaker no longer starts on this controller after a failed start: the unit of a resource, or else its name. */
    failedStarts: z.array(z.string()),
    /** `crm resource cleanup haproxy`: the command that clears these failed starts. */
    cleanupCommand: z.string(),
    /** The last failed operation of a resource that is not a fence device. */
    lastFailure: z.string().optional(),
    /** Controllers that reach the pinged hosts: their attribute, which `ocf:pacemaker:ping` sets, is above 0. */
    reaching: z.array(z.enum(nodeNames)).optional(),
    /** Controllers that do not reach the pinged hosts. Those in neither list have not pinged them. */
    unreaching: z.array(z.enum(nodeNames)).optional(),
    /** Controllers whose fence device runs: it could log in to its BMC. */
    fenceReady: z.array(z.enum(nodeNames)).optional(),
    /** Nodes that the cluster does not get fenced: the last action failed, and they have not come back since. */
    fenceFailed: z.array(z.string()).optional()
  },
  configuration: {
    /** `cluster-recheck-interval` in seconds; 900 by default, undefined if it is switched off. */
    recheckInterval: z.number().optional(),
    /** `pe-warn-series-max`; 5000 by default. */
    warnSeriesMax: z.number().optional(),
    /** `pe-input-series-max`; 4000 by default. */
    inputSeriesMax: z.number().optional(),
    /** `pe-error-series-max`; -1 (no limit) by default. */
    errorSeriesMax: z.number().optional(),
    /** `load-threshold` in percent of each processor; 80 by default. */
    loadThreshold: z.number().optional(),
    /** The defaults of resources. A threshold of 0 or INFINITY is given as 0: failures never move a resource. */
    stickiness: z.number().optional(),
    migrationThreshold: z.number().optional(),

    resources: z.array(z.string()).optional(),
    /** Resources that are not fence devices. */
    services: z.array(z.string()).optional(),
    /** `vip ocf:heartbeat:IPaddr2` */
    agents: z.array(z.string()).optional(),
    /** `vip ip=10.77.0.10`, without values that may be secret. */
    parameters: z.array(z.string()).optional(),
    /** Resources without a recurring monitor operation. */
    unmonitored: z.array(z.string()).optional(),
    /** Ids of constraints that `crm resource move` or `ban` created. */
    leftoverConstraints: z.array(z.string()).optional(),

    /** The hosts in `host_list` of `ocf:pacemaker:ping`. */
    pinged: z.array(z.string()).optional(),
    /** Resources with a location rule on an attribute that `ocf:pacemaker:ping` sets. */
    placedByReach: z.array(z.string()).optional(),
    /** Those that such rules cannot move, each with its stickiness and the score of the rules. */
    tooSticky: z.array(z.string()).optional(),

    fenceDevices: z.array(z.string()).optional(),
    /** Controllers with a fence device. */
    fenceable: z.array(z.enum(nodeNames)).optional(),
    /**
     * Fence devices with the address of another machine. `fence-controller1 controller2`: the device for controller1
     * would fence controller2.
     */
    fenceMistargeted: z.array(z.string()).optional(),
    /** `strip port=03`: parameters that take the place of the target, which Pacemaker would pass to the agent. */
    fenceOverrides: z.array(z.string()).optional(),
    /** Names in the host lists of fence devices that are no controllers. */
    fenceStrangers: z.array(z.string()).optional(),
    /** Fence devices without a list of hosts: the cluster may use them for any node. */
    fenceUnrestricted: z.array(z.string()).optional()
  },
  addresses: {
    /** `vip 10.77.0.10`: addresses on this controller although the cluster runs their resource elsewhere. */
    addressesBeside: z.array(z.string()).optional(),
    /** `vip on eth1`: addresses on a network card whose network is another one. */
    addressesAstray: z.array(z.string()).optional()
  },
  defaults: {
    /** `PCMK_node_start_state`: the state in which Pacemaker puts this node whenever it starts. */
    startState: z.string().optional()
  },
  verification: {
    /** Errors of `crm_verify`, which runs on the DC only. */
    verifyErrors: z.array(z.string()).optional()
  },
  journal: {
    /** The first fatal error since the last start. */
    fatalError: z.string().optional(),
    /** Why stopped resources did not start on this controller, in the words of Pacemaker and their agents. */
    agentErrors: z.array(z.string())
  }
}
