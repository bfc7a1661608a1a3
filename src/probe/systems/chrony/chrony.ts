import { z } from 'zod'
import { nearest } from '../../../text/nearest.ts'
import { type NodeName, nodeNames, type Topology } from '../../../topology.ts'
import type { ProbeContext } from '../../context.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { isStopped, processesSection, readProcesses, readStat } from '../../debian/processes.ts'
import { factsOfUnit, readUnit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { defineProbe, linesLike, linesOf, notUnderstood, type SectionOutput, timedOut } from '../../probe.ts'
import { denialOf } from './access.ts'
import { en } from './chrony.en.ts'
import { zhCN } from './chrony.zh-CN.ts'
import {
  type ChronyConfiguration,
  daemonOptionsIn,
  leavesClockAlone,
  readChronyConfiguration
} from './configuration.ts'
import { type Fragment, fragmentsScript, readFragments } from './fragments.ts'
import { chronyLive } from './live.ts'
import { type NtpAnswerWord, ntpAnswerWords, readNtpAnswers, type TimeServer, timeSection, timeSource } from './ntp.ts'
import { controllerOf, leapWords, readTracking, referenceWords } from './tracking.ts'

/** How chronyd treats the clock of its machine. */
const clockWords = ['steered', 'watched', 'neglected', 'forbidden'] as const

/** The state of a source; `not-asked`: chronyd does not have this source. */
const sourceWords = [
  'selected',
  'combined',
  'not-combined',
  'falseticker',
  'variable',
  'unusable',
  'unreachable',
  'not-asked'
] as const

/** Whether the directive `local` is set, and with which option. */
const localWords = ['absent', 'alone', 'orphan'] as const

const controllers = z.array(z.enum(nodeNames))

/** An address that no machine has (RFC 5737): if chronyd serves it, it serves everybody. */
const foreignAddress = '192.0.2.1'

/** The line between the output for the parser and the output for people. */
const shownFromHere = 'shown from here'

/** The lines of chronyc's output for people that matter: reference, sources and errors. */
const shownLines = linesLike(/^(?:Reference ID|Stratum|Leap status) |^MS Name|^[\^=#][*+x?~-] |^\d{3} \D/)

const ntpPort = 123

const addressesOf = (topology: Topology): readonly string[] => nodeNames.map((name) => topology.nodes[name].management)

const serverOf = (name: NodeName, topology: Topology): TimeServer => ({
  address: topology.nodes[name].management,
  port: ntpPort
})

/** The time servers that every controller asks: the controllers and the lab host. */
const timeServers = (topology: Topology): readonly TimeServer[] => [
  ...nodeNames.map((name) => serverOf(name, topology)),
  timeSource(topology)
]

/**
 * chrony: the daemon, its sources and its clients. Parses the output of chrony 4.3 in Debian 12 and of 4.6 in Debian
 * 13; `chronyd -p` and `chronyc -N` exist since 4.0.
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
  ownWords: [
    {
      fact: 'firstError',
      explains: ['active', 'answers', 'reference', 'stratum', 'leap', 'sourceState', 'partnersMissing', 'servedBy']
    }
  ],
  sections: {
    package: packageSection('chrony'),
    unit: unitSection('chrony', 'DropInPaths', 'Environment', 'EnvironmentFiles'),
    processes: processesSection('chronyd'),
    options: {
      command: () => 'cat /run/systemd/container /etc/default/chrony',
      // systemd writes the first file only inside a container.
      needs: { files: { '/run/systemd/container': 64, '/etc/default/chrony': 8192 } },
      script: () => `text_of /run/systemd/container; echo "container $text"
text_of /etc/default/chrony; printf %s "$text"`,
      excerpt: linesLike(/^\s*[^#\s]/)
    },
    configuration: {
      command: () => 'chronyd -p; cat /etc/chrony/sources.d/*.sources',
      script: () => `output=$(chronyd -p 2>&1); code=$?; printf '%.65000s\\nexit %s\\n' "$output" "$code"
IFS='
'; set -f
for line in $output; do
  case $line in sourcedir[!a-z]*) ;; *) continue ;; esac
  unset IFS; set -- $line; set +f
  for file in "$2"/*.sources; do [ -f "$file" ] && { head -c 8192 "$file"; echo; }; done
  set -f
done; true`,
      excerpt: linesLike(/^(?!exit \d)\s*[^#\s]/)
    },
    changes: {
      command: () => 'stat -c "%z %n" /etc/chrony/chrony.conf /etc/default/chrony',
      // The times of the last changes, and two clocks: that of files, and that of process starts.
      // The kernel makes the files of a process in /proc when they are first used, so their time is the present.
      script: () => `(read -r now </proc/self/stat; echo "now $now")
times=$(stat -c '%.9Z %n' /proc/self/stat /etc/chrony/sources.d /etc/chrony/sources.d/*.sources /etc/chrony/chrony.conf \\
  /etc/chrony/conf.d /etc/chrony/conf.d/*.conf /etc/default/chrony \\
  /etc/systemd/system/chrony.service /etc/systemd/system/chrony.service.d/*.conf 2>/dev/null)
IFS='
'; set -f
for line in $times; do
  case \${line#* } in
  /proc/*) echo "clock \${line%% *}" ;;
  /etc/chrony/sources.d*) printf 'source %s\\n' "$line" ;;
  *) printf 'changed %s\\n' "$line" ;;
  esac
done`,
      excerpt: linesLike(/^changed /)
    },
    daemon: {
      command: () => "chronyc -N -m tracking 'sources -a'",
      script: ({ topology }) => `chronyc -N -c -m tracking 'sources -a' activity ntpdata \\
  ${[...addressesOf(topology), foreignAddress].map((address) => `'accheck ${address}'`).join(' ')} &&
  echo '${shownFromHere}' && chronyc -N -m tracking 'sources -a'`,
      // The reference and the sources: an excerpt has room for a few lines.
      excerpt: (output) => shownLines(output.slice(Math.max(0, output.indexOf(shownFromHere))))
    },
    answers: timeSection(timeServers),
    journal: {
      explains: true,
      command: () => 'journalctl -u chrony -n 20 --no-pager',
      script: () => 'journalctl -u chrony.service -n 40 -o cat --no-pager | head -c 16384; true'
    },
    fragments: {
      explains: true,
      command: () => 'for f in /etc/chrony/sources.d/*.sources; do chronyd -p -f $f; done; ls -l /etc/chrony/*.d',
      script: () => fragmentsScript,
      excerpt: linesLike(/^\s*[^#\s]/)
    }
  },
  facts: {
    package: {
      /** The package's version (`dpkg-query`). */
      version: z.string().optional()
    },
    unit: {
      ...unitFacts,
      /** `-x` is set, but in a place that the unit does not read. */
      optionIgnored: z.boolean()
    },
    processes: {
      running: z.boolean(),
      /** systemd did not start it. */
      startedByHand: z.boolean(),
      /** A signal has stopped the process: it keeps its sockets and does not answer. */
      suspended: z.boolean()
    },
    options: {
      /** The machine is a container: it shares the host's clock and may not set it. */
      container: z.boolean(),
      /**
       * `steered`: chronyd corrects the clock. `watched`: in a container, with `-x`, it measures and serves time but
       * leaves the clock to the host. `neglected`: the same on a machine that has its own clock. `forbidden`: in a
       * container without `-x`, it exits because the kernel does not let it set the clock.
       */
      clock: z.enum(clockWords),
      /** The options of the running chronyd, or of its next start. */
      options: z.string()
    },
    configuration: {
      /** The error in its files (`chronyd -p`). */
      configurationError: z.string().optional(),
      /** `server` and `pool` in the files, with the port: `10.77.0.1:1123`. */
      fileServers: z.array(z.string()),
      /** The subnets of `allow` in the files; `all` for an `allow` without a subnet. */
      fileAllows: z.array(z.string()),
      /** Each `deny` that shuts out a controller for which there is an `allow`. */
      fileDenials: z.array(z.string()),
      /** The stratum of `local` in the files; 10 is the default. */
      localStratum: z.number().optional(),
      /**
       * The directive `local`. With the option `orphan`, servers without a source agree on one of them as the
       * reference.
       */
      local: z.enum(localWords).optional()
    },
    changes: {
      /** A file has changed since chronyd started. chronyd reads its files only at the start. */
      restartNeeded: z.boolean()
    },
    daemon: {
      /** chronyd answers chronyc within a second. */
      answers: z.boolean(),
      /**
       * The source that the clock is synchronised to (`chronyc tracking`). `own-clock`: itself, by the directive
       * `local`; the leap status is normal then, too.
       */
      reference: z.enum(referenceWords).optional(),
      /** The address of that source, if it has one. */
      referenceAddress: z.string().optional(),
      /** Distance from a reference clock; 0: not synchronised. `local` gives 10 by default. */
      stratum: z.number().optional(),
      leap: z.enum(leapWords).optional(),
      /** Absolute offset of the clock in milliseconds; almost 0 between containers that share a clock. */
      offset: z.number().optional(),
      /** All sources, by the names in the configuration (`chronyc -N sources -a`). */
      sources: z.array(z.string()).optional(),
      sourceState: z.enum(sourceWords).optional(),
      /** Its reach register: the last eight requests as octal digits. 377: all were answered, 0: none. */
      sourceReach: z.string().optional(),
      /** The port of the lab host that chronyd sends requests to. */
      sourcePort: z.number().optional(),
      /** Sources that are neither the lab host nor a controller, nor a misspelt controller. */
      strangers: z.array(z.string()).optional(),
      /** Unknown source names that resemble the name of a controller. */
      misspelt: z.array(z.string()).optional(),
      /** Other controllers among the sources, by any directive. */
      partners: controllers.optional(),
      partnersMissing: controllers.optional(),
      /** Controllers among the sources that answered none of the last eight requests. */
      partnersSilent: controllers.optional(),
      /** Controllers that this one serves time to (`chronyc accheck`). */
      allowed: controllers.optional(),
      /** It serves time to every address. */
      open: z.boolean().optional()
    },
    answers: {
      /** Controllers that answer an NTP request to their management address. */
      servedBy: controllers,
      /** Controllers that answer as not synchronised. */
      unsynchronised: controllers,
      /** Controllers where no program listens on the NTP port. */
      refusedBy: controllers,
      /** Controllers that do not answer: they do not allow this client, or a firewall drops the packets. */
      silent: controllers,
      /** The answer of the lab host's time source, whether chronyd uses it or not. */
      timeSource: z.enum(ntpAnswerWords)
    },
    journal: {
      /** The error with which chronyd exited, from the journal. */
      lastError: z.string().optional(),
      /** The first error since the last start, unless `chronyd -p` says the same. */
      firstError: z.string().optional()
    },
    fragments: {
      /** Files with sources that chronyd does not have, because the name does not end in `.sources`. */
      misnamedSources: z.array(z.string()),
      /** Files with `allow` or `local` that chronyd does not have, because the name does not end in `.conf`. */
      misnamedSettings: z.array(z.string()),
      /** Files with a last source that chronyd does not have, because its line has no end. */
      unfinishedSources: z.array(z.string()),
      /** Files with sources that the user of chronyd may not read. */
      lockedSources: z.array(z.string()),
      /** Errors in the files of `sources.d`. The daemon skips such lines without a word. */
      rejected: z.array(z.string())
    }
  },
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const { topology } = context
    const version = readPackage(sections.package)
    const processes = readProcesses(sections.processes)
    if (version?.installed === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const changes = readChanges(sections.changes)
    const configuration = readChronyConfiguration(sections.configuration)
    const daemon = readDaemon(sections.daemon, context)
    const answers = readNtpAnswers(sections.answers, timeServers(topology))
    if (!version || !unit || !processes || !changes || !configuration || !daemon || !answers) return notUnderstood

    // An answer without a process cannot be chronyd's.
    if (daemon.answers && processes.length === 0) return notUnderstood
    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const files = 'error' in configuration ? undefined : configuration
    const configurationError = 'error' in configuration ? configuration.error : undefined
    const firstError = firstErrorIn(sections.journal.output)
    const { fragments, errors } = readFragments(sections.fragments)
    const withLost = (fault: Fragment['fault'], isLost: (words: readonly string[]) => boolean): string[] =>
      fragments.filter((one) => one.fault === fault && one.lost.some(isLost)).map(({ path }) => path)
    const isLostSource = ([name = '', host = '']: readonly string[]): boolean =>
      ['server', 'pool', 'peer'].includes(name) && daemon.sources?.includes(host) !== true
    const isLostSetting = ([name]: readonly string[]): boolean =>
      (name === 'allow' && files?.allows.length === 0) || (name === 'local' && files?.local === undefined)
    const container = /^container \S/m.test(sections.options.output)
    const file = sections.options.output.slice(sections.options.output.indexOf('\n') + 1)
    const started = startOptions(unit.properties, daemonOptionsIn(file))
    const options = main?.words ?? started
    const answering = (word: NtpAnswerWord): NodeName[] =>
      nodeNames.filter((name) => answers(serverOf(name, topology)).word === word)
    const startedAt = main && changes.clock - (changes.now - main.startedAt)

    return {
      kind: 'known',
      changedSecondsAgo: Math.max(
        0,
        Math.min(unit.now - (main?.startedAt ?? unit.changedAt), changes.clock - changes.sources)
      ),
      facts: {
        version: version.version,
        ...factsOfUnit(unit),
        running: processes.length > 0,
        startedByHand: processes.length > 0 && unit.mainProcess === 0,
        suspended: processes.some(isStopped),
        lastError: lastErrorIn(sections.journal.output),
        firstError:
          configurationError !== undefined && firstError?.includes(configurationError) ? undefined : firstError,

        container,
        clock: clockOf(options, container, main !== undefined),
        options: options.filter((word) => word !== '').join(' '),
        optionIgnored: !leavesClockAlone(options) && isOptionElsewhere(file, unit.properties.get('Environment') ?? ''),

        configurationError,
        fileServers: (files?.sources ?? [])
          .filter(({ kind }) => kind !== 'peer')
          .map(({ host, port }) => `${host}:${port}`),
        fileAllows: [...(files?.allows ?? [])],
        fileDenials: [
          ...new Set(addressesOf(topology).flatMap((address) => denialOf(files?.directives ?? [], address) ?? []))
        ],
        misnamedSources: withLost('name', isLostSource),
        misnamedSettings: withLost('name', isLostSetting),
        unfinishedSources: withLost('unfinished', isLostSource),
        lockedSources: withLost('locked', isLostSource),
        rejected: errors,
        localStratum: files?.local?.stratum,
        local: files && localWord(files),
        restartNeeded: startedAt !== undefined && changes.files > startedAt,

        ...daemon,

        servedBy: answering('answers'),
        unsynchronised: answering('unsynchronised'),
        refusedBy: answering('refused'),
        silent: answering('silent'),
        timeSource: answers(timeSource(topology)).word
      }
    }
  }
})

