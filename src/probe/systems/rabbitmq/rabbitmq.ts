import { z } from 'zod'
import { type NodeName, nodeNames } from '../../../topology.ts'
import { inPerl } from '../../ask/needs.ts'
import type { ProbeContext } from '../../context.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { isStopped, overProcesses, readStat } from '../../debian/processes.ts'
import { boundOf, boundWords, readSockets, socketsSection, spellSocket } from '../../debian/sockets.ts'
import { factsOfUnit, readUnit, type Unit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { defineProbe, linesOf, notUnderstood, readIfAsked, type SectionOutput } from '../../probe.ts'
import {
  askBroker,
  type Broker,
  type BrokerAnswer,
  brokerNeeds,
  distributionPort,
  loginBarriers,
  readBroker
} from './broker.ts'
import { rabbitmqLive } from './live.ts'
import { logSection, problemWords, readLog } from './log.ts'
import {
  mirroringOf,
  parseDefinition,
  readQueues,
  servicePolicyOf,
  serviceQueuesOf,
  serviceQueueWords
} from './queues.ts'
import { en } from './rabbitmq.en.ts'
import { zhCN } from './rabbitmq.zh-CN.ts'
import { readServices, serviceSection, worstConnection, worstQueues } from './services.ts'
import { amqpPort } from './transport.ts'

/** The port of epmd, where Erlang nodes register their names. */
const epmdPort = 4369

/** The ports of the other controllers that a broker needs: epmd, the distribution port, and AMQP. */
const neighbourPorts = [epmdPort, distributionPort, amqpPort] as const

const home = '/var/lib/rabbitmq'

/** The state of a broker. */
const stateWords = [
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

/** The ports of the other controllers, by host name: brokers connect by name. */
const neighboursOf = ({ node }: ProbeContext) =>
  nodeNames.filter((name) => name !== node).flatMap((name) => neighbourPorts.map((port) => ({ name, port })))

const controllers = z.array(z.enum(nodeNames))
const texts = z.array(z.string())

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
  ownWords: [{ fact: 'startErrors', explains: ['active', 'state', 'bound'] }],
  sections: {
    package: packageSection('rabbitmq-server'),
    unit: unitSection('rabbitmq-server'),
    process: {
      command: () => 'ps -C beam.smp -o pid,stat,args',
      // The command line may contain the cookie, so it is searched on the controller and not printed.
      needs: { processes: ['beam.smp'] },
      script: () =>
        overProcesses(
          ['beam.smp'],
          `command_line "\${line%% *}"; case $words in *'\n-s\nrabbit\nboot'*) echo "process $line" ;; esac`
        )
    },
    cookie: {
      command: () => `stat -c '%U %a %n' ${home}/.erlang.cookie; sha256sum ${home}/.erlang.cookie`,
      ...inPerl(
        'cookie',
        String.raw`my $file = "${home}/.erlang.cookie";
my (undef, undef, $mode, undef, $user) = stat $file or return 0, "absent\n";
my ($cookie) = -f _ ? beginning($file, 4096) =~ /(.*)/ : "";
0, sprintf "%s %o\n%s\n", scalar getpwuid($user) // "UNKNOWN", $mode & oct(7777), fingerprint($cookie, 12)`
      )
    },
    files: {
      explains: true,
      command: () => `ls ${home}/mnesia; grep -v '^#' /etc/rabbitmq/rabbitmq-env.conf /etc/rabbitmq/rabbitmq.conf`,
      script: () => `for folder in ${home}/mnesia/*@*/; do
  folder=\${folder%/}
  case $folder in *'*'*|*-plugins-expand) ;; *) echo "database \${folder##*/}" ;; esac
done
find ${home}/mnesia -maxdepth 2 ! -user rabbitmq -printf 'foreign %p\\n' 2>/dev/null | head -n 1
file=/etc/rabbitmq/rabbitmq-env.conf
[ -f "$file" ] && sed -n -E -e '2000q' \\
  -e 's/^[[:space:]]*(export +)?((RABBITMQ_)?(NODENAME|NODE_IP_ADDRESS)=)/environment \\2/p' "$file"
file=/etc/rabbitmq/rabbitmq.conf
[ -f "$file" ] && sed -n -E -e '2000q' -e 's/^[[:space:]]*(cluster_partition_handling)/setting \\1/p' "$file"
true`
    },
    listeners: {
      ...socketsSection([epmdPort, amqpPort, distributionPort]),
      // No fact names the program of epmd's port, which systemd opens: that would take a search of all processes.
      needs: { sockets: [amqpPort, distributionPort], processes: ['beam.smp'] }
    },
    broker: {
      command: () => 'rabbitmqctl cluster_status; rabbitmqctl list_queues name type; rabbitmqctl list_permissions',
      needs: brokerNeeds,
      script: () => askBroker,
      excerpt: (output) => output.replaceAll(/,(?="[a-z]+":)/gi, '\n').slice(0, 8000)
    },
    log: logSection,
    service: serviceSection,
    neighbours: {
      explains: true,
      command: ({ node }) =>
        `for c in ${nodeNames.filter((name) => name !== node).join(' ')}; do for p in ${neighbourPorts.join(' ')}; do nc -z -v -w 1 $c $p; done; done`,
      needs: {
        asks: (context) =>
          neighboursOf(context).map(({ name, port }) => ({ to: `tcp ${name} ${port}`, seconds: 1, bytes: 0 }))
      },
      script: (context) => `for neighbour in ${neighboursOf(context)
        .map(({ name, port }) => `${name}:${port}`)
        .join(' ')}; do
  answer "tcp \${neighbour%:*} \${neighbour#*:}"
  echo "$neighbour $answer"
done`
    }
  },
  // The facts of `broker` come from one Erlang expression (broker.ts), written for RabbitMQ 3.10.8 and 4.0.5. A fact is
  // undefined if the broker does not answer, or does not know it in its state.
  facts: {
    package: {
      /** The package's version. */
      version: z.string().optional()
    },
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
      cookiePresent: z.boolean(),
      /** The beginning of a SHA-256 hash, for comparison. */
      cookieHash: z.string().optional(),
      cookieOwner: z.string().optional(),
      /** Octal, such as `400`. */
      cookieMode: z.string().optional()
    },
    files: {
      /** Names of the nodes with a database on this controller. There are several after a change of the node name. */
      databases: texts,
      /** The first file of the database that belongs to another user than rabbitmq. */
      foreignFiles: texts,
      /** `NODENAME` of rabbitmq-env.conf. */
      fileNodeName: z.string().optional(),
      /** `NODE_IP_ADDRESS` of rabbitmq-env.conf. */
      fileAddress: z.string().optional(),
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
      /** The network on which it listens for other nodes. */
      distributionBound: z.enum(boundWords),
      /** The network on which epmd listens. */
      epmdBound: z.enum(boundWords),
      /** Another program on port 5672. */
      portHolder: z.string().optional()
    },
    broker: {
      /** The running broker accepts the cookie in the file, which it only reads at the start. */
      cookieInUse: z.boolean().optional(),

      state: z.enum(stateWords),
      /** The broker answers requests. One that is paused or stopped does, too. */
      answers: z.boolean(),
      /** Such as `rabbit@controller1`. */
      nodeName: z.string().optional(),
      /** The node name is `rabbit@` and the name of the controller. */
      namedAfterHost: z.boolean().optional(),
      /** Version of the running broker, such as `3.10.8`. */
      runningVersion: z.string().optional(),
      /** Erlang/OTP release, such as `25`. */
      erlang: z.string().optional(),

      /** Nodes of the cluster, as this node sees it. */
      members: texts.optional(),
      memberCount: z.number().optional(),
      runningMembers: texts.optional(),
      /** Members that are not running, as this node sees it. */
      missingMembers: texts.optional(),
      /** Nodes that a network partition separated from this one. The data of the two sides may differ. */
      partitions: texts.optional(),
      /** `cluster_partition_handling` of the running broker: `ignore`, `pause_minority`, `autoheal` … */
      partitionHandling: z.string().optional(),
      /** The partition handling pauses a broker that sees no other one. */
      pausesAlone: z.boolean().optional(),
      /** `net_ticktime`: a node that is silent for about so many seconds counts as down. */
      netTicktime: z.number().optional(),
      /** Alarms of this node: `disk`, `memory`, `file_descriptor_limit`. An alarm blocks publishers. */
      alarms: texts.optional(),
      /** Nodes with an alarm. It blocks publishers in the whole cluster. */
      alarmedNodes: texts.optional(),

      /** `name pattern definition` */
      policies: texts.optional(),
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
      queueCount: z.number().optional(),
      quorumQueues: texts.optional(),
      mirroredQueues: texts.optional(),
      replicatedQueues: texts.optional(),
      singleQueues: texts.optional(),
      unsynchronisedQueues: texts.optional(),
      incompleteQueues: texts.optional(),
      unavailableQueues: texts.optional(),
      leaders: texts.optional(),

      vhosts: texts.optional(),
      users: texts.optional(),
      administrators: texts.optional(),
      /** Users with all permissions in the virtual host `/`. */
      permitted: texts.optional(),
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
      /** The configuration of services on this controller. */
      serviceFiles: texts,
      /** The file that the other facts are about: the first one with the worst mistake. */
      transportFile: z.string().optional(),
      /** The first line that the service cannot parse, with its number: it does not start with such a file. */
      brokenLine: z.string().optional(),
      transportFileLoads: z.boolean(),
      /** `transport_url` without passwords. */
      transportLine: z.string().optional(),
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
      /** Ports of other controllers by the result of a connection, such as `controller2:25672`. */
      openPorts: texts,
      refusedPorts: texts,
      silentPorts: texts,
      /** Controllers whose names do not resolve. */
      unresolved: controllers
    }
  },
  absentWithout: ['package', 'process'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const version = readPackage(sections.package)
    const processes = readBrokerProcesses(sections.process)
    if (version?.installed === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const sockets = readSockets(sections.listeners)
    const cookie = readCookie(sections.cookie)
    const answer = readBroker(sections.broker)
    const neighbours = readIfAsked(sections.neighbours, readNeighbours, noNeighbours)
    const log =
      unit &&
      readIfAsked(sections.log, (text) => readLog(text, relevantSeconds(unit), startedAgo(unit)), {
        problems: [],
        startErrors: []
      })
    if (!version || !processes || !unit || !sockets || !cookie || !answer || !neighbours || !log) return notUnderstood

    const main = processes[0]
    const files = readFiles(sections.files)
    const broker = answer.kind === 'answer' ? answer.broker : undefined
    const services = readServices(sections.service, broker?.logins ?? broker?.accepted, context.topology)
    const transport = worstConnection(services)
    const members = broker?.members
    const running = broker?.running
    const queues = broker?.queues && members && running ? readQueues(broker.queues, members, running) : undefined
    const policy = broker?.policies ? servicePolicyOf(broker.policies) : undefined
    const mirroring = broker?.policies?.filter(({ definition }) => parseDefinition(definition).has('ha-mode'))
    const copies = broker?.mirroring === true && policy !== undefined ? mirroringOf(policy) : 'none'
    const declaring = worstQueues(services, copies)
    const permissions = broker?.permissions?.filter(({ vhost }) => vhost === '/')
    const names = broker?.users?.map(({ name }) => name).sort()
    const tcp = sockets.filter(({ protocol }) => protocol === 'tcp')
    const own = tcp.filter(({ program }) => program === 'beam.smp')
    const boundAt = (port: number, listening: typeof tcp) =>
      boundOf(
        listening.filter((socket) => socket.port === port).map(({ address }) => address),
        context
      )
    const partitionHandling = broker?.handling
    return {
      kind: 'known',
      // Between two starts systemd waits ten seconds, so a broker that ends again and again has done so for a while.
      changedSecondsAgo: Math.max(
        main === undefined && unit.activeState === 'activating' ? 10 * unit.restarts : 0,
        unit.now - Math.max(unit.changedAt, main?.startedAt ?? 0)
      ),
      facts: {
        version: version.version,
        ...factsOfUnit(unit),
        stateSeconds: Math.max(0, Math.round(unit.now - unit.changedAt)),
        restarts: unit.restarts,
        running: main !== undefined,
        suspended: processes.some(isStopped),

        cookiePresent: cookie.present,
        cookieHash: cookie.hash,
        cookieOwner: cookie.owner,
        cookieMode: cookie.mode,
        cookieInUse: broker ? true : answer.kind === 'rejected' ? false : undefined,

        databases: [...files.databases],
        foreignFiles: [...files.foreign],
        fileNodeName: files.nodeName,
        fileAddress: files.address,
        filePartitionHandling: files.partitionHandling,

        state: stateOf(answer),
        answers: broker !== undefined,
        nodeName: broker?.node,
        namedAfterHost: broker && broker.node === `rabbit@${context.node}`,
        runningVersion: broker?.version,
        erlang: broker?.erlang,

        members,
        memberCount: members?.length,
        runningMembers: running,
        missingMembers: members && running && members.filter((member) => !running.includes(member)),
        partitions: broker?.partitions,
        partitionHandling,
        partitionHandlingPending:
          partitionHandling !== undefined &&
          files.partitionHandling !== undefined &&
          files.partitionHandling !== partitionHandling,
        pausesAlone: broker && pausesAlone(broker),
        netTicktime: broker?.ticktime,
        alarms: broker?.alarms?.filter(({ node }) => node === broker.node).map(({ what }) => what),
        alarmedNodes: broker?.alarms && [...new Set(broker.alarms.map(({ node }) => node))],

        policies: broker?.policies?.map(({ name, pattern, definition }) => `${name} ${pattern} ${definition}`),
        servicePolicy: policy?.name,
        mirroringGone: mirroring && mirroring.length > 0 && !broker?.mirroring,
        policyMisses: mirroring && mirroring.length > 0 && copies === 'none',
        serviceQueues: broker?.policies && serviceQueuesOf(declaring ?? { quorum: false, mirrors: false }, copies),
        queuesFile: declaring?.file,

        queues: queues && [...queues.queues],
        queueCount: broker?.queueCount,
        quorumQueues: queues && [...queues.quorumQueues],
        mirroredQueues: queues && [...queues.mirroredQueues],
        replicatedQueues: queues && [...queues.replicatedQueues],
        singleQueues: queues && [...queues.singleQueues],
        unsynchronisedQueues: queues && [...queues.unsynchronisedQueues],
        incompleteQueues: queues && [...queues.incompleteQueues],
        unavailableQueues: queues && [...queues.unavailableQueues],
        leaders: queues && [...queues.leaders],

        vhosts: broker?.vhosts,
        users: names,
        administrators: broker?.users?.filter(({ tags }) => tags.includes('administrator')).map(({ name }) => name),
        permitted: permissions
          ?.filter(({ configure, write, read }) => [configure, write, read].every((pattern) => pattern === '.*'))
          .map(({ user }) => user)
          .sort(),
        unpermitted: permissions && names?.filter((name) => !permissions.some(({ user }) => user === name)),
        guestOpen: broker?.loopback && names?.includes('guest') && !broker.loopback.includes('guest'),
        loginBarrier: loginBarriers.find((barrier) => broker?.logins?.flat().includes(barrier)) ?? ('none' as const),

        bound: boundAt(amqpPort, own),
        listeners: own.map(spellSocket).sort(),
        distributionBound: boundAt(distributionPort, own),
        epmdBound: boundAt(epmdPort, tcp),
        portHolder: tcp.find(({ port, program }) => port === amqpPort && program !== 'beam.smp')?.program,

        openPorts: [...neighbours.open],
        refusedPorts: [...neighbours.refused],
        silentPorts: [...neighbours.silent],
        unresolved: [...neighbours.unresolved],

        serviceFiles: services.map(({ file }) => file),
        transportFile: transport?.file,
        brokenLine: transport?.brokenLine,
        transportFileLoads: transport !== undefined && transport.brokenLine === undefined,
        transportLine: transport?.line,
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

/**
 * Seconds for which errors in the log matter: since the last start. After an automatic restart by systemd another
 * minute counts, because the new attempt fails for the same reason and may not have logged it yet.
 */
const relevantSeconds = (unit: Unit): number =>
  startedAgo(unit) + (unit.restarts > 0 && unit.activeState !== 'active' ? 60 : 0)

/** Seconds since the last start. */
const startedAgo = (unit: Unit): number =>
  unit.now - Number(unit.properties.get('ExecMainStartTimestampMonotonic') ?? 0) / 1_000_000

/** With `pause_if_all_down` a broker always sees itself, so it never pauses if the list contains all of them. */
const pausesAlone = ({ handling, awaited = [], members = [] }: Broker): boolean =>
  handling === 'pause_minority' ||
  (handling === 'pause_if_all_down' && !members.every((member) => awaited.includes(member)))

const stateOf = (answer: BrokerAnswer): (typeof stateWords)[number] =>
  answer.kind === 'answer' ? answer.broker.state : answer.kind

/** Undefined if the processes could not be read. */
const readBrokerProcesses = ({ output, exitCode }: SectionOutput) =>
  exitCode === 0
    ? linesOf(output).flatMap((line) => (line.startsWith('process ') ? (readStat(line.slice(8)) ?? []) : []))
    : undefined

const readCookie = ({ output, exitCode }: SectionOutput) => {
  const text = output.trim()
  if (exitCode === 0 && text === 'absent') return { present: false, owner: undefined, mode: undefined, hash: undefined }
  const { owner, mode, hash } =
    /^(?<owner>\S{1,64}) (?<mode>[0-7]{1,4})\n(?<hash>[0-9a-f]{12})$/.exec(text)?.groups ?? {}
  return exitCode === 0 && hash !== undefined ? { present: true, owner, mode, hash } : undefined
}

const readFiles = ({ output }: SectionOutput) => {
  const lines = linesOf(output)
  const after = (kind: string): readonly string[] =>
    lines.flatMap((line) => (line.startsWith(`${kind} `) ? [line.slice(kind.length + 1).trim()] : []))
  const settingOf = (kind: string, name: RegExp): string | undefined =>
    after(kind)
      .map((line) => line.split('='))
      .findLast(([key = '']) => name.test(key.trim()))
      ?.slice(1)
      .join('=')
      .trim()
      .replace(/^(["'])(.*)\1$/, '$2')
  return {
    databases: after('database'),
    foreign: after('foreign'),
    nodeName: settingOf('environment', /NODENAME$/),
    address: settingOf('environment', /NODE_IP_ADDRESS$/),
    partitionHandling: settingOf('setting', /^cluster_partition_handling$/)
  }
}

const neighbourSigns = [
  [/^open$/, 'open'],
  [/connection refused/i, 'refused'],
  [/name or service not known|no address associated|name resolution/i, 'unresolved']
] as const

interface Neighbours {
  /** In this and the next two lists: `node:port`. */
  readonly open: readonly string[]
  readonly refused: readonly string[]
  readonly silent: readonly string[]
  readonly unresolved: readonly NodeName[]
}

const noNeighbours: Neighbours = { open: [], refused: [], silent: [], unresolved: [] }

const readNeighbours = ({ output, exitCode }: SectionOutput): Neighbours | undefined => {
  const lines = linesOf(output).filter((line) => line !== '')
  const read = lines.map((line) => {
    const { name, port, answer = '' } = /^(?<name>\w+):(?<port>\d{1,5}) (?<answer>.*)$/.exec(line)?.groups ?? {}
    const node = nodeNames.find((known) => known === name)
    if (node === undefined || !neighbourPorts.some((known) => String(known) === port)) return undefined
    return {
      node,
      target: `${node}:${port}`,
      word: neighbourSigns.find(([sign]) => sign.test(answer))?.[1] ?? 'silent'
    }
  })
  const known = read.filter((one) => one !== undefined)
  const targets = new Set(known.map(({ target }) => target))
  const expected = neighbourPorts.length * (nodeNames.length - 1)
  // A port that appears twice was forged by an answer.
  if (exitCode !== 0 || known.length !== lines.length || targets.size !== expected || known.length !== expected)
    return undefined
  const targetsOf = (word: string) => known.filter((one) => one.word === word).map(({ target }) => target)
  const unresolved: readonly NodeName[] = known.filter(({ word }) => word === 'unresolved').map(({ node }) => node)
  return {
    open: targetsOf('open'),
    refused: targetsOf('refused'),
    silent: targetsOf('silent'),
    unresolved: nodeNames.filter((name) => unresolved.includes(name))
  }
}
