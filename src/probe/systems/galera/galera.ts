import { z } from 'zod'
import { type NodeName, nodeNames } from '../../../topology.ts'
import type { ProbeContext } from '../../context.ts'
import { askPackages } from '../../debian/packages.ts'
import { isStopped, overProcesses, readProcesses } from '../../debian/processes.ts'
import { type Bound, boundOf, boundWords, readSockets, socketsSection, spellSocket } from '../../debian/sockets.ts'
import { factsOfUnit, printUnit, readUnit, type Unit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { defineProbe, linesLike, linesOf, notUnderstood, readIfAsked, type SectionOutput } from '../../probe.ts'
import {
  configurationSection,
  controllerAt,
  type GaleraConfiguration,
  lacksOf,
  lackWords,
  nothingSaved,
  readGaleraConfiguration,
  readMembers,
  readSaved,
  savedSection,
  uuidOf
} from './configuration.ts'
import { en } from './galera.en.ts'
import { zhCN } from './galera.zh-CN.ts'
import { galeraLive } from './live.ts'
import { logSection, nothingLogged, problemWords, readLog } from './log.ts'
import { peersSection, readPeers } from './peers.ts'
import {
  clusterWords,
  isOn,
  loginResults,
  providerOption,
  readGaleraStatus,
  readState,
  readValues,
  stateWords,
  statusSection
} from './status.ts'
import { readTransfer, transferSection } from './transfer.ts'
import { readValidation, validationSection } from './validation.ts'

/**
 * The ports of clients and of group communication. The other two (4444, 4568) are only open during a state transfer.
 */
const servicePort = 3306
const groupPort = 4567

const variantWords = ['mariadb', 'mysql-wsrep', 'percona-xtradb-cluster'] as const
type Variant = (typeof variantWords)[number]

const transferWords = ['none', 'receiving', 'sending'] as const

/** Finds the name of the unit: `mysql` for MySQL and Percona. On MariaDB that is an alias of `mariadb`. */
const unitName = `unit=mariadb; [ -e /lib/systemd/system/mariadb.service ] || [ ! -e /lib/systemd/system/mysql.service ] || unit=mysql`

const unit = unitSection('mariadb', 'StatusText')

export const galera = defineProbe({
  id: 'galera',
  words: { en, 'zh-CN': zhCN },
  live: galeraLive,
  files: [
    '/etc/my.cnf',
    '/etc/my.cnf.d/*.cnf',
    '/etc/mysql/*.cnf',
    '/etc/mysql/*/*.cnf',
    '/etc/systemd/system/mariadb.service.d/*.conf'
  ],
  health: { service: 'mariadb', sign: ['ready', true], same: ['clusterSize'] },
  sections: {
    package: {
      command: () => "dpkg-query -W 'mariadb-server*' 'galera-*'",
      ...askPackages(['mariadb-server*', 'mysql-wsrep-server*', 'percona-xtradb-cluster*', 'galera-*']),
      excerpt: linesLike(/^(?!not-installed )./)
    },
    unit: {
      ...unit,
      needs: { units: ['mariadb.service'], rareUnits: ['mysql.service'] },
      script: () => `${unitName}\n${printUnit('$unit')}`
    },
    socket: {
      command: () => 'systemctl show mariadb.socket -p UnitFileState',
      needs: { optionalSockets: ['mariadb.socket'] },
      script: () => `unit mariadb.socket; code=$?; printf '%s\\n' "$block"; exit $code`,
      excerpt: linesLike(/^UnitFileState=/)
    },
    processes: {
      command: () => 'ps -e -o pid,stat,args | grep -E "mariadbd|mysqld|wsrep_sst"',
      // Prints only the role in the transfer: the rest of the command line may contain secrets.
      needs: { processes: ['mariadbd', 'mysqld', 'wsrep_sst_*'] },
      script: () => `${overProcesses(
        ['wsrep_sst_*'],
        `command_line "\${line%% *}"
  for word in $words; do case $word in joiner|donor) echo "transfer $word"; break ;; esac; done`
      )}
${overProcesses(['mariadbd', 'mysqld'], `printf 'process %s\\n' "$line"`)}`,
      excerpt: (output) =>
        linesOf(output)
          .flatMap((line) => /^process (\d+) \((.*)\) (\S)/.exec(line)?.slice(1, 4) ?? /^transfer .*/.exec(line) ?? [])
          .join(' ')
    },
    configuration: configurationSection,
    saved: savedSection,
    listeners: socketsSection([servicePort, groupPort, 4444, 4568], 'mariadbd', 'mysqld'),
    status: statusSection,
    peers: peersSection,
    transfer: transferSection,
    log: logSection,
    validation: validationSection
  },
  ownWords: [
    {
      fact: 'complaints',
      explains: [
        'active',
        'answer',
        'bound',
        'wsrepOn',
        'providerLoaded',
        'binlogFormat',
        'defaultEngine',
        'autoIncrementLockMode',
        'flushAtCommit',
        'groupBound',
        'nodeNetwork',
        'configuredName',
        'configuredMembers',
        'configuredMethod'
      ]
    },
    { fact: 'errors', explains: ['active', 'answer', 'clusterStatus', 'clusterSize', 'localState', 'ready'] }
  ],
  facts: {
    package: {
      /** The kind of server that is installed. */
      variant: z.enum(variantWords).optional(),
      /** The version of the server package, such as `1:10.11.19-0+deb12u1`. */
      version: z.string().optional()
    },
    unit: {
      ...unitFacts,
      /** Number of automatic restarts by systemd. */
      restarts: z.number(),
      /** `Restart=` of the unit: `on-abnormal` on Debian. */
      restartPolicy: z.string()
    },
    socket: {
      /** `mariadb.socket` is enabled: systemd listens on port 3306 from boot. False if there is no such unit. */
      socketEnabled: z.boolean()
    },
    processes: {
      running: z.boolean(),
      /** systemd did not start it. */
      startedByHand: z.boolean(),
      /** A signal has stopped the process: its clients hang, and the cluster removes the node after a while. */
      suspended: z.boolean(),
      /** The direction of a state snapshot transfer, from its processes `wsrep_sst_*`. */
      transfer: z.enum(transferWords)
    },
    configuration: {
      /**
       * `wsrep_on` in the files. Here and below: the settings that a server started now would read
       * (`my_print_defaults`).
       */
      configuredOn: z.boolean(),
      /** The first error of `my_print_defaults`. */
      configurationError: z.string().optional(),
      configuredProvider: z.string().optional(),
      configuredName: z.string().optional(),
      configuredAddress: z.string().optional(),
      /** The controllers in `wsrep_cluster_address`. */
      configuredMembers: z.array(z.enum(nodeNames)),
      /** Hosts in `wsrep_cluster_address` that are no controllers. */
      configuredStrangers: z.array(z.string()),
      configuredNodeName: z.string().optional(),
      configuredNodeAddress: z.string().optional(),
      /** Other controllers whose name or address this node is configured with. */
      configuredAs: z.array(z.enum(nodeNames)),
      configuredMethod: z.string(),
      /** Programs and credentials that the configured state transfer needs and does not have. */
      transferLacks: z.array(z.enum(lackWords)),
      /** A hash of `wsrep_sst_auth`, or `none`. */
      transferCredentials: z.string(),
      /** The network of the last `bind-address`, which is the one that counts. */
      configuredBound: z.enum(boundWords),
      /** Every `bind-address`, in the order in which the server reads them. */
      bindAddresses: z.array(z.string()),
      /** A `bind-address` with this controller's management address is overridden by a later one. */
      bindOverridden: z.boolean(),
      /** The running server has other values than the files for settings that it only reads at the start. */
      restartNeeded: z.boolean(),
      /** Option groups with wsrep settings that the server does not read, such as `[client]`. */
      ignoredGroups: z.array(z.string()),
      /** Files with wsrep settings that the server does not read. */
      ignoredFiles: z.array(z.string()),
      /** Files that the server leaves out because every user may write to them. */
      writableFiles: z.array(z.string()),
      /** Each `wsrep_provider_options` that the server reads, as file and line. */
      providerOptionsAt: z.array(z.string()),
      /** Options of the provider that a later `wsrep_provider_options` has replaced without repeating them. */
      lostProviderOptions: z.array(z.string()),
      /** `log_error` is set, so the journal has no log. */
      logElsewhere: z.boolean()
    },
    saved: {
      /** `uuid` in `grastate.dat`: the cluster that this node's data belongs to. */
      savedUuid: z.string().optional(),
      /** There is such a uuid: the node has been in a cluster, or has begun one. */
      hasHistory: z.boolean(),
      /** `seqno` in `grastate.dat`: -1 while the server runs, and after a crash. */
      savedPosition: z.number().optional(),
      safeToBootstrap: z.boolean().optional(),
      /** `gvwstate.dat` exists. It names the members of the last primary component, so that they can restore it. */
      savedView: z.boolean()
    },
    listeners: {
      /** The network on which port 3306 listens. */
      bound: z.enum(boundWords),
      listeners: z.array(z.string()),
      /** The network on which port 4567 listens. */
      groupBound: z.enum(boundWords),
      groupListeners: z.array(z.string()),
      /** Another program that listens on port 3306. */
      portHolder: z.string().optional()
    },
    status: {
      /** The result of a login as root over the socket, within 1.5 s. */
      answer: z.enum(loginResults),
      /** `version` of the running server, which may come from no package. */
      serverVersion: z.string().optional(),
      /** `wsrep_on` of the running server. */
      wsrepOn: z.boolean().optional(),
      /** `wsrep_provider_name` is not empty. */
      providerLoaded: z.boolean().optional(),
      /** `wsrep_provider_version`, such as `4.23(rXXXX)`. */
      providerVersion: z.string().optional(),
      /** `wsrep_ready`: the node accepts queries. */
      ready: z.boolean().optional(),
      /** `wsrep_connected`: the node is in a group, possibly alone. */
      connected: z.boolean().optional(),
      /** `wsrep_cluster_status`. */
      clusterStatus: z.enum(clusterWords).optional(),
      /** `wsrep_cluster_size`: number of nodes in this node's component. */
      clusterSize: z.number().optional(),
      /** `wsrep_cluster_state_uuid`: created by the bootstrap. Nodes with different ones are in different clusters. */
      stateUuid: z.string().optional(),
      /**
       * `wsrep_cluster_conf_id`: number of membership changes; the same on all members. Undefined outside of the
       * primary component.
       */
      confId: z.number().optional(),
      /** `wsrep_local_state_comment`. */
      localState: z.enum(stateWords).optional(),
      /** `wsrep_incoming_addresses`. MariaDB gives port 0, MySQL and Percona 3306. */
      incomingAddresses: z.string().optional(),
      /** `wsrep_last_committed`. */
      lastCommitted: z.number().optional(),
      /** `wsrep_local_recv_queue`: write sets that are not applied yet. */
      receiveQueue: z.number().optional(),
      /** `wsrep_flow_control_paused`: the fraction of time that replication was paused, 0 to 1. */
      paused: z.number().optional(),
      /** `wsrep_local_bf_aborts`: local transactions that were aborted by a transaction of another node. */
      conflicts: z.number().optional(),
      /** `wsrep_local_cert_failures`. */
      certificationFailures: z.number().optional(),
      /** `wsrep_cluster_name` of the running server. */
      clusterName: z.string().optional(),
      /** `wsrep_cluster_address` of the running server. */
      clusterAddress: z.string().optional(),
      /** `wsrep_node_name` of the running server. */
      nodeName: z.string().optional(),
      /** `wsrep_node_address`, or the provider's `base_host` if it is not set. */
      nodeAddress: z.string().optional(),
      /** The network of that address. */
      nodeNetwork: z.enum(boundWords).optional(),
      /** `wsrep_sst_method` of the running server. */
      transferMethod: z.string().optional(),
      /** `wsrep_desync`: the node does not take part in flow control. */
      desynced: z.boolean().optional(),
      /** `read_only` */
      readOnly: z.boolean().optional(),
      /** `wsrep_reject_queries` is not NONE. */
      rejectsQueries: z.boolean().optional(),
      /** `pc.ignore_quorum` or `pc.ignore_sb` is on: the node serves clients without quorum. */
      ignoresQuorum: z.boolean().optional(),
      /** `wsrep_auto_increment_control`: Galera sets step and offset for each node. */
      autoIncrementControl: z.boolean().optional(),
      autoIncrementStep: z.number().optional(),
      autoIncrementOffset: z.number().optional(),
      /** `max_connections` */
      maxConnections: z.number().optional(),
      /** `Threads_connected` */
      connections: z.number().optional(),
      /** `binlog_format` of the running server. */
      binlogFormat: z.string().optional(),
      /** `default_storage_engine` of the running server. */
      defaultEngine: z.string().optional(),
      /** `innodb_autoinc_lock_mode` of the running server: 2 is interleaved. */
      autoIncrementLockMode: z.number().optional(),
      /** `innodb_flush_log_at_trx_commit` of the running server. With 1 no commit is lost if all nodes lose power. */
      flushAtCommit: z.number().optional(),
      /** Databases without those of the system. Undefined outside of the primary component. */
      databases: z.array(z.string()).optional(),
      /** Accounts as `user@host`. */
      accounts: z.array(z.string()).optional(),
      /** The beginning of the password hash of `openstack@%`; `not-comparable` for a salted one, and without the account. */
      serviceHash: z.string()
    },
    peers: {
      /** Other controllers with a connection on port 4567 (`ss`). */
      connectedTo: z.array(z.enum(nodeNames)),
      /** The network of these connections. */
      groupNetwork: z.enum(boundWords),
      /** Other controllers that are not connected, although their port 4567 is open. */
      openAt: z.array(z.enum(nodeNames)),
      /** Other controllers whose port 4567 refuses connections. */
      refusedBy: z.array(z.enum(nodeNames)),
      /** Other controllers that do not answer on port 4567. */
      silentAt: z.array(z.enum(nodeNames))
    },
    transfer: {
      /** A state transfer began some time ago, and there is no connection for it (port 4444). */
      transferStuck: z.boolean()
    },
    log: {
      /** Known errors in the log since the last start, unless the node has joined the cluster since. */
      problems: z.array(z.enum(problemWords)),
      /** The first errors since the last start that had any, word for word. */
      errors: z.array(z.string()),
      /** Why the last full copy that this node gave to another one failed, word for word. */
      donorError: z.string().optional()
    },
    validation: {
      /** The errors that the server itself finds in its files, word for word, with file and line. */
      complaints: z.array(z.string()),
      /** Options in its files that the server does not know. */
      unknownOptions: z.array(z.string())
    }
  },
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const server = readPackages(sections.package)
    const processes = readProcesses(sections.processes)
    if (server?.installed === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const socketEnabled = readSocketEnabled(sections.socket)
    const sockets = readSockets(sections.listeners)
    const configuration = readGaleraConfiguration(sections.configuration, versionOf(server?.version))
    const saved = readIfAsked(sections.saved, readSaved, nothingSaved)
    const peers = readPeers(sections.peers, context)
    const log = readIfAsked(sections.log, readLog, nothingLogged)
    const validation = readValidation(sections.validation)
    if (!server || !processes || !unit || !sockets || !configuration || !saved || !peers || !log) return notUnderstood
    if (socketEnabled === undefined) return notUnderstood

    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const { word: answer, values, databases, accounts } = readGaleraStatus(sections.status)
    const own = sockets.filter(({ program, protocol }) => protocol === 'tcp' && isServer(program))
    const at = (port: number) => own.filter((socket) => socket.port === port)
    const boundAt = (port: number) =>
      boundOf(
        at(port).map(({ address }) => address),
        context
      )
    const running = readValues(values)
    const provider = running.text('wsrep_provider_options')
    const nodeAddress = running.text('wsrep_node_address') ?? providerOption(provider, 'base_host')
    const configured = (name: string): string | undefined => unquoted(configuration.values.get(name))
    const members = readMembers(configured('wsrep_cluster_address'), context.topology)
    const method = configured('wsrep_sst_method') ?? 'rsync'
    const bounds = boundsOf(configuration, context)
    const changes = [unit.now - (main?.startedAt ?? unit.changedAt), log.changedSecondsAgo ?? Number.POSITIVE_INFINITY]

    return {
      kind: 'known',
      changedSecondsAgo: Math.max(0, Math.min(...changes)),
      facts: {
        variant: server.variant,
        version: server.version,
        ...factsOfUnit(unit),
        socketEnabled,
        restarts: unit.restarts,
        restartPolicy: unit.properties.get('Restart') ?? '',

        running: processes.length > 0,
        startedByHand: processes.some(({ id }) => id !== unit.mainProcess),
        suspended: processes.some(isStopped),
        transfer: transferOf(sections.processes, unit),

        answer,
        serverVersion: running.text('version'),
        wsrepOn: running.flag('wsrep_on'),
        providerLoaded: answer === 'answered' ? running.text('wsrep_provider_name') !== undefined : undefined,
        providerVersion: running.text('wsrep_provider_version'),
        ready: running.flag('wsrep_ready'),
        connected: running.flag('wsrep_connected'),
        clusterStatus: clusterWords.find((word) => word === values.get('wsrep_cluster_status')),
        clusterSize: running.number('wsrep_cluster_size'),
        stateUuid: uuidOf(values.get('wsrep_cluster_state_uuid')),
        confId: running.number('wsrep_cluster_conf_id'),
        localState: readState(values.get('wsrep_local_state_comment')),
        incomingAddresses: running.text('wsrep_incoming_addresses'),
        lastCommitted: running.number('wsrep_last_committed'),
        receiveQueue: running.number('wsrep_local_recv_queue'),
        paused: running.number('wsrep_flow_control_paused'),
        conflicts: running.number('wsrep_local_bf_aborts'),
        certificationFailures: running.number('wsrep_local_cert_failures'),

        clusterName: running.text('wsrep_cluster_name'),
        clusterAddress: running.text('wsrep_cluster_address'),
        nodeName: running.text('wsrep_node_name'),
        nodeAddress,
        nodeNetwork: nodeAddress === undefined ? undefined : boundOf([hostOf(nodeAddress)], context),
        transferMethod: running.text('wsrep_sst_method'),
        desynced: running.flag('wsrep_desync'),
        readOnly: running.flag('read_only'),
        rejectsQueries: negated(running.text('wsrep_reject_queries'), 'NONE'),
        ignoresQuorum:
          provider === undefined
            ? undefined
            : ['pc.ignore_quorum', 'pc.ignore_sb'].some((name) => isOn(providerOption(provider, name)) === true),
        autoIncrementControl: running.flag('wsrep_auto_increment_control'),
        autoIncrementStep: running.number('auto_increment_increment'),
        autoIncrementOffset: running.number('auto_increment_offset'),
        maxConnections: running.number('max_connections'),
        connections: running.number('threads_connected'),
        binlogFormat: running.text('binlog_format'),
        defaultEngine: running.text('default_storage_engine'),
        autoIncrementLockMode: running.number('innodb_autoinc_lock_mode'),
        flushAtCommit: running.number('innodb_flush_log_at_trx_commit'),
        databases: databases && [...databases],
        accounts: accounts && [...accounts],
        serviceHash: running.text('openstack_hash') ?? 'not-comparable',

        savedUuid: saved.uuid,
        hasHistory: saved.uuid !== undefined,
        savedPosition: saved.position,
        safeToBootstrap: saved.safeToBootstrap,
        savedView: saved.view,

        bound: boundAt(servicePort),
        listeners: at(servicePort).map(spellSocket),
        groupBound: boundAt(groupPort),
        groupListeners: at(groupPort).map(spellSocket),
        portHolder: sockets.find(
          ({ port, program, address }) =>
            port === servicePort && !isServer(program) && address !== context.topology.vip && program !== undefined
        )?.program,

        connectedTo: peers.namesOf('connected'),
        groupNetwork: boundOf(peers.ownAddresses, context),
        openAt: peers.namesOf('open'),
        refusedBy: peers.namesOf('refused'),
        silentAt: peers.namesOf('silent'),

        configuredOn: isOn(configured('wsrep_on')) === true,
        configurationError: configuration.error,
        configuredProvider: configured('wsrep_provider'),
        configuredName: configured('wsrep_cluster_name'),
        configuredAddress: configured('wsrep_cluster_address'),
        configuredMembers: [...(members?.controllers ?? [])],
        configuredStrangers: [...(members?.strangers ?? [])],
        configuredNodeName: configured('wsrep_node_name'),
        configuredNodeAddress: configured('wsrep_node_address'),
        configuredAs: othersConfigured(configuration, context),
        configuredMethod: method,
        transferLacks: [...lacksOf(method, configuration)],
        transferCredentials: configuration.authentication ?? 'none',
        configuredBound: bounds.at(-1) ?? 'everywhere',
        bindAddresses: [...configuration.bindAddresses],
        bindOverridden: bounds.includes('management') && bounds.at(-1) !== 'management',
        restartNeeded: answer === 'answered' && differs(configured, running.text),
        ignoredGroups: [...configuration.ignoredGroups],
        ignoredFiles: [...configuration.ignoredFiles],
        logElsewhere: configuration.values.has('log_error'),

        writableFiles: [...configuration.writableFiles],
        providerOptionsAt: [...configuration.providerOptionsAt],
        lostProviderOptions: [...configuration.lostProviderOptions],

        transferStuck: readTransfer(sections.transfer).isStuck,
        problems: [...log.problems],
        errors: [...log.errors],
        donorError: log.donorError,
        complaints: [...validation.complaints],
        unknownOptions: [...validation.unknownOptions]
      }
    }
  }
})

