import * as z from 'zod'
import { nodeNames } from '../../../base/topology.ts'
import { unitFacts } from '../../debian/systemd.ts'

export const pacemakerFacts = {
  unit: {
    ...unitFacts,
    /** The state is in systemd's words, such as enabled, disabled or masked. */
    enabledState: z.string()
  },
  processes: {
    /** A signal has stopped these daemons of Pacemaker. The kernel shortens their names. */
    suspended: z.array(z.string())
  },
  cluster: {
    /** Pacemaker answers `crm_mon` and `cibadmin`. */
    answers: z.boolean(),

    /** A Designated Controller (DC) is elected. */
    hasCoordinator: z.boolean(),
    quorate: z.boolean().optional(),
    /** These nodes are no controllers, such as a node that was only written down. */
    strangers: z.array(z.string()).optional(),
    online: z.array(z.string()).optional(),
    offline: z.array(z.string()).optional(),
    standby: z.array(z.string()).optional(),
    maintenance: z.array(z.string()).optional(),

    /** The property is `stonith-enabled`, or `fencing-enabled` since 3.0.2. */
    fencing: z.boolean().optional(),
    /** `suicide` of 2.1 is `fence` in 3.0. */
    noQuorumPolicy: z.string().optional(),
    maintenanceMode: z.boolean().optional(),
    /** With `symmetric-cluster`, a resource may run on any node that no constraint excludes. */
    symmetric: z.boolean().optional(),
    /** These resources run on at least one node. */
    started: z.array(z.string()).optional(),
    /** These resources should run but do not. */
    stopped: z.array(z.string()).optional(),
    /** These resources have the target role `Stopped`. */
    disabled: z.array(z.string()).optional(),
    failed: z.array(z.string()).optional(),
    runningHere: z.array(z.string()).optional(),
    /** An entry looks like `vip start on controller1: not configured ([findif] failed)`. */
    failures: z.array(z.string()).optional(),
    /** Pacemaker no longer starts these units, or else resources, on this controller after a failed start. */
    failedStarts: z.array(z.string()),
    /** This command, such as `crm resource cleanup haproxy`, clears the failed starts. */
    cleanupCommand: z.string(),
    /** This operation failed last among the resources that are not fence devices. */
    lastFailure: z.string().optional(),
    /** These controllers reach the pinged hosts: their attribute, which `ocf:pacemaker:ping` sets, is above 0. */
    reaching: z.array(z.enum(nodeNames)).optional(),
    /** These controllers do not reach the pinged hosts. A controller in neither list has not pinged them. */
    unreaching: z.array(z.enum(nodeNames)).optional(),
    /** The fence devices of these controllers run, so they could log in to their BMCs. */
    fenceReady: z.array(z.enum(nodeNames)).optional(),
    /** The last fencing of these nodes failed, and the nodes have not come back since. */
    fenceFailed: z.array(z.string()).optional()
  },
  configuration: {
    /** `cluster-recheck-interval` is in seconds. The default is 900, and the fact is undefined if it is off. */
    recheckInterval: z.number().optional(),
    /** The defaults of these three `pe-…-series-max` properties are 5000, 4000 and -1, which means no limit. */
    warnSeriesMax: z.number().optional(),
    inputSeriesMax: z.number().optional(),
    errorSeriesMax: z.number().optional(),
    /** `load-threshold` is in percent of each processor. The default is 80. */
    loadThreshold: z.number().optional(),
    /**
     * These are the resources' defaults. A threshold of 0 or INFINITY is given as 0: failures never move a resource.
     */
    stickiness: z.number().optional(),
    migrationThreshold: z.number().optional(),

    resources: z.array(z.string()).optional(),
    services: z.array(z.string()).optional(),
    /** An entry looks like `vip ocf:heartbeat:IPaddr2`. */
    agents: z.array(z.string()).optional(),
    /** An entry looks like `vip ip=10.77.0.10`. Values that may be secret are left out. */
    parameters: z.array(z.string()).optional(),
    unmonitored: z.array(z.string()).optional(),
    /** `crm resource move` or `ban` has created the constraints with these ids. */
    leftoverConstraints: z.array(z.string()).optional(),

    /** These hosts are in `host_list` of `ocf:pacemaker:ping`. */
    pinged: z.array(z.string()).optional(),
    /** These resources have a location rule on an attribute that `ocf:pacemaker:ping` sets. */
    placedByReach: z.array(z.string()).optional(),
    /** Such rules cannot move these resources. Each entry has the stickiness and the score of the rules. */
    tooSticky: z.array(z.string()).optional(),

    fenceDevices: z.array(z.string()).optional(),
    fenceable: z.array(z.enum(nodeNames)).optional(),
    /**
     * These fence devices have the address of another machine. The entry `fence-controller1 controller2` means that the
     * device for controller1 would fence controller2.
     */
    fenceMistargeted: z.array(z.string()).optional(),
    /** These parameters, such as `strip port=03`, replace the target that Pacemaker would pass to the agent. */
    fenceOverrides: z.array(z.string()).optional(),
    /** These names in the host lists of fence devices are no controllers. */
    fenceStrangers: z.array(z.string()).optional(),
    /** These fence devices have no list of hosts, so the cluster may use them for any node. */
    fenceUnrestricted: z.array(z.string()).optional()
  },
  addresses: {
    /** These addresses (`vip 10.77.0.10`) are on this controller although their resource runs elsewhere. */
    addressesBeside: z.array(z.string()).optional(),
    /** These addresses (`vip on eth1`) are on a network card of another network. */
    addressesAstray: z.array(z.string()).optional()
  },
  defaults: {
    /** Pacemaker puts this node into this state whenever it starts (`PCMK_node_start_state`). */
    startState: z.string().optional()
  },
  verification: {
    /** `crm_verify`, which runs on the DC only, has found these errors. */
    verifyErrors: z.array(z.string()).optional()
  },
  journal: {
    /** This fatal error is the first since the last start. */
    fatalError: z.string().optional(),
    /** Pacemaker and the agents say in these words why stopped resources did not start on this controller. */
    agentErrors: z.array(z.string())
  }
}
