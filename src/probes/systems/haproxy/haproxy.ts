import { readPackage } from '../../debian/packages.ts'
import { isStopped, readProcesses } from '../../debian/processes.ts'
import { classifyBinding, readSockets, spellSocket } from '../../debian/sockets.ts'
import { readUnit } from '../../debian/systemd.ts'
import { defineProbe, markLost, notUnderstood, readIfRun } from '../../probe.ts'
import { readClients } from './clients.ts'
import { readHaproxyConfiguration } from './configuration.ts'
import {
  findBoundTwice,
  findDeadEnds,
  findServiceAt,
  getWrittenApiFacts,
  getWrittenFacts,
  isAtVip
} from './configured.ts'
import { haproxyFacts } from './facts.ts'
import { en } from './haproxy.en.ts'
import { zhCN } from './haproxy.zh-CN.ts'
import { haproxyLive } from './live.ts'
import { haproxyOptions } from './options.ts'
import { classifyStarter, readFile, readFirstAlert, readKernel, readRemarks, readValidity } from './output.ts'
import {
  findFlapping,
  findRunningServers,
  findStrayClients,
  getChoiceFacts,
  getLimitFacts,
  getRunningApiFacts,
  getRunningFacts
} from './running.ts'
import { apiPort, databasePort, haproxySections } from './sections.ts'
import { readState } from './socket.ts'

export const haproxy = defineProbe({
  id: 'haproxy',
  words: { en, 'zh-CN': zhCN },
  live: haproxyLive,
  errorOutput: [
    { fact: 'remarks', explains: ['configuration', 'writers', 'idleTimeout', 'connectTimeout', 'databaseMode'] },
    { fact: 'firstAlert', explains: ['active', 'listensAtVip', 'socket'] }
  ],
  options: haproxyOptions,
  files: [
    '/etc/haproxy/haproxy.cfg',
    '/etc/sysctl.conf',
    '/etc/sysctl.d/*.conf',
    '/etc/default/haproxy',
    '/etc/systemd/system/haproxy.service.d/*.conf'
  ],
  sections: haproxySections,
  facts: haproxyFacts,
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const isInstalled = readPackage(sections.package)?.installed
    const processes = readProcesses(sections.processes)
    if (isInstalled === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const sockets = readSockets(sections.sockets)
    const kernel = readKernel(sections.kernel)
    // A time-out of `haproxy -c` says nothing about the file: the machine may just be slow.
    const isLate = [124, 137].includes(sections.validity.exitCode)
    if (isInstalled === undefined || !unit || !processes || !sockets || !kernel) return notUnderstood

    const written = readFile(sections.file)
    const configuration = readHaproxyConfiguration(written?.text ?? '')
    const { proxies } = configuration
    const database = findServiceAt(databasePort, proxies, context)
    const api = findServiceAt(apiPort, proxies, context)
    const { state, word } = readState(sections.state)
    const own = sockets.filter(({ program, protocol }) => program === 'haproxy' && protocol === 'tcp')
    const statistics = proxies.filter(({ kind, statistics }) => statistics && kind !== 'backend')
    const statisticsPort = statistics.flatMap(({ binds }) => binds)[0]?.port
    const transparent =
      database !== undefined && database.binds.length > 0 && database.binds.every((bind) => bind.transparent)
    const servers = findRunningServers(state, databasePort, database)
    const apiServers = findRunningServers(state, apiPort, api)
    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const newest = processes.find(({ id }) => id === state?.process)
    const validity = readValidity(sections.validity)
    const clusterControlled = sections.resource.output.includes('<primitive ')

    return {
      kind: 'known',
      ...markLost(isLate && ['validity'], sections.clients.exitCode > 1 && ['clients']),
      changedSecondsAgo: Math.max(
        0,
        Math.min(
          unit.now - (main?.startedAt ?? unit.changedAt),
          unit.now - unit.changedAt,
          state?.uptime ?? Number.POSITIVE_INFINITY,
          ...[...servers, ...apiServers].map(({ changed }) => changed)
        )
      ),
      facts: {
        active: unit.activeState === 'active',
        activeState: unit.activeState,
        enabled: unit.enabledState === 'enabled',
        restarts: unit.restarts,
        suspended: processes.some(isStopped),
        clusterControlled,
        startedBy: classifyStarter(unit.enabledState === 'enabled', clusterControlled),

        ...validity,
        fileChanged:
          written !== undefined &&
          state?.startedAt !== undefined &&
          written.changedAt > state.startedAt &&
          word === 'answered',

        ...getWrittenFacts(database, context),
        ...getWrittenApiFacts(api, context),
        boundTwice: findBoundTwice(proxies),
        deadEnds: findDeadEnds(database, api),
        tinyTimes: [...configuration.tinyTimes],

        socket: word,
        ...getRunningFacts(state, servers, database, context),
        ...getRunningApiFacts(state, apiServers, api, context),
        flapping: findFlapping(state, [...servers, ...apiServers]),
        remarks: readIfRun(sections.remarks, readRemarks, undefined),
        firstAlert: readIfRun(sections.journal, readFirstAlert, undefined),
        ...getChoiceFacts(state, servers, database, context),
        ...getLimitFacts(state, servers, database, configuration.maxConnections),
        strayClients: findStrayClients(readClients(sections.clients, context), servers, database, context),
        oldProcess:
          state?.process !== undefined &&
          !configuration.endsOldProcesses &&
          processes.some(({ id, startedAt }) => id !== unit.mainProcess && startedAt < (newest?.startedAt ?? 0)),

        listeners: own.map(spellSocket),
        listensAtVip: own.some((socket) => isAtVip(databasePort, socket, context)),
        portHolder: sockets.find(
          (socket) =>
            socket.protocol === 'tcp' && socket.program !== 'haproxy' && isAtVip(databasePort, socket, context)
        )?.program,

        ...kernel,
        bindsWithoutVip: transparent || (kernel.nonlocalBind && kernel.nonlocalBindAtBoot),

        statisticsBound: classifyBinding(
          own.filter(({ port }) => port === statisticsPort).map(({ address }) => address),
          context
        ),
        statisticsPort,
        statisticsProtected: statistics.length > 0 && statistics.every((proxy) => proxy.statisticsProtected)
      }
    }
  }
})
