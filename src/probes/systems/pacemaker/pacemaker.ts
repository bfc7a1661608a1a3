import { nodeNames } from '../../../base/topology.ts'
import { readAddresses } from '../../debian/addresses.ts'
import { readPackage } from '../../debian/packages.ts'
import { isStopped, readStates } from '../../debian/processes.ts'
import { getUnitFacts, readUnit } from '../../debian/systemd.ts'
import { defineProbe, markLost, notUnderstood, readIfRun, type SectionOutput, splitLines } from '../../probe.ts'
import { type CibConfiguration, parseSeconds, readCib, readScore } from './configuration.ts'
import { pacemakerFacts } from './facts.ts'
import { getFencingFacts, isUnsolved } from './fencing.ts'
import { readAgentErrors, readFatalError } from './journal.ts'
import { pacemakerLive } from './live.ts'
import { en } from './pacemaker.en.ts'
import { zhCN } from './pacemaker.zh-CN.ts'
import { findLastFailure, getAddressFacts, getFailedStartFacts, getReachFacts, getResourceFacts } from './resources.ts'
import { configurationFile, defaultsFile, pacemakerSections } from './sections.ts'
import { readCrmMon } from './status.ts'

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
  sections: pacemakerSections,
  /** The probe parses Pacemaker 2.1.5 and 3.0.0, and for `cluster` also 2.0 to 3.0.2, by their schemas. */
  facts: pacemakerFacts,
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, { node, topology }) => {
    const isInstalled = readPackage(sections.package)?.installed
    if (isInstalled === false) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const processes = readStates(sections.processes, /^pacemaker/)
    const addresses = readIfRun(sections.addresses, readAddresses, [])
    if (isInstalled === undefined || !unit || !processes || !addresses) return notUnderstood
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
      ...markLost(!whole && !refused && suspended.length === 0 && ['cluster', 'configuration', 'addresses']),
      changedSecondsAgo: Math.max(
        0,
        Math.min(unit.now - unit.changedAt, cluster?.changedSecondsAgo ?? Number.POSITIVE_INFINITY)
      ),
      facts: {
        ...getUnitFacts(unit),
        enabledState: unit.enabledState,
        suspended,
        answers: cluster !== undefined,
        hasCoordinator: cluster?.coordinator !== undefined,
        quorate: cluster?.quorate,
        strangers: namesWhere(cluster?.nodes, ({ name }) => !nodeNames.some((known) => known === name)),
        online: namesWhere(cluster?.nodes, ({ online, pending }) => online && !pending),
        offline: namesWhere(cluster?.nodes, ({ online }) => !online),
        standby: namesWhere(cluster?.nodes, ({ standby }) => standby),
        maintenance: namesWhere(cluster?.nodes, ({ maintenance }) => maintenance),
        fencing: cluster?.fencingEnabled,
        noQuorumPolicy: cluster?.noQuorumPolicy,
        maintenanceMode: cluster?.maintenanceMode,
        symmetric: cluster?.symmetric,
        ...(whole ? propertiesOf(cib) : undefined),
        ...(cluster && whole
          ? getAddressFacts(addresses, cluster.resources, cib, topology.nodes[node], node)
          : undefined),
        startState: /=["']?(\w{1,20})/.exec(sections.defaults.output)?.[1],
        ...(cluster && whole ? getResourceFacts(cluster.resources, cib, node) : undefined),
        failures: cluster?.failures.map(({ text }) => text),
        ...getFailedStartFacts(cluster, node),
        fatalError: readFatalError(sections.journal),
        agentErrors: readAgentErrors(sections.journal, [
          ...new Set(cluster?.resources.flatMap(({ name, started }) => (started ? [] : [name])))
        ]),
        lastFailure: findLastFailure(cluster, cib),
        ...(cluster && whole ? getReachFacts(cluster, cib) : undefined),
        ...(cluster && whole ? getFencingFacts(cluster.resources, cib) : undefined),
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

const propertiesOf = ({ properties, resourceDefaults }: CibConfiguration) => {
  const whole = (name: string, otherwise: number): number => {
    const value = Number.parseInt(properties.get(name) ?? '', 10)
    return Number.isFinite(value) ? value : otherwise
  }
  return {
    recheckInterval: parseSeconds(properties.get('cluster-recheck-interval') ?? '900') || undefined,
    warnSeriesMax: whole('pe-warn-series-max', 5000),
    inputSeriesMax: whole('pe-input-series-max', 4000),
    errorSeriesMax: whole('pe-error-series-max', -1),
    loadThreshold: whole('load-threshold', 80),
    stickiness: readScore(resourceDefaults.get('resource-stickiness')),
    migrationThreshold: Number.parseInt(resourceDefaults.get('migration-threshold') ?? '', 10) || 0
  }
}

/** Reads the errors of `crm_verify`, which exits with 0, or with 78 for errors. Other exit codes give undefined. */
const readVerification = ({ output }: SectionOutput): string[] | undefined => {
  return /^verified (?:0|78)$/m.test(output)
    ? splitLines(output).flatMap((line) => /^(?:\(\w+\)\s+)?error: (.{1,200})/.exec(line)?.[1] ?? [])
    : undefined
}