/** Undefined if systemd did not answer. */
const readSocketEnabled = ({ output, exitCode }: SectionOutput): boolean | undefined =>
  exitCode === 0 ? linesOf(output).includes('UnitFileState=enabled') : undefined

/**
 * The direction of a state transfer, from the role of its script. Since MariaDB 11 the script's process is called `bash`,
 * and the server tells systemd.
 */
const transferOf = ({ output }: SectionOutput, { activeState, properties }: Unit): (typeof transferWords)[number] => {
  const told = /state transfer \(role (joiner|donor)\) ongoing/.exec(properties.get('StatusText') ?? '')?.[1]
  const isRunning = activeState === 'active' || activeState === 'activating'
  const role = /^transfer (joiner|donor)$/m.exec(output)?.[1] ?? (isRunning ? told : undefined)
  return role === undefined ? 'none' : role === 'joiner' ? 'receiving' : 'sending'
}

const isServer = (program: string | undefined): boolean => program === 'mariadbd' || program === 'mysqld'

const serverPackage =
  /^(?:mariadb-server(?:-\d[\d.]*)?|mysql-wsrep-server(?:-\d[\d.]*)?|percona-xtradb-cluster(?:-server)?(?:-\d[\d.]*)?)$/

const variantOf = (name: string): Variant => variantWords.find((word) => name.startsWith(word)) ?? 'mariadb'

