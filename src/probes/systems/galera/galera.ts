import { isStopped, readProcesses } from '../../debian/processes.ts'
import { classifyBinding, readSockets, spellSocket } from '../../debian/sockets.ts'
import { getUnitFacts, readUnit } from '../../debian/systemd.ts'
import { defineProbe, markLost, notUnderstood, readIfRun } from '../../probe.ts'
import {
  listMissing,
  nothingSaved,
  parseUuid,
  readGaleraConfiguration,
  readMembers,
  readSaved
} from './configuration.ts'
import { galeraFacts } from './facts.ts'
import { en } from './galera.en.ts'
import { zhCN } from './galera.zh-CN.ts'
import { galeraLive } from './live.ts'
import { nothingLogged, readLog } from './log.ts'
import { isServer, parseVersion, readPackages, readSocketEnabled, readTransferRole } from './output.ts'
import { readPeers } from './peers.ts'
import { galeraSections, groupPort, servicePort } from './sections.ts'
import { classifyBindings, differsFrom, findOthersConfigured, stripPort, stripQuotes } from './settings.ts'
import { clusterWords, findProviderOption, isOn, readGaleraStatus, readState, readValues } from './status.ts'
import { readTransfer } from './transfer.ts'
import { readValidation } from './validation.ts'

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
  transitions: [
    { sign: 'state-transfer', when: { localState: 'Joining' } },
    { sign: 'state-transfer', when: { localState: 'Joined' } },
    { sign: 'state-transfer', when: { localState: 'Donor/Desynced', desynced: false } }
  ],
  sections: galeraSections,
  errorOutput: [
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
  options: [
    { names: ['bind-address', 'skip-networking'], explains: ['bound'] },
    { names: ['wsrep_on', 'wsrep_provider'], explains: ['wsrepOn', 'providerLoaded'] },
    { names: ['wsrep_cluster_name'], explains: ['configuredName'] },
    { names: ['wsrep_cluster_address'], explains: ['configuredMembers', 'configuredStrangers', 'groupNetwork'] },
    { names: ['wsrep_node_name'], explains: ['nodeName'] },
    { names: ['wsrep_node_address'], explains: ['nodeNetwork', 'groupNetwork'] },
    { names: ['wsrep_provider_options'], explains: ['groupBound'] },
    {
      names: ['wsrep_sst_method', 'wsrep_sst_auth'],
      explains: ['configuredMethod', 'transferCredentials', 'transferLacks']
    },
    { names: ['binlog_format'], explains: ['binlogFormat'] },
    { names: ['default_storage_engine'], explains: ['defaultEngine'] },
    { names: ['innodb_autoinc_lock_mode'], explains: ['autoIncrementLockMode'] },
    { names: ['innodb_flush_log_at_trx_commit'], explains: ['flushAtCommit'] },
    {
      names: ['read_only', 'wsrep_desync', 'wsrep_reject_queries'],
      explains: ['readOnly', 'desynced', 'rejectsQueries']
    }
  ],
  facts: galeraFacts,
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const server = readPackages(sections.package)
    const processes = readProcesses(sections.processes)
    if (server?.installed === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const socketEnabled = readSocketEnabled(sections.socket)
    const sockets = readSockets(sections.listeners)
    const configuration = readGaleraConfiguration(sections.configuration, parseVersion(server?.version))
    const saved = readIfRun(sections.saved, readSaved, nothingSaved)
    const peers = readPeers(sections.peers, context)
    const log = readIfRun(sections.log, readLog, nothingLogged)
    const validation = readValidation(sections.validation)
    if (!server || !processes || !unit || !sockets || !configuration || !saved || !log) return notUnderstood
    if (socketEnabled === undefined) return notUnderstood

    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const { word: answer, values, databases, accounts } = readGaleraStatus(sections.status)
    const own = sockets.filter(({ program, protocol }) => protocol === 'tcp' && isServer(program))
    const at = (port: number) => own.filter((socket) => socket.port === port)
    const boundAt = (port: number) =>
      classifyBinding(
        at(port).map(({ address }) => address),
        context
      )
    const running = readValues(values)
    const provider = running.text('wsrep_provider_options')
    const nodeAddress = running.text('wsrep_node_address') ?? findProviderOption(provider, 'base_host')
    const configured = (name: string): string | undefined => stripQuotes(configuration.values.get(name))
    const members = readMembers(configured('wsrep_cluster_address'), context.topology)
    const method = configured('wsrep_sst_method') ?? 'rsync'
    const bounds = classifyBindings(configuration, context)
    const changes = [unit.now - (main?.startedAt ?? unit.changedAt), log.changedSecondsAgo ?? Number.POSITIVE_INFINITY]

    return {
      kind: 'known',
      ...markLost(!peers && ['peers']),
      changedSecondsAgo: Math.max(0, Math.min(...changes)),
      facts: {
        ...getUnitFacts(unit),
        enabledState: unit.enabledState,
        socketEnabled,
        restarts: unit.restarts,

        running: processes.length > 0,
        suspended: processes.some(isStopped),
        transfer: readTransferRole(sections.processes, unit),

        answer,
        wsrepOn: running.flag('wsrep_on'),
        providerLoaded: answer === 'answered' ? running.text('wsrep_provider_name') !== undefined : undefined,
        ready: running.flag('wsrep_ready'),
        clusterStatus: clusterWords.find((word) => word === values.get('wsrep_cluster_status')),
        clusterSize: running.number('wsrep_cluster_size'),
        stateUuid: parseUuid(values.get('wsrep_cluster_state_uuid')),
        localState: readState(values.get('wsrep_local_state_comment')),

        nodeName: running.text('wsrep_node_name'),
        nodeAddress,
        nodeNetwork: nodeAddress === undefined ? undefined : classifyBinding([stripPort(nodeAddress)], context),
        desynced: running.flag('wsrep_desync'),
        readOnly: running.flag('read_only'),
        rejectsQueries: differsFrom(running.text('wsrep_reject_queries'), 'NONE'),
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

        groupNetwork: classifyBinding(peers?.ownAddresses ?? [], context),
        openAt: peers?.namesOf('open') ?? [],
        refusedBy: peers?.namesOf('refused') ?? [],
        silentAt: peers?.namesOf('silent') ?? [],

        configuredOn: isOn(configured('wsrep_on')) === true,
        configurationError: configuration.error,
        configuredProvider: configured('wsrep_provider'),
        configuredName: configured('wsrep_cluster_name'),
        configuredAddress: configured('wsrep_cluster_address'),
        configuredMembers: [...(members?.controllers ?? [])],
        configuredStrangers: [...(members?.strangers ?? [])],
        configuredAs: findOthersConfigured(configuration, context),
        configuredMethod: method,
        transferLacks: [...listMissing(method, configuration)],
        transferCredentials: configuration.authentication ?? 'none',
        configuredBound: bounds.at(-1) ?? 'everywhere',
        bindAddresses: [...configuration.bindAddresses],
        bindOverridden: bounds.includes('management') && bounds.at(-1) !== 'management',
        ignoredGroups: [...configuration.ignoredGroups],
        ignoredFiles: [...configuration.ignoredFiles],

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
