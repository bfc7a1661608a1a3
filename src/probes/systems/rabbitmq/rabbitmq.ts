import { nodeNames } from '../../../base/topology.ts'
import { readPackage } from '../../debian/packages.ts'
import { isStopped } from '../../debian/processes.ts'
import { classifyBinding, readSockets, spellSocket } from '../../debian/sockets.ts'
import { getUnitFacts, readUnit } from '../../debian/systemd.ts'
import { defineProbe, markLost, notUnderstood, readIfRun } from '../../probe.ts'
import { loginBarriers, readBroker } from './broker.ts'
import { rabbitmqFacts } from './facts.ts'
import { rabbitmqLive } from './live.ts'
import { readLog } from './log.ts'
import {
  getRelevantSeconds,
  getUptime,
  pausesAlone,
  readBrokerProcesses,
  readBrokerState,
  readCookie,
  readFiles,
  readSilentPorts
} from './output.ts'
import {
  classifyMirroring,
  classifyServiceQueues,
  findServicePolicy,
  listDroppingQueues,
  parseDefinition,
  readQueues
} from './queues.ts'
import { en } from './rabbitmq.en.ts'
import { zhCN } from './rabbitmq.zh-CN.ts'
import { rabbitmqSections } from './sections.ts'
import { findWorstConnection, findWorstQueues, readServices } from './services.ts'
import { amqpPort } from './transport.ts'

/** Tells whether all three patterns of a user match every name, as `.*` does, also with anchors. */
const allowsAll = ({ configure, write, read }: Readonly<Record<'configure' | 'write' | 'read', string>>): boolean =>
  [configure, write, read].every((pattern) => /^\^?\.[*+]\$?$/.test(pattern))