/** dpkg-query exits with 1 if no package matches one of the patterns. Undefined if it failed otherwise. */
const readPackages = ({ output, exitCode }: SectionOutput) => {
  if (exitCode !== 0 && exitCode !== 1) return undefined
  const found = linesOf(output).flatMap((line) => {
    const { state, name, version } =
      /^(?<state>[a-z-]+) (?<name>[a-z0-9.+-]{2,100}) (?<version>\S{1,100})$/.exec(line)?.groups ?? {}
    const isThere = state !== 'not-installed' && state !== 'config-files'
    return name !== undefined && isThere && serverPackage.test(name) ? [{ variant: variantOf(name), version }] : []
  })
  if (exitCode === 0 && output.trim() === '') return undefined
  return { installed: found.length > 0, variant: found[0]?.variant, version: found[0]?.version }
}

/** `10.11` of the package's version `1:10.11.19-0+deb12u1`. */
const versionOf = (version: string | undefined): string | undefined => /^(?:\d+:)?(\d+\.\d+)\./.exec(version ?? '')?.[1]

const negated = (text: string | undefined, none: string): boolean | undefined =>
  text === undefined ? undefined : text !== none

const unquoted = (text: string | undefined): string | undefined => {
  const value = text?.replace(/^(["'])(.*)\1$/s, '$2')
  return value === '' ? undefined : value
}

/** An address without its port. */
const hostOf = (address: string): string => address.replace(/^(\d+(?:\.\d+){3}):\d+$/, '$1')

/** Other controllers whose name or address is in this node's own settings, as in a copied file. */
const othersConfigured = (
  { values, bindAddresses }: GaleraConfiguration,
  { node, topology }: ProbeContext
): NodeName[] => {
  const provider = unquoted(values.get('wsrep_provider_options'))
  const listen = providerOption(provider, 'gmcast.listen_addr')?.replace(/^\w+:\/\//, '')
  const given = [values.get('wsrep_node_name'), values.get('wsrep_node_address'), listen, bindAddresses.at(-1)]
  const named = given.flatMap((text) => {
    const host = unquoted(text)
    return host === undefined ? [] : host.split(',').map((one) => controllerAt(hostOf(one.trim()), topology))
  })
  return nodeNames.filter((name) => name !== node && named.includes(name))
}

/** The network of each `bind-address`. Without any, the server listens on all addresses. */
const boundsOf = ({ values, bindAddresses }: GaleraConfiguration, context: ProbeContext): readonly Bound[] => {
  if (isOn(values.get('skip_networking')) === true) return ['nothing']
  const addressOf = (host: string): string => {
    const name = nodeNames.find((known) => known === host)
    return host === 'localhost' ? '127.0.0.1' : name === undefined ? host : context.topology.nodes[name].management
  }
  return bindAddresses.map((list) =>
    boundOf(
      (unquoted(list) ?? '*').split(',').map((host) => addressOf(host.trim())),
      context
    )
  )
}

/** Settings that the server only reads at the start. */
const readAtStart = [
  'wsrep_cluster_name',
  'wsrep_node_name',
  'wsrep_node_address',
  'wsrep_sst_method',
  'wsrep_cluster_address'
]

const differs = (configured: (name: string) => string | undefined, running: (name: string) => string | undefined) =>
  readAtStart.some((name) => {
    const written = configured(name)
    return written !== undefined && written !== running(name)
  }) || (isOn(configured('wsrep_on')) ?? false) !== (isOn(running('wsrep_on')) ?? false)