const localWord = ({ local }: ChronyConfiguration): (typeof localWords)[number] => {
  if (local === undefined) return 'absent'
  return local.orphan ? 'orphan' : 'alone'
}

const clockOf = (options: readonly string[], container: boolean, running: boolean): (typeof clockWords)[number] => {
  if (leavesClockAlone(options)) return container ? 'watched' : 'neglected'
  // A running chronyd was allowed to set the clock, even in a container.
  return container && !running ? 'forbidden' : 'steered'
}

/** The arguments with which the unit starts chronyd. As in systemd, the environment file overrides `Environment=`. */
const startOptions = (properties: ReadonlyMap<string, string>, inFile: string | undefined): readonly string[] => {
  // systemd shows no command of a masked unit. Debian's takes the options of the file.
  if (properties.get('UnitFileState')?.startsWith('masked')) return inFile?.match(/\S+/g) ?? []
  const command = /argv\[\]=(?<words>[^;]*)/.exec(properties.get('ExecStart') ?? '')?.groups?.['words'] ?? ''
  const readsFile = (properties.get('EnvironmentFiles') ?? '').includes('/etc/default/chrony')
  const inUnit = /DAEMON_OPTS=(?<value>[^"]*)/.exec(properties.get('Environment') ?? '')?.groups?.['value']
  const value = (readsFile ? inFile : undefined) ?? inUnit ?? ''
  const words = command.trim().split(/\s+/).slice(1).join(' ')
  return words
    .replace(/\$\{?DAEMON_OPTS\}?/g, () => value)
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** Whether `-x` is in another line of the file, or in an environment that the file overrides. */
const isOptionElsewhere = (file: string, environment: string): boolean =>
  [...linesOf(file).filter((line) => !/^\s*#/.test(line)), environment].some((text) =>
    /(?:^|[\s"'=])-\w*x\b/.test(text)
  )

const readChanges = ({ output, exitCode }: SectionOutput) => {
  const now = readStat(/^now (?<stat>.*)$/m.exec(output)?.groups?.['stat'] ?? '')?.startedAt
  const clock = Number(/^clock (?<seconds>\d+\.\d+)$/m.exec(output)?.groups?.['seconds'] ?? Number.NaN)
  if (exitCode !== 0 || now === undefined || !Number.isFinite(clock)) return undefined
  const newest = (kind: string): number =>
    Math.max(
      0,
      ...[...output.matchAll(new RegExp(`^${kind} (\\d+\\.\\d+) `, 'gm'))].map(([, seconds]) => Number(seconds))
    )
  return { now, clock, files: newest('changed'), sources: newest('source') }
}

/** Messages that chronyd logs in any container, where it runs all the same. */
const isNoise = (line: string): boolean => /SCHED_RR|RLIMIT_MEMLOCK|CAP_SYS_TIME/.test(line)

/** The errors in the journal since the last start. Some lack the prefix `Fatal error`. */
const errorsIn = (journal: string): readonly string[] =>
  linesOf(journal.slice(Math.max(0, journal.lastIndexOf('Starting '))))
    .filter((line) => /^Fatal error : |failed : |^Could not |not permitted|denied/.test(line) && !isNoise(line))
    .map((line) => line.replace(/^Fatal error : /, '').slice(0, 200))

const firstErrorIn = (journal: string): string | undefined => errorsIn(journal)[0]
const lastErrorIn = (journal: string): string | undefined => errorsIn(journal).at(-1)

/** The facts of a daemon that does not answer. */
const silentDaemon = {
  answers: false,
  reference: undefined,
  referenceAddress: undefined,
  stratum: undefined,
  leap: undefined,
  offset: undefined,
  sources: undefined,
  sourceState: undefined,
  sourceReach: undefined,
  sourcePort: undefined,
  strangers: undefined,
  misspelt: undefined,
  partners: undefined,
  partnersMissing: undefined,
  partnersSilent: undefined,
  allowed: undefined,
  open: undefined
} as const

interface Source {
  readonly name: string
  readonly state: string
  /** The reach register, in octal. */
  readonly reach: string
}

const sourceLine = /^[\^=#],(?<state>[*+x~?-]),(?<name>[^,]{1,253}),\d{1,2},-?\d{1,2},(?<reach>[0-7]{1,3}),\d{1,10},/

const readDaemon = ({ output, exitCode }: SectionOutput, { node, topology }: ProbeContext) => {
  if (timedOut.includes(exitCode) || output.includes('506 Cannot talk to daemon')) return silentDaemon
  const end = output.indexOf(shownFromHere)
  const tracking = readTracking(output, topology)
  const access = [...output.matchAll(/^20(?<code>[89]) Access (?:allowed|denied)$/gm)].map(
    ({ groups }) => groups?.['code'] === '8'
  )
  const activity = /^(?:\d+,){4}\d+$/m.test(output)
  if (exitCode !== 0 || end < 0 || tracking === undefined) return undefined
  if (!activity || access.length !== nodeNames.length + 1) return undefined

  const sources = linesOf(output.slice(0, end)).flatMap((line): Source[] => {
    const { state, name, reach } = sourceLine.exec(line)?.groups ?? {}
    return state === undefined || name === undefined || reach === undefined
      ? []
      : [{ name: name.toLowerCase(), state, reach }]
  })
  const others = nodeNames.filter((name) => name !== node)
  const of = (name: NodeName) => sources.filter((source) => controllerOf(source.name, topology) === name)
  const labHost = sources.find(({ name }) => name === topology.labHost)
  const port = new RegExp(`^[^,]*,${hexOf(topology.labHost)},(?<port>\\d{1,5}),`, 'm').exec(output)?.groups?.['port']
  const unknown = [...new Set(sources.map(({ name }) => name))].filter(
    (name) => name !== topology.labHost && controllerOf(name, topology) === undefined
  )
  const isMisspelt = (name: string): boolean => /[a-z]/.test(name) && nearest(name, nodeNames) !== undefined
  return {
    answers: true,
    ...tracking,
    sources: [...new Set(sources.map(({ name }) => name))],
    sourceState: labHost === undefined ? ('not-asked' as const) : stateOf(labHost),
    sourceReach: labHost?.reach,
    sourcePort: labHost && port ? Number(port) : undefined,
    strangers: unknown.filter((name) => !isMisspelt(name)),
    misspelt: unknown.filter(isMisspelt),
    partners: others.filter((name) => of(name).length > 0),
    partnersMissing: others.filter((name) => of(name).length === 0),
    partnersSilent: others.filter((name) => of(name).length > 0 && of(name).every(({ reach }) => Number(reach) === 0)),
    allowed: nodeNames.filter((_, index) => access[index]),
    open: access[nodeNames.length] === true
  }
}

const states: Readonly<Record<string, (typeof sourceWords)[number]>> = {
  '*': 'selected',
  '+': 'combined',
  '-': 'not-combined',
  x: 'falseticker',
  '~': 'variable',
  '?': 'unusable'
}

/** chronyd keeps a silent source selected until it has a better one, so reach 0 counts more than the state. */
const stateOf = ({ state, reach }: Source): (typeof sourceWords)[number] =>
  Number(reach) === 0 ? 'unreachable' : (states[state] ?? 'unusable')

const hexOf = (address: string): string =>
  address
    .split('.')
    .map((octet) => Number(octet).toString(16).padStart(2, '0'))
    .join('')
    .toUpperCase()
