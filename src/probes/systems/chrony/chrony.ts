import { type NodeName, nodeNames } from '../../../base/topology.ts'
import { readPackage } from '../../debian/packages.ts'
import { isStopped, readProcesses } from '../../debian/processes.ts'
import { getUnitFacts, readUnit } from '../../debian/systemd.ts'
import { defineProbe, markLost, notUnderstood } from '../../probe.ts'
import { findDenial } from './access.ts'
import { en } from './chrony.en.ts'
import { zhCN } from './chrony.zh-CN.ts'
import { findDaemonOptions, leavesClockAlone, readChronyConfiguration } from './configuration.ts'
import { readDaemon } from './daemon.ts'
import { chronyFacts } from './facts.ts'
import { type Fragment, readFragments } from './fragments.ts'
import { chronyLive } from './live.ts'
import { getTimeSource, type NtpAnswerWord, readNtpAnswers } from './ntp.ts'
import {
  classifyClock,
  classifyLocal,
  findFirstChronyError,
  findLastError,
  isOptionElsewhere,
  readChanges,
  readStartOptions
} from './output.ts'
import { chronySections, getTimeServer, listManagementAddresses, listTimeServers } from './sections.ts'

/**
 * This probe reads the daemon, the sources and the clients of chrony. It parses the output of chrony 4.3 in Debian 12
 * and of 4.6 in Debian 13. `chronyd -p` and `chronyc -N` exist since 4.0.
 */
export const chrony = defineProbe({
  id: 'chrony',
  words: { en, 'zh-CN': zhCN },
  live: chronyLive,
  files: [
    '/etc/chrony/chrony.conf',
    '/etc/chrony/conf.d/*.conf',
    '/etc/chrony/sources.d/*.sources',
    '/etc/default/chrony',
    '/etc/systemd/system/chrony.service.d/*.conf'
  ],
  health: { service: 'chrony', sign: ['reference', 'time-source'], same: [] },
  transitions: [
    // After eight answers, more measurements do not make a source usable.
    { sign: 'measurement', when: { sourceState: 'unusable' }, unless: { sourceReach: '377' } },
    // `local` takes over until chronyd knows how fast its clock runs.
    { sign: 'measurement', when: { sourceState: 'selected', reference: 'own-clock' } }
  ],
  errorOutput: [
    {
      fact: 'firstError',
      explains: ['active', 'answers', 'reference', 'stratum', 'leap', 'sourceState', 'partnersMissing', 'servedBy']
    }
  ],
  options: [
    {
      names: ['server', 'pool', 'peer'],
      explains: ['reference', 'stratum', 'sourceState', 'strangers', 'partnersMissing']
    },
    {
      names: [
        'minsources',
        'maxdistance',
        'maxjitter',
        'authselectmode',
        'acquisitionport',
        'bindacqaddress',
        'bindacqdevice'
      ],
      explains: ['reference', 'stratum', 'sourceState']
    },
    { names: ['cmdport', 'bindcmdaddress'], explains: ['answers'] },
    {
      names: ['allow', 'deny', 'ratelimit', 'port', 'bindaddress', 'binddevice'],
      explains: ['allowed', 'open', 'servedBy']
    },
    { names: ['local'], explains: ['local', 'localStratum'] },
    { names: ['DAEMON_OPTS'], explains: ['clock'] }
  ],
  sections: chronySections,
  facts: chronyFacts,
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const { topology } = context
    const isInstalled = readPackage(sections.package)?.installed
    const processes = readProcesses(sections.processes)
    if (isInstalled === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const changes = readChanges(sections.changes)
    const configuration = readChronyConfiguration(sections.configuration)
    const daemon = readDaemon(sections.daemon, context)
    const answers = readNtpAnswers(sections.answers, listTimeServers(topology))
    if (isInstalled === undefined || !unit || !processes || !changes || !configuration || !daemon) return notUnderstood

    // An answer without a process cannot come from chronyd.
    if (daemon.answers && processes.length === 0) return notUnderstood
    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const files = 'error' in configuration ? undefined : configuration
    const configurationError = 'error' in configuration ? configuration.error : undefined
    const firstError = findFirstChronyError(sections.journal.output)
    const { fragments, errors } = readFragments(sections.fragments)
    const withLost = (fault: Fragment['fault'], isLost: (words: readonly string[]) => boolean): string[] =>
      fragments.filter((one) => one.fault === fault && one.lost.some(isLost)).map(({ path }) => path)
    const isLostSource = ([name = '', host = '']: readonly string[]): boolean =>
      ['server', 'pool', 'peer'].includes(name) && daemon.sources?.includes(host) !== true
    const isLostSetting = ([name]: readonly string[]): boolean =>
      (name === 'allow' && files?.allows.length === 0) || (name === 'local' && files?.local === undefined)
    const container = /^container \S/m.test(sections.options.output)
    const file = sections.options.output.slice(sections.options.output.indexOf('\n') + 1)
    const started = readStartOptions(unit.properties, findDaemonOptions(file))
    const options = main?.words ?? started
    const answering = (word: NtpAnswerWord): NodeName[] =>
      nodeNames.filter((name) => answers?.(getTimeServer(name, topology)) === word)
    const startedAt = main && changes.clock - (changes.now - main.startedAt)

    return {
      kind: 'known',
      ...markLost(!answers && ['answers']),
      changedSecondsAgo: Math.max(
        0,
        Math.min(unit.now - (main?.startedAt ?? unit.changedAt), changes.clock - changes.sources)
      ),
      facts: {
        ...getUnitFacts(unit),
        enabledState: unit.enabledState,
        running: processes.length > 0,
        startedByHand: processes.length > 0 && unit.mainProcess === 0,
        suspended: processes.some(isStopped),
        lastError: findLastError(sections.journal.output),
        firstError:
          configurationError !== undefined && firstError?.includes(configurationError) ? undefined : firstError,

        clock: classifyClock(options, container, main !== undefined),
        options: options.filter((word) => word !== '').join(' '),
        optionIgnored: !leavesClockAlone(options) && isOptionElsewhere(file, unit.properties.get('Environment') ?? ''),

        configurationError,
        fileServers: (files?.sources ?? [])
          .filter(({ kind }) => kind !== 'peer')
          .map(({ host, port }) => `${host}:${port}`),
        fileAllows: [...(files?.allows ?? [])],
        fileDenials: [
          ...new Set(
            listManagementAddresses(topology).flatMap((address) => findDenial(files?.directives ?? [], address) ?? [])
          )
        ],
        misnamedSources: withLost('name', isLostSource),
        misnamedSettings: withLost('name', isLostSetting),
        unfinishedSources: withLost('unfinished', isLostSource),
        lockedSources: withLost('locked', isLostSource),
        rejected: errors,
        localStratum: files?.local?.stratum,
        local: files && classifyLocal(files),
        restartNeeded: startedAt !== undefined && changes.files > startedAt,

        ...daemon,

        servedBy: answering('answers'),
        refusedBy: answering('refused'),
        silent: answering('silent'),
        timeSource: answers?.(getTimeSource(topology)) ?? 'silent'
      }
    }
  }
})
