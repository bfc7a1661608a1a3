import * as z from 'zod'
import { maskCib } from '../../../secrets/formats.ts'
import { isNodeName, type NodeName, nodeNames, type Topology } from '../../../topology.ts'
import { addressesSection, readAddresses } from '../../debian/addresses.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { isStopped, readStates, statesSection, unlessStopped } from '../../debian/processes.ts'
import { factsOfUnit, readUnit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { defineProbe, linesLike, lose, notUnderstood, readIfRun, type SectionOutput, splitLines } from '../../probe.ts'
import { script, words } from '../../shell.ts'
import { logClock, readLog } from '../corosync/log.ts'
import {
  type CibConfiguration,
  type ConfiguredResource,
  harmlessNames,
  maxScore,
  readCib,
  readScore,
  secondsOfDuration
} from './configuration.ts'
import { journalSection, readAgentErrors, readFatalError } from './journal.ts'
import { pacemakerLive } from './live.ts'
import { en } from './pacemaker.en.ts'
import { zhCN } from './pacemaker.zh-CN.ts'
import { type ClusterStatus, type Failure, type Fencing, type RunningResource, readCrmMon } from './status.ts'

const configurationFile = '/var/lib/pacemaker/cib/cib.xml'
const logFile = '/var/log/pacemaker/pacemaker.log'
const defaultsFile = '/etc/default/pacemaker'

/**
 * How long a line of the log about the load describes the present, in seconds: Pacemaker checks the load every 30 s.
 */
const recently = 120

/** The daemons that answer `crm_mon` and `cibadmin`. */
const ifAnswering = unlessStopped('pacemakerd', 'pacemaker-based', 'pacemaker-fence')

/** The most important elements of crm_mon's output for people, without attributes that are false or say little. */
const essence = (output: string): string =>
  linesLike(
    /<(?:current_dc|cluster_options|node name="[^"]*" id="[^"]*" online|resource id|failure|fence_event|error)/
  )(output)
    .replace(
      / [\w-]+="false"| (?:id|type|health|feature_set|cached|call|queued|exec|interval|client|version|expected_up)="[^"]*"/g,
      (whole) => (/^ id="(?!\d)/.test(whole) ? whole : '')
    )
    .replace(/^ +/gm, '')

export const pacemaker = defineProbe({
  id: 'pacemaker',
  words: { en, 'zh-CN': zhCN },
  live: pacemakerLive,
  files: [configurationFile, defaultsFile],
  errorOutput: [
    { fact: 'fatalError', explains: ['active', 'online'] },
    { fact: 'agentErrors', explains: ['started', 'fenceReady', 'reaching'] },
    { fact: 'failures', explains: ['started', 'reaching'] },
    { fact: 'verifyErrors', explains: ['hasCoordinator', 'started', 'fenceReady', 'fenceFailed', 'reaching'] }
  ],
  health: { service: 'pacemaker', sign: ['quorate', true], same: ['online', 'started', 'fenceReady'] },
  transitions: [{ sign: 'election', when: { active: true, hasCoordinator: false } }],
  sections: {
    package: packageSection('pacemaker'),
    unit: unitSection('pacemaker'),
    processes: statesSection('pacemaker'),
    cluster: { ...ifAnswering, command: 'timeout 2 crm_mon --output-as=xml 2>/dev/null', excerpt: essence },
    configuration: {
      ...ifAnswering,
      command: 'timeout 2 cibadmin -Q --scope configuration 2>/dev/null',
      mask: maskCib(harmlessNames),
      excerpt: (output) =>
        [/<(?:primitive|rsc_)/, /<nvpair/]
          .map((sign) => linesLike(sign)(output))
          .join('\n')
          .trim()
    },
    addresses: addressesSection,
    defaults: { explains: true, command: `grep -s '^ *PCMK_node_start_state=' ${defaultsFile} | tail -n 1` },
    verification: {
      explains: true,
      // The whole cluster has one configuration, and verifying it takes as long as all other sections together.
      ...ifAnswering,
      before: words(`${ifAnswering.before}\n`, script('systems/pacemaker/is-coordinator.sh')),
      command: 'timeout 3 crm_verify -L -V',
      after: 'echo "verified $code"',
      excerpt: linesLike(/ error: /)
    },
    journal: journalSection,
    log: {
      explains: true,
      before: `${logClock}; [ -f ${logFile} ] || exit 0`,
      command: `tail -c 60000 ${logFile} | grep -E 'CPU load (detected|is)' | tail -n 3 | head -c 2000`,
      excerpt: linesLike(/CPU load/)
    }
  },
  /** Parses the output of Pacemaker 2.1.5 and 3.0.0; `cluster` also that of 2.0 to 3.0.2, according to their schemas. */
  facts: {
    package: {
      /** The package's version. */
      version: z.string().optional()
    },
    unit: {
      ...unitFacts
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
      coordinator: z.string().optional(),
      quorate: z.boolean().optional(),
      /** All nodes of the cluster. */
      nodes: z.array(z.string()).optional(),
      /** Nodes that are no controllers, such as one that was only written down. */
      strangers: z.array(z.string()).optional(),
      online: z.array(z.string()).optional(),
      offline: z.array(z.string()).optional(),
      /** Nodes in an unknown state, which have to be fenced. */
      unclean: z.array(z.string()).optional(),
      standby: z.array(z.string()).optional(),
      maintenance: z.array(z.string()).optional(),
      pending: z.array(z.string()).optional(),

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
      /** Resources that the cluster does not manage (`is-managed=false`, maintenance). */
      unmanaged: z.array(z.string()).optional(),
      /** Resources that are blocked after a failure (`on-fail=block`, or a failed stop without fencing). */
      blocked: z.array(z.string()).optional(),
      /** Resources that still run although their configuration was removed. */
      orphaned: z.array(z.string()).optional(),
      /** `vip on controller2` */
      running: z.array(z.string()).optional(),
      /** Resources that run on this controller. */
      runningHere: z.array(z.string()).optional(),
      /** `vip start on controller1: not configured ([findif] failed)` */
      failures: z.array(z.string()).optional(),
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
      /** `vip monitor 10s timeout=20s` */
      operations: z.array(z.string()).optional(),
      /** Resources without a recurring monitor operation. */
      unmonitored: z.array(z.string()).optional(),
      constraints: z.array(z.string()).optional(),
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
      /** Names in the host lists of fence devices that are no controllers. */
      fenceStrangers: z.array(z.string()).optional(),
      /** Fence devices without a list of hosts: the cluster may use them for any node. */
      fenceUnrestricted: z.array(z.string()).optional(),
      /** Controllers that may run their own fence device. */
      fenceOnVictim: z.array(z.enum(nodeNames)).optional()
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
    },
    log: {
      /** Pacemaker runs fewer actions at a time because of the load, according to its recent log. */
      throttled: z.boolean()
    }
  },
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, { node, topology }) => {
    const version = readPackage(sections.package)
    if (version?.installed === false) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const processes = readStates(sections.processes, /^pacemaker/)
    const log = readIfRun(sections.log, readLog, [])
    const addresses = readIfRun(sections.addresses, readAddresses, [])
    if (!version || !unit || !processes || !log || !addresses) return notUnderstood
    const suspended = processes.filter(isStopped).map(({ name }) => name)
    const status = readCrmMon(sections.cluster.output)
    const cib = sections.configuration.exitCode === 0 ? readCib(sections.configuration.output) : undefined
    // State and configuration are only used together. If one of them is missing although Pacemaker is running, both
    // are lost.
    const whole = status?.kind === 'connected' && cib !== undefined
    const refused = status?.kind === 'disconnected' || processes.length === 0
    const cluster = whole ? status.cluster : undefined

    return {
      kind: 'known',
      ...lose(!whole && !refused && suspended.length === 0 && ['cluster', 'configuration', 'addresses']),
      changedSecondsAgo: Math.max(
        0,
        Math.min(unit.now - unit.changedAt, cluster?.changedSecondsAgo ?? Number.POSITIVE_INFINITY)
      ),
      facts: {
        version: version.version,
        ...factsOfUnit(unit),
        suspended,
        answers: cluster !== undefined,
        hasCoordinator: cluster?.coordinator !== undefined,
        coordinator: cluster?.coordinator,
        quorate: cluster?.quorate,
        nodes: cluster?.nodes.map(({ name }) => name).sort(),
        strangers: namesWhere(cluster?.nodes, ({ name }) => !nodeNames.some((known) => known === name)),
        online: namesWhere(cluster?.nodes, ({ online, pending }) => online && !pending),
        offline: namesWhere(cluster?.nodes, ({ online }) => !online),
        unclean: namesWhere(cluster?.nodes, ({ unclean }) => unclean),
        standby: namesWhere(cluster?.nodes, ({ standby }) => standby),
        maintenance: namesWhere(cluster?.nodes, ({ maintenance }) => maintenance),
        pending: namesWhere(cluster?.nodes, ({ pending }) => pending),
        fencing: cluster?.fencingEnabled,
        noQuorumPolicy: cluster?.noQuorumPolicy,
        maintenanceMode: cluster?.maintenanceMode,
        symmetric: cluster?.symmetric,
        ...(whole ? propertiesOf(cib) : undefined),
        ...(cluster && whole ? addressesOf(addresses, cluster.resources, cib, topology.nodes[node], node) : undefined),
        startState: /=["']?(\w{1,20})/.exec(sections.defaults.output)?.[1],
        throttled: log.some(
          ({ secondsAgo, text }) => secondsAgo <= recently && /(?:High|Extreme) CPU load/i.test(text)
        ),
        ...(cluster && whole ? resourcesOf(cluster.resources, cib, node) : undefined),
        failures: cluster?.failures.map(({ text }) => text),
        fatalError: readFatalError(sections.journal),
        agentErrors: readAgentErrors(sections.journal, [
          ...new Set(cluster?.resources.flatMap(({ name, started }) => (started ? [] : [name])))
        ]),
        lastFailure: lastFailure(cluster, cib),
        ...(cluster && whole ? reachOf(cluster, cib) : undefined),
        ...(cluster && whole ? fencingOf(cluster.resources, cib) : undefined),
        fenceFailed: cluster?.fencing.filter((action) => isUnsolved(action, cluster)).map(({ target }) => target),
        verifyErrors: readVerification(sections.verification)
      }
    }
  }
})

const namesWhere = <T extends { readonly name: string }>(
  all: readonly T[] | undefined,
  holds: (one: T) => boolean
): string[] | undefined =>
  all
    ?.filter(holds)
    .map(({ name }) => name)
    .sort()

/** Whether a fencing action failed that is still needed. Pacemaker keeps failures until somebody deletes them. */
const isUnsolved = ({ target, status }: Fencing, { nodes }: ClusterStatus): boolean =>
  status === 'failed' && nodes.some(({ name, online, unclean }) => name === target && (!online || unclean))

/** The addresses of resources that are on this controller but should not, or not on this NIC. */
const addressesOf = (
  own: NonNullable<ReturnType<typeof readAddresses>>,
  running: readonly RunningResource[],
  { resources }: CibConfiguration,
  { management, cluster }: Topology['nodes'][NodeName],
  here: NodeName
) => {
  const held = resources.flatMap(({ name, agent, parameters }) => {
    const found = own.find(({ address }) => address === parameters.get('ip'))
    return agent === 'ocf:heartbeat:IPaddr2' && found !== undefined ? [{ name, ...found }] : []
  })
  const runsHere = (resource: string): boolean =>
    running.some(({ name, started, nodes }) => name === resource && started && nodes.includes(here))
  const network = (address: string): string => address.slice(0, address.lastIndexOf('.'))
  /** The NIC with this controller's own address in the same network. */
  const cardFor = (address: string): string | undefined =>
    own.find((one) => [management, cluster].includes(one.address) && network(one.address) === network(address))?.nic
  return {
    addressesBeside: held.filter(({ name }) => !runsHere(name)).map(({ name, address }) => `${name} ${address}`),
    addressesAstray: held
      .filter(({ address, nic }) => nic !== (cardFor(address) ?? nic))
      .map(({ name, nic }) => `${name} on ${nic}`)
  }
}

const lastFailure = (cluster: ClusterStatus | undefined, cib: CibConfiguration | undefined): string | undefined => {
  const devices = cib?.resources.filter(isFencing).map(({ name }) => name) ?? []
  return cluster?.failures
    .filter(({ resource }) => !devices.includes(resource))
    .reduce<Failure | undefined>((newest, one) => (newest && newest.at >= one.at ? newest : one), undefined)?.text
}

const propertiesOf = ({ properties, resourceDefaults }: CibConfiguration) => {
  const whole = (name: string, otherwise: number): number => {
    const value = Number.parseInt(properties.get(name) ?? '', 10)
    return Number.isFinite(value) ? value : otherwise
  }
  return {
    recheckInterval: secondsOfDuration(properties.get('cluster-recheck-interval') ?? '900') || undefined,
    warnSeriesMax: whole('pe-warn-series-max', 5000),
    inputSeriesMax: whole('pe-input-series-max', 4000),
    errorSeriesMax: whole('pe-error-series-max', -1),
    loadThreshold: whole('load-threshold', 80),
    stickiness: readScore(resourceDefaults.get('resource-stickiness')),
    migrationThreshold: Number.parseInt(resourceDefaults.get('migration-threshold') ?? '', 10) || 0
  }
}

const isFencing = ({ agent }: { readonly agent: string }): boolean => agent.startsWith('stonith:')

const unique = (names: readonly string[]): string[] => [...new Set(names)].sort()

const resourcesOf = (
  running: readonly RunningResource[],
  { resources, constraints }: CibConfiguration,
  here: NodeName
) => {
  const namesOf = (holds: (one: RunningResource) => boolean): string[] =>
    unique(running.filter(holds).map(({ name }) => name))
  const started = namesOf((one) => one.started)
  return {
    resources: unique(resources.map(({ name }) => name)),
    services: unique(resources.filter((one) => !isFencing(one)).map(({ name }) => name)),
    agents: resources.map(({ name, agent }) => `${name} ${agent}`).sort(),
    parameters: resources
      .flatMap(({ name, parameters }) => [...parameters].map(([key, value]) => `${name} ${key}=${value}`))
      .filter((line) => !line.endsWith('=(not shown)'))
      .sort(),
    operations: resources.flatMap(({ name, operations }) => operations.map((one) => `${name} ${one}`)).sort(),
    unmonitored: unique(
      resources
        .filter(({ operations }) => !operations.some((operation) => /^monitor (?!timeout|on-fail)\S/.test(operation)))
        .map(({ name }) => name)
    ),
    started,
    // A clone has instances for nodes that are offline: it is stopped only if none of them runs.
    stopped: namesOf((one) => !one.started && !one.disabled).filter((name) => !started.includes(name)),
    disabled: namesOf((one) => one.disabled),
    failed: namesOf((one) => one.failed),
    unmanaged: namesOf((one) => !one.managed),
    blocked: namesOf((one) => one.blocked),
    orphaned: namesOf((one) => one.removed),
    running: unique(
      running.flatMap(({ name, started: runs, nodes }) => (runs ? nodes.map((node) => `${name} on ${node}`) : []))
    ),
    runningHere: namesOf((one) => one.started && one.nodes.includes(here)),
    constraints: constraints.map(({ text }) => text).sort(),
    leftoverConstraints: constraints.filter(({ leftover }) => leftover).map(({ id }) => id)
  }
}

const reachOf = ({ nodes }: ClusterStatus, { resources, constraints, members, resourceDefaults }: CibConfiguration) => {
  const pings = resources.filter(({ agent }) => agent === 'ocf:pacemaker:ping')
  const attributes = pings.map(({ parameters }) => parameters.get('name') ?? 'pingd')
  const written = (name: NodeName): readonly number[] => {
    const node = nodes.find((one) => one.name === name)
    return attributes.map((attribute) => Number(node?.attributes.get(attribute) ?? Number.NaN))
  }
  const rules = constraints.flatMap(({ places = { resources: [], rules: [] } }) =>
    places.rules
      .filter((rule) => rule.attributes.some((one) => attributes.includes(one)))
      .map(({ score }) => ({
        placed: places.resources.flatMap((name) => [name, ...(members.get(name) ?? [])]),
        score:
          typeof score === 'number' ? score : Math.max(0, ...nodes.map((node) => readScore(node.attributes.get(score))))
      }))
  )
  // A ban wins against any stickiness. With equal scores, a resource stays.
  const tooSticky = resources.flatMap(({ name, stickiness = resourceDefaults.get('resource-stickiness') }) => {
    const scores = rules.flatMap(({ placed, score }) => (placed.includes(name) ? score : []))
    const gain = scores.reduce((sum, score) => sum + Math.abs(score), 0)
    const stays = gain > 0 && gain <= readScore(stickiness) && scores.every((score) => score > -maxScore)
    return stays ? `${name} (resource-stickiness ${stickiness}, ping ${gain})` : []
  })
  return {
    tooSticky,
    pinged: unique(pings.flatMap(({ parameters }) => parameters.get('host_list')?.match(/\S+/g) ?? [])),
    reaching: nodeNames.filter((name) => pings.length > 0 && written(name).every((value) => value > 0)),
    unreaching: nodeNames.filter((name) => written(name).some((value) => value <= 0)),
    placedByReach: unique(rules.flatMap(({ placed }) => placed))
  }
}

/** The nodes that a fence device is for; undefined if its configuration lists none. */
const victimsOf = ({ parameters }: ConfiguredResource): readonly string[] | undefined => {
  const list = parameters.get('pcmk_host_list')?.split(/[\s,;]+/)
  const map = parameters
    .get('pcmk_host_map')
    ?.split(/[\s;]+/)
    .map((entry) => entry.split(/[:=]/)[0] ?? '')
  const victims = [...(list ?? []), ...(map ?? [])].filter((name) => name !== '')
  return victims.length === 0 ? undefined : victims
}

/** The controller in the Redfish address of a fence device. */
const targetOf = ({ parameters }: ConfiguredResource): NodeName | undefined => {
  const uri = parameters.get('systems_uri') ?? parameters.get('systems-uri')
  const last = uri?.replace(/\/+$/, '').split('/').at(-1)
  return nodeNames.find((name) => name === last)
}

const fencingOf = (running: readonly RunningResource[], { resources, constraints }: CibConfiguration) => {
  const devices = resources.filter(isFencing)
  const isFor = (device: ConfiguredResource, name: NodeName): boolean => victimsOf(device)?.includes(name) ?? false
  const runs = (device: ConfiguredResource): boolean =>
    running.some(({ name, started, failed }) => name === device.name && started && !failed)
  return {
    fenceDevices: devices.map(({ name }) => name).sort(),
    fenceable: nodeNames.filter((name) => devices.some((device) => isFor(device, name))),
    fenceReady: nodeNames.filter((name) => devices.some((device) => isFor(device, name) && runs(device))),
    fenceMistargeted: devices.flatMap((device) => {
      const target = targetOf(device)
      const isForOther = nodeNames.some((name) => isFor(device, name))
      return target === undefined || isFor(device, target) || !isForOther ? [] : [`${device.name} ${target}`]
    }),
    fenceStrangers: devices.flatMap((device) => victimsOf(device) ?? []).filter((name) => !isNodeName(name)),
    fenceUnrestricted: devices.filter((device) => victimsOf(device) === undefined).map(({ name }) => name),
    fenceOnVictim: nodeNames.filter((name) =>
      devices.some(
        (device) =>
          isFor(device, name) && !constraints.some(({ bans }) => bans?.resource === device.name && bans.node === name)
      )
    )
  }
}

/**
 * Reads the errors of `crm_verify`. It exits with 0, or with 78 if it has found errors; undefined for other exit codes.
 */
const readVerification = ({ output }: SectionOutput): string[] | undefined => {
  return /^verified (?:0|78)$/m.test(output)
    ? splitLines(output).flatMap((line) => /^(?:\(\w+\)\s+)?error: (.{1,200})/.exec(line)?.[1] ?? [])
    : undefined
}
