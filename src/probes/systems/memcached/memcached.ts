import * as z from 'zod'
import { maskSettings } from '../../../base/secrets/formats.ts'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { journalSection, readStartErrors } from '../../debian/journal.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { isStopped, processesSection, readProcesses } from '../../debian/processes.ts'
import { boundWords, classifyBinding, readSockets, socketsSection, spellSocket } from '../../debian/sockets.ts'
import { getUnitFacts, readUnit, type Unit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { defineProbe, keepLines, markLost, notUnderstood, type SectionOutput, splitLines } from '../../probe.ts'
import { memcachedLive } from './live.ts'
import { en } from './memcached.en.ts'
import { zhCN } from './memcached.zh-CN.ts'
import { areSameOptions, readFileArguments, readMemcachedOptions } from './options.ts'

const servicePort = 11211

/** Debian's unit has this start command. With another command, `/etc/memcached.conf` is not read. */
const startScript = 'systemd-memcached-wrapper /etc/memcached.conf'

type PeerWord = 'answered' | 'timed-out' | 'failed'

export const memcached = defineProbe({
  id: 'memcached',
  words: { en, 'zh-CN': zhCN },
  live: memcachedLive,
  files: ['/etc/memcached.conf', '/etc/systemd/system/memcached.service.d/*.conf'],
  errorOutput: [{ fact: 'startErrors', explains: ['active'] }],
  options: [
    { names: ['-l', '--listen'], explains: ['bound'] },
    {
      names: [
        '-S',
        '--enable-sasl',
        '-Y',
        '--auth-file',
        '-B',
        '--protocol',
        '-Z',
        '--enable-ssl',
        '-s',
        '--unix-socket'
      ],
      explains: ['active', 'bound', 'answeredBy']
    },
    { names: ['-p', '--port'], explains: ['port'] },
    { names: ['-U', '--udp-port'], explains: ['udp'] },
    { names: ['-m', '--memory-limit'], explains: ['memory'] },
    { names: ['-c', '--conn-limit'], explains: ['maxConnections'] }
  ],
  sections: {
    package: packageSection('memcached'),
    unit: unitSection('memcached', 'DropInPaths', 'Environment', 'ExecStart'),
    processes: processesSection('memcached'),
    file: {
      before: '[ -f /etc/memcached.conf ]',
      command: 'head -c 65536 /etc/memcached.conf',
      limit: { file: '/etc/memcached.conf', bytes: 65_536 },
      mask: maskSettings,
      excerpt: keepLines(/^\s*[^#\s]/)
    },
    journal: journalSection('memcached'),
    listeners: socketsSection([servicePort], 'memcached'),
    statistics: {
      command: ({ node, topology }) =>
        `printf 'stats settings\\r\\nstats\\r\\nquit\\r\\n' | nc -w 1 -v ${topology.nodes[node].management} ${servicePort} | head -c 20000`,
      waits: true,
      fallback: { without: /^STAT maxbytes /m, section: 'processes' },
      excerpt: keepLines(/ (?:maxbytes|maxconns|inter|curr_items|evictions) |^(?!STAT|END)./)
    },
    peers: {
      // The controllers are asked by name, as OpenStack services do.
      command: `for c in ${nodeNames.join(' ')}; do printf '%s: %.200s\\n' $c "$(printf 'version\\r\\nquit\\r\\n' | nc -w 1 -v $c ${servicePort} 2>&1 | head -n 2 | tail -n 1)" & done | sort`,
      // This step prints the addresses that no machine has.
      after: 'ip -4 neighbour show nud incomplete nud failed',
      waits: true
    }
  },
  facts: {
    unit: {
      ...unitFacts,
      restarts: z.number(),
      /** The unit has another start command than Debian's, so `/etc/memcached.conf` is not read. */
      overridden: z.boolean(),
      dropIns: z.array(z.string()),
      /**
       * `OPTIONS` is set in the unit's environment, as a comment in the unit suggests, but the start command does not
       * use it.
       */
      optionsIgnored: z.boolean()
    },
    processes: {
      running: z.boolean(),
      /** A signal has stopped the process: it keeps its connections and does not answer. */
      suspended: z.boolean(),
      /** The running memcached has other options than the file, which is only read at the start. */
      restartNeeded: z.boolean()
    },
    file: {
      /** The file has the address of these other controllers, as a copied file would. */
      fileAddressesOf: z.array(z.enum(nodeNames))
    },
    journal: {
      /** memcached printed these lines at its last start, if that start failed. */
      startErrors: z.array(z.string())
    },
    listeners: {
      bound: z.enum(boundWords),
      listeners: z.array(z.string()),
      udpListeners: z.array(z.string()),
      udp: z.boolean(),
      /** If memcached has several TCP ports and 11211 is among them, the fact is 11211. */
      port: z.number().optional()
    },
    statistics: {
      /** These limits belong to the running memcached. The memory is in MiB. */
      memory: z.number().optional(),
      maxConnections: z.number().optional()
    },
    peers: {
      /** The memcached of these controllers answers a request by host name. */
      answeredBy: z.array(z.enum(nodeNames)),
      timedOut: z.array(z.enum(nodeNames))
    }
  },
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const isInstalled = readPackage(sections.package)?.installed
    const processes = readProcesses(sections.processes)
    if (isInstalled === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const peers = readPeers(sections.peers)
    const sockets = readSockets(sections.listeners)
    if (isInstalled === undefined || !unit || !processes || !sockets) return notUnderstood

    const settings = settingsOf(unit)
    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const options = main && readMemcachedOptions(main.words)
    const own = sockets.filter(({ program }) => program === 'memcached')
    const tcp = own.filter(({ protocol }) => protocol === 'tcp')
    const udp = own.filter(({ protocol }) => protocol === 'udp')
    const ports = tcp.map(({ port }) => port)
    const file =
      sections.file.exitCode === 0 ? readMemcachedOptions(readFileArguments(sections.file.output)) : undefined
    const statistics = readStatistics(sections.statistics)
    const namesOf = (word: PeerWord) => nodeNames.filter((name) => peers?.get(name) === word)

    return {
      kind: 'known',
      ...markLost(!peers && ['peers']),
      changedSecondsAgo: Math.max(0, unit.now - (main?.startedAt ?? unit.changedAt)),
      facts: {
        ...getUnitFacts(unit),
        restarts: unit.restarts,
        ...settings,
        startErrors: readStartErrors(sections.journal),

        running: processes.length > 0,
        suspended: processes.some(isStopped),

        fileAddressesOf: nodeNames.filter(
          (name) => name !== context.node && file?.addresses.some((address) => isAddressOf(name, address, context))
        ),
        restartNeeded:
          options !== undefined && file !== undefined && !settings.overridden && !areSameOptions(options, file),

        bound: classifyBinding(
          tcp.map(({ address }) => address),
          context
        ),
        listeners: tcp.map(spellSocket),
        udpListeners: udp.map(spellSocket),
        udp: udp.length > 0,
        port: ports.find((port) => port === servicePort) ?? ports[0],

        memory: options && (statistics?.memory ?? options.memory),
        maxConnections: options && (statistics?.maxConnections ?? options.connections),

        answeredBy: namesOf('answered'),
        timedOut: namesOf('timed-out')
      }
    }
  }
})

/** Finds how the unit overrides memcached's own configuration. */
const settingsOf = ({ properties }: Unit) => {
  const command = properties.get('ExecStart') ?? startScript
  return {
    overridden: !command.includes(startScript),
    dropIns: (properties.get('DropInPaths') ?? '').split(' ').filter((path) => path !== ''),
    optionsIgnored: /(?:^|[\s"])OPTIONS=/.test(properties.get('Environment') ?? '') && !/\$\{?OPTIONS\b/.test(command)
  }
}

/** Tells whether an address of `-l`, which may have a port, belongs to a controller. */
const isAddressOf = (name: NodeName, written: string, { topology }: ProbeContext): boolean => {
  const host = written.replace(/:\d+$/, '')
  return host === name || Object.values(topology.nodes[name]).includes(host)
}

/** Reads the statistics. The result is undefined if there is no answer, or another program answers. */
const readStatistics = ({ output }: SectionOutput) => {
  const values = new Map(
    splitLines(output).flatMap((line) => {
      const [, name, value] = /^STAT (\S{1,60}) (\d{1,15})$/.exec(line) ?? []
      return name === undefined ? [] : [[name, Number(value)] as const]
    })
  )
  const maxBytes = values.get('maxbytes')
  const maxConnections = values.get('maxconns')
  if (maxBytes === undefined || maxConnections === undefined) return undefined
  return { memory: maxBytes / 2 ** 20, maxConnections }
}

const classifyPeer = (answer: string): PeerWord => {
  if (/^VERSION \d+\.\d+/.test(answer)) return 'answered'
  return /^no connection|timed out/i.test(answer) ? 'timed-out' : 'failed'
}

const readPeers = ({ output, exitCode }: SectionOutput): ReadonlyMap<NodeName, PeerWord> | undefined => {
  if (exitCode !== 0) return undefined
  const peers = new Map<NodeName, PeerWord>()
  for (const line of splitLines(output)) {
    const at = line.indexOf(': ')
    const name = nodeNames.find((known) => known === line.slice(0, at))
    if (name === undefined) continue
    // A name that appears twice was forged by an answer.
    if (peers.has(name)) return undefined
    const answer = line.slice(at + 2)
    const address = /\(([\d.]+)\) port/.exec(answer)?.[1]
    const isMissing = splitLines(output).some((other) => other.startsWith(`${address} dev `))
    peers.set(name, isMissing ? 'failed' : classifyPeer(answer))
  }
  return peers.size === nodeNames.length ? peers : undefined
}