export const rabbitmq = defineProbe({
  id: 'rabbitmq',
  words: { en, 'zh-CN': zhCN },
  live: rabbitmqLive,
  files: [
    '/etc/rabbitmq/rabbitmq-env.conf',
    '/etc/rabbitmq/rabbitmq.conf',
    '/etc/rabbitmq/advanced.config',
    '/etc/rabbitmq/conf.d/*.conf',
    '/etc/rabbitmq/enabled_plugins',
    '/etc/systemd/system/rabbitmq-server.service.d/*.conf'
  ],
  health: { service: 'rabbitmq-server', sign: ['state', 'running'], same: ['runningMembers'] },
  errorOutput: [{ fact: 'startErrors', explains: ['active', 'state', 'bound'] }],
  options: [
    { names: ['listeners.tcp', 'NODE_IP_ADDRESS', 'RABBITMQ_NODE_IP_ADDRESS'], explains: ['bound'] },
    { names: ['cluster_partition_handling'], explains: ['partitionHandling', 'pausesAlone'] },
    { names: ['NODENAME', 'RABBITMQ_NODENAME', 'USE_LONGNAME', 'RABBITMQ_USE_LONGNAME'], explains: ['namedAfterHost'] },
    { names: ['disk_free_limit', 'vm_memory_high_watermark'], explains: ['alarms'] },
    { names: ['loopback_users'], explains: ['guestOpen'] }
  ],
  sections: rabbitmqSections,
  // The facts of `broker` come from one Erlang expression (broker.ts), written for RabbitMQ 3.10.8 and 4.0.5. A fact is
  // undefined if the broker does not answer, or does not know it in its state.
  facts: rabbitmqFacts,
  absentWithout: ['package', 'process'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const isInstalled = readPackage(sections.package)?.installed
    const processes = readBrokerProcesses(sections.process)
    if (isInstalled === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const sockets = readSockets(sections.listeners)
    const cookie = readCookie(sections.cookie)
    const understood = readBroker(sections.broker)
    const answer = understood ?? { kind: 'down' }
    const silentPorts = readIfRun(sections.neighbours, readSilentPorts, [])
    const log =
      unit &&
      readIfRun(sections.log, (text) => readLog(text, getRelevantSeconds(unit), getUptime(unit)), {
        problems: [],
        startErrors: []
      })
    if (isInstalled === undefined || !processes || !unit || !sockets || !cookie || !silentPorts || !log)
      return notUnderstood

    const main = processes[0]
    const files = readFiles(sections.files)
    const broker = answer.kind === 'answer' ? answer.broker : undefined
    const services = readServices(sections.service, broker?.logins, context.topology)
    const transport = findWorstConnection(services)
    const members = broker?.members
    const running = broker?.running
    const queues = broker?.queues && members && running ? readQueues(broker.queues, members) : undefined
    const policy = broker?.policies ? findServicePolicy(broker.policies) : undefined
    const mirroring = broker?.policies?.filter(({ definition }) => parseDefinition(definition).has('ha-mode'))
    const copies = broker?.mirroring === true && policy !== undefined ? classifyMirroring(policy) : 'none'
    const declaring = findWorstQueues(services, copies)
    const permissions = broker?.permissions?.filter(({ vhost }) => vhost === '/')
    const names = broker?.users?.map(({ name }) => name).sort()
    const tcp = sockets.filter(({ protocol }) => protocol === 'tcp')
    const own = tcp.filter(({ program }) => program === 'beam.smp')
    const partitionHandling = broker?.handling
    return {
      kind: 'known',
      ...markLost(!understood && ['broker', 'transportAccepted', 'transportRefused', 'partitionHandlingPending']),
      // Between two starts systemd waits ten seconds, so a broker that ends again and again has done so for a while.
      changedSecondsAgo: Math.max(
        main === undefined && unit.activeState === 'activating' ? 10 * unit.restarts : 0,
        unit.now - Math.max(unit.changedAt, main?.startedAt ?? 0)
      ),
      facts: {
        ...getUnitFacts(unit),
        stateSeconds: Math.max(0, Math.round(unit.now - unit.changedAt)),
        restarts: unit.restarts,
        running: main !== undefined,
        suspended: processes.some(isStopped),

        cookieHash: cookie.hash,
        cookieOwner: cookie.owner,
        cookieMode: cookie.mode,
        cookieInUse: broker ? true : answer.kind === 'rejected' ? false : undefined,

        foreignFiles: [...files.foreign],
        filePartitionHandling: files.partitionHandling,

        state: readBrokerState(answer),
        nodeName: broker?.node,
        namedAfterHost: broker && broker.node === `rabbit@${context.node}`,
        runningVersion: broker?.version,

        members,
        memberCount: members?.length,
        runningMembers: running,
        partitions: broker?.partitions,
        partitionHandling,
        partitionHandlingPending:
          partitionHandling !== undefined &&
          files.partitionHandling !== undefined &&
          files.partitionHandling !== partitionHandling,
        pausesAlone: broker && pausesAlone(broker),
        alarms: broker?.alarms?.filter(({ node }) => node === broker.node).map(({ what }) => what),

        servicePolicy: policy?.name,
        mirroringGone: mirroring && mirroring.length > 0 && !broker?.mirroring,
        policyMisses: mirroring && mirroring.length > 0 && copies === 'none',
        serviceQueues:
          broker?.policies && classifyServiceQueues(declaring ?? { quorum: false, mirrors: false }, copies),
        queuesFile: declaring?.file,

        queues: queues && [...queues.queues],
        quorumQueues: queues && [...queues.quorumQueues],
        replicatedQueues: queues && [...queues.replicatedQueues],
        singleQueues: queues && [...queues.singleQueues],
        unsynchronisedQueues: queues && [...queues.unsynchronisedQueues],
        incompleteQueues: queues && [...queues.incompleteQueues],
        droppingQueues: broker?.queues && broker.policies && listDroppingQueues(broker.queues, broker.policies),
        leaders: queues && [...queues.leaders],

        users: names,
        permitted: permissions
          ?.filter(allowsAll)
          .map(({ user }) => user)
          .sort(),
        limitedPermissions: permissions
          ?.filter((one) => !allowsAll(one))
          .map(({ user, configure, write, read }) => `${user}: '${configure}' '${write}' '${read}'`),
        unpermitted: permissions && names?.filter((name) => !permissions.some(({ user }) => user === name)),
        guestOpen: broker?.loopback && names?.includes('guest') && !broker.loopback.includes('guest'),
        loginBarrier: loginBarriers.find((barrier) => broker?.logins?.flat().includes(barrier)) ?? ('none' as const),

        bound: classifyBinding(
          own.filter(({ port }) => port === amqpPort).map(({ address }) => address),
          context
        ),
        listeners: own.map(spellSocket).sort(),
        portHolder: tcp.find(({ port, program }) => port === amqpPort && program !== 'beam.smp')?.program,

        silentPorts,

        transportFile: transport?.file,
        brokenLine: transport?.brokenLine,
        transportFileLoads: transport !== undefined && transport.brokenLine === undefined,
        transportServers: [...(transport?.servers ?? [])],
        transportControllers: [...(transport?.controllers ?? [])],
        transportMissing: nodeNames.filter((name) => !transport?.controllers.includes(name)),
        transportStrangers: [...(transport?.strangers ?? [])],
        transportUsers: [...new Set(transport?.users)],
        transportVirtualHost: transport?.virtualHost,
        transportRefused: [...(transport?.refused ?? [])],
        transportAccepted: transport?.accepted,

        startErrors: ['failed', 'activating'].includes(unit.activeState) ? [...log.startErrors] : [],
        // Every broker waits for tables for a moment when it starts, so this is no error once it is running.
        problems: log.problems.filter((word) => word !== 'waiting-for-tables' || broker?.state !== 'running')
      }
    }
  }
})
