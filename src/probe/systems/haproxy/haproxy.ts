import { z } from 'zod'
import { type NodeName, nodeNames } from '../../../topology.ts'
import { inPerl } from '../../ask/needs.ts'
import type { ProbeContext } from '../../context.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { isStopped, processesSection, readProcesses } from '../../debian/processes.ts'
import {
  boundOf,
  boundWords,
  isWildcard,
  readSockets,
  type Socket,
  socketsSection,
  spellSocket
} from '../../debian/sockets.ts'
import { readUnit, unitSection } from '../../debian/systemd.ts'
import { defineProbe, linesLike, linesOf, notUnderstood, readIfAsked, type SectionOutput } from '../../probe.ts'
import { clientsSection, readClients } from './clients.ts'
import {
  file,
  type HaproxyProxy,
  type HaproxyServer,
  healthCheckWords,
  maxFileBytes,
  readHaproxyConfiguration
} from './configuration.ts'
import { en } from './haproxy.en.ts'
import { zhCN } from './haproxy.zh-CN.ts'
import { haproxyLive } from './live.ts'
import { namedFilesNeeds, printNamedFiles } from './named-files.ts'
import { type HaproxyState, isUp, readHaproxyState, type ServerState, servingOf } from './stats.ts'
import { type Candidate, type Choice, preferredOf, writersAmong } from './writers.ts'

/** The port of the database at the VIP. */
const databasePort = 3306

/** The port of the Compute API. In the lab a small program takes its place. */
export const apiPort = 8774

/** After this time TCP asks whether an idle connection still has another end; the kernel's default. */
const keptAliveSeconds = 7200

const clusterFile = '/var/lib/pacemaker/cib/cib.xml'

/** Maximum length of the answer at the statistics socket. */
const maxStateBytes = 200_000

/** The message of `haproxy -c` for a valid file, and our own for a file that the running HAProxy has loaded. */
const valid = 'Configuration file is valid'
const loaded = 'The running HAProxy has loaded it'

/** The result of `haproxy -c`, or the reason why there is none. */
const configurationWords = ['valid', 'invalid', 'absent', 'too-long', 'unanswered'] as const

/** The result of a request to the statistics socket. */
const socketWords = ['answered', 'not-configured', 'absent', 'refused', 'silent', 'not-understood'] as const

/** The programs that start HAProxy on this controller. */
const starterWords = ['pacemaker', 'systemd', 'both', 'nobody'] as const

/** The first statistics socket in the configuration. Its path may only have characters that are safe in a shell. */
const namedSocket = '^[ \\t]*stats[ \\t]+socket[ \\t]+(?:unix@)?(/[A-Za-z0-9_./-]+)(?:\\s.*)?$'
const stateSource = `unix ${file}` as const

/** Shell text that prints what HAProxy says about its files. It takes longer than all other sections. */
const judgeFile = `result_of haproxy_files
set --; for one in $result; do set -- "$@" -f "$one"; done
said=$(timeout -k 1 4 haproxy -c -V "$@" 2>&1); code=$?
printf '%.8000s\\n' "$said"; exit "$code"`

const nonlocalBind = 'net.ipv4.ip_nonlocal_bind'

export const haproxy = defineProbe({
  id: 'haproxy',
  words: { en, 'zh-CN': zhCN },
  live: haproxyLive,
  ownWords: [
    { fact: 'remarks', explains: ['configuration', 'writers', 'idleTimeout', 'connectTimeout', 'databaseMode'] },
    { fact: 'firstAlert', explains: ['active', 'listensAtVip', 'socket'] }
  ],
  files: [
    '/etc/haproxy/haproxy.cfg',
    '/etc/sysctl.conf',
    '/etc/sysctl.d/*.conf',
    '/etc/default/haproxy',
    '/etc/systemd/system/haproxy.service.d/*.conf'
  ],
  sections: {
    package: packageSection('haproxy'),
    unit: unitSection('haproxy'),
    resource: {
      command: () => 'crm configure show type:primitive | grep haproxy',
      ...inPerl(
        'haproxy_resources',
        String.raw`-f "${clusterFile}" or return 0;
0, join "", map { "$_\n" } grep { defined } (beginning("${clusterFile}", 300000) =~ /<primitive [^>\n]*type="haproxy[^>\n]*>/g)[0 .. 4]`
      )
    },
    processes: processesSection('haproxy'),
    file: {
      command: () => `grep -v -E '^ *(#|$)' ${file}`,
      ...printNamedFiles,
      excerpt: (output) =>
        linesOf(output)
          .slice(1)
          .filter((line) => /^\s*[^#\s]/.test(line))
          .join('\n')
    },
    validity: {
      command: () => `haproxy -c -V -f ${file}`,
      // HAProxy would read an endless file to its end, so only regular files of a limited length are checked. The check
      // takes longer than all other sections, and is left out if the running HAProxy has loaded the file. Without -V,
      // HAProxy 3 prints nothing for a valid file.
      needs: namedFilesNeeds,
      script: () => `text_of ${file} || exit 3
[ \${#text} -le ${maxFileBytes} ] || exit 4
if [ /run/haproxy.pid -nt ${file} ] && read -r pid </run/haproxy.pid && read -r name <"/proc/$pid/comm" && [ "$name" = haproxy ]; then
  echo '${loaded}'; exit 0
fi 2>/dev/null
${judgeFile}`,
      excerpt: (output) => linesLike(/ALERT|WARNING|valid|rror/)(output.replace(loaded, valid))
    },
    remarks: {
      command: () => `haproxy -c -V -f ${file}`,
      needs: namedFilesNeeds,
      script: () => `text_of ${file} && [ \${#text} -le ${maxFileBytes} ] || exit 0
${judgeFile}`,
      excerpt: linesLike(/ALERT|WARNING/),
      explains: true
    },
    state: {
      command: () =>
        `echo 'show stat' | socat - UNIX-CONNECT:/run/haproxy/admin.sock | cut -d, -f 1,2,18,20,37,38,74 | column -t -s,`,
      needs: {
        asks: () => [
          {
            to: stateSource,
            pattern: namedSocket,
            say: 'show info;show stat\n',
            seconds: 1,
            bytes: maxStateBytes
          }
        ]
      },
      script: () => `answer '${stateSource}'; code=$?
case $code in 3|4) exit "$code" ;; esac
printf '%s' "$answer"; [ "$code" = 0 ] || echo; echo "end $code"`,
      excerpt: (output) => shownState(output)
    },
    clients: clientsSection,
    journal: {
      command: () => 'journalctl -u haproxy -b -o cat | grep ALERT',
      // Each start and each reload begins with a line of systemd.
      script: () =>
        `timeout 2 journalctl -u haproxy -b -n 400 -o cat --no-pager | grep -E '^(Starting|Reloading) |ALERT' | tail -n 60 | cut -c 1-400`,
      excerpt: linesLike(/ALERT/),
      explains: true
    },
    sockets: socketsSection([databasePort], 'haproxy'),
    kernel: {
      command: () => `sysctl ${nonlocalBind}; grep -rs ${nonlocalBind} /etc/sysctl.d /etc/sysctl.conf`,
      ...inPerl(
        'nonlocal_bind',
        String.raw`0, join "", "now ", beginning("/proc/sys/net/ipv4/ip_nonlocal_bind", 20), map {
  my $path = $_;
  map { "$path:$_\n" } grep { defined } (grep { m,^\s*-?net[./]ipv4[./]ip_nonlocal_bind\s*=, } first_lines($path, 5000))[0 .. 4]
} grep { -f } map { entries($_) } qw(/usr/lib/sysctl.d /run/sysctl.d /etc/sysctl.d)`
      ),
      excerpt: (output) => output.replace(/^now /, `${nonlocalBind} = `)
    }
  },
  facts: {
    package: {
      /** The package's version. */
      version: z.string().optional()
    },
    unit: {
      active: z.boolean(),
      /** As systemd calls it: active, activating, inactive, failed … */
      activeState: z.string(),
      enabled: z.boolean(),
      /** Number of automatic restarts by systemd. */
      restarts: z.number(),
      /** The programs that start it, now and at the next boot. */
      startedBy: z.enum(starterWords)
    },
    resource: {
      /** Pacemaker has a resource for HAProxy, according to the CIB on this controller's disk. */
      clusterControlled: z.boolean()
    },
    processes: {
      running: z.boolean(),
      /** A signal has stopped a process: it keeps its connections and does not answer. */
      suspended: z.boolean(),
      /** The file has changed since HAProxy started. */
      fileChanged: z.boolean()
    },
    file: {
      /**
       * The proxy in `haproxy.cfg` for port 3306 of the VIP, or else for port 3306 of any address. The next facts are
       * about it.
       */
      databaseProxy: z.string().optional(),
      databaseBinds: z.array(z.string()),
      /** It is bound to the VIP or to all addresses. */
      takesVip: z.boolean(),
      databaseMode: z.string().optional(),
      databaseBalance: z.string().optional(),
      /** Controllers with a database among its servers, in the order of the file. */
      databaseServers: z.array(z.enum(nodeNames)),
      /** Servers that are no database of a controller. */
      databaseStrangers: z.array(z.string()),
      /** Number of servers that are not `backup`. */
      activeServers: z.number(),
      activeControllers: z.array(z.enum(nodeNames)),
      /** Number of servers that are `backup`. */
      backupServers: z.number(),
      healthCheck: z.enum(healthCheckWords).optional(),
      /** The port of the health checks, if it is the same for all servers. */
      healthCheckPort: z.number().optional(),
      healthCheckPath: z.string().optional(),
      /** Servers without health checks. */
      uncheckedServers: z.array(z.string()),
      /** All servers have `on-marked-down shutdown-sessions`: connections to a server are closed when it goes down. */
      cutsWhenDown: z.boolean().optional(),
      /** How long a connection to the database may be idle, in seconds; 0: for ever. */
      idleTimeout: z.number().optional(),
      /** There is no such time-out. */
      idleForever: z.boolean().optional(),
      /** How long HAProxy waits for a connection to a database, in seconds; 0: as long as TCP does. */
      connectTimeout: z.number().optional(),

      /**
       * The proxy in `haproxy.cfg` for port 8774 of the VIP, or else for port 8774 of any address. The next facts are
       * about it.
       */
      apiProxy: z.string().optional(),
      /** Controllers with an API among its active servers, in the order of their names. */
      apiControllers: z.array(z.enum(nodeNames)),
      /** Servers that are no API of a controller. */
      apiStrangers: z.array(z.string()),
      apiHealthCheck: z.enum(healthCheckWords).optional(),
      apiUncheckedServers: z.array(z.string()),
      statisticsPort: z.number().optional(),
      /** The statistics page asks for a password. */
      statisticsProtected: z.boolean()
    },
    validity: {
      configuration: z.enum(configurationWords),
      /** The first error of `haproxy -c`. */
      complaint: z.string().optional()
    },
    remarks: {
      /** All errors and warnings of `haproxy -c`, with the file and the line that they are about. */
      remarks: z.array(z.string()).optional()
    },
    state: {
      /** The result of a request to the statistics socket. */
      socket: z.enum(socketWords),
      /** In seconds. */
      uptime: z.number().optional(),
      /** State of the database backend: `UP` or `DOWN`. */
      backendState: z.string().optional(),
      upServers: z.array(z.enum(nodeNames)).optional(),
      downServers: z.array(z.enum(nodeNames)).optional(),
      /** Each server's state, check and code, such as `controller1: UP L7OK 200`. */
      serverStates: z.array(z.string()).optional(),
      /** Results of failed health checks, such as `L7STS` and `L4CON`. HAProxy shows no codes while it asks again. */
      failedChecks: z.array(z.string()).optional(),
      /** The controllers that clients are sent to now. */
      serving: z.array(z.enum(nodeNames)).optional(),
      /**
       * Number of databases that have clients at the same time while all are up. It follows from the servers that the
       * running HAProxy has loaded, or from the file if it does not run.
       */
      writers: z.number(),
      /** The controllers among which HAProxy chooses while all databases are up. */
      preferred: z.array(z.enum(nodeNames)),
      /** Number of databases that take over if the others fail. */
      reserves: z.number(),
      /** Databases that an operator has taken out: HAProxy sends nobody there until they are put back. */
      maintained: z.array(z.enum(nodeNames)).optional(),
      /** Servers whose names have led HAProxy to addresses that no controller has, with these addresses. */
      misled: z.array(z.string()).optional(),
      /** Number of connections to the database that HAProxy accepts at the same time. */
      connectionLimit: z.number().optional(),
      /** That many clients are connected, so the next one has to wait. */
      full: z.boolean(),
      /** Both lists are empty if the running HAProxy has no proxy for the API. */
      apiUpServers: z.array(z.enum(nodeNames)).optional(),
      apiDownServers: z.array(z.enum(nodeNames)).optional(),
      /** Each server's state, check and code, such as `controller1: UP L7OK 200`. */
      apiServerStates: z.array(z.string()).optional()
    },
    clients: {
      /**
       * Databases that still have clients of this HAProxy although new ones are sent elsewhere: these clients write, too.
       */
      strayClients: z.array(z.enum(nodeNames)),
      /** A process from before the last reload still has clients, and no `hard-stop-after` ends it. */
      oldProcess: z.boolean()
    },
    journal: {
      /** The first error that HAProxy has logged since its last start or reload. */
      firstAlert: z.string().optional()
    },
    sockets: {
      /** TCP addresses and ports of HAProxy. */
      listeners: z.array(z.string()),
      /** HAProxy on this controller listens on port 3306 of the VIP. */
      listensAtVip: z.boolean(),
      /** Another program that listens on port 3306 of the VIP or of all addresses, which keeps HAProxy from it. */
      portHolder: z.string().optional(),

      /** The network on which the statistics page is served. */
      statisticsBound: z.enum(boundWords)
    },
    kernel: {
      /** `net.ipv4.ip_nonlocal_bind` is 1: a process can bind an address that the machine does not have. */
      nonlocalBind: z.boolean(),
      /** It will be 1 after the next boot. */
      nonlocalBindAtBoot: z.boolean(),
      /** HAProxy can start without the VIP, now and after the next boot: by that setting, or by `transparent`. */
      bindsWithoutVip: z.boolean()
    }
  },
  absentWithout: ['package', 'processes'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const installed = readPackage(sections.package)
    const processes = readProcesses(sections.processes)
    if (installed?.installed === false && processes?.length === 0) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const sockets = readSockets(sections.sockets)
    const kernel = readKernel(sections.kernel)
    // A time-out of `haproxy -c` says nothing about the file: the machine may just be slow.
    const isLate = [124, 137].includes(sections.validity.exitCode)
    if (isLate || !installed || !unit || !processes || !sockets || !kernel) return notUnderstood

    const written = readFile(sections.file)
    const configuration = readHaproxyConfiguration(written?.text ?? '')
    const { proxies } = configuration
    const database = serviceAt(databasePort, proxies, context)
    const api = serviceAt(apiPort, proxies, context)
    const { state, word } = readState(sections.state)
    const own = sockets.filter(({ program, protocol }) => program === 'haproxy' && protocol === 'tcp')
    const statistics = proxies.filter(({ kind, statistics }) => statistics && kind !== 'backend')
    const statisticsPort = statistics.flatMap(({ binds }) => binds)[0]?.port
    const transparent =
      database !== undefined && database.binds.length > 0 && database.binds.every((bind) => bind.transparent)
    const servers = runningServers(state, databasePort, database)
    const apiServers = runningServers(state, apiPort, api)
    const main = processes.find(({ id }) => id === unit.mainProcess) ?? processes[0]
    const newest = processes.find(({ id }) => id === state?.process)
    const validity = readValidity(sections.validity)
    const clusterControlled = sections.resource.output.includes('<primitive ')

    return {
      kind: 'known',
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
        version: installed.version,
        active: unit.activeState === 'active',
        activeState: unit.activeState,
        enabled: unit.enabledState === 'enabled',
        restarts: unit.restarts,
        running: processes.length > 0,
        suspended: processes.some(isStopped),
        clusterControlled,
        startedBy: starterOf(unit.enabledState === 'enabled', clusterControlled),

        ...validity,
        fileChanged:
          written !== undefined &&
          state?.startedAt !== undefined &&
          written.changedAt > state.startedAt &&
          word === 'answered',

        ...writtenFacts(database, context),
        ...writtenApiFacts(api, context),

        socket: word,
        uptime: state?.uptime,
        ...runningFacts(state, servers, database, context),
        ...runningApiFacts(state, apiServers, api, context),
        remarks: readIfAsked(sections.remarks, readRemarks, undefined),
        firstAlert: readIfAsked(sections.journal, firstAlert, undefined),
        ...choiceFacts(state, servers, database, context),
        ...limitFacts(state, servers, database, configuration.maxConnections),
        strayClients: strayClients(readClients(sections.clients, context), servers, database, context),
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

        statisticsBound: boundOf(
          own.filter(({ port }) => port === statisticsPort).map(({ address }) => address),
          context
        ),
        statisticsPort,
        statisticsProtected: statistics.length > 0 && statistics.every((proxy) => proxy.statisticsProtected)
      }
    }
  }
})

const starterOf = (enabled: boolean, clusterControlled: boolean): (typeof starterWords)[number] => {
  if (clusterControlled) return enabled ? 'both' : 'pacemaker'
  return enabled ? 'systemd' : 'nobody'
}

/** Reads the file and the time of its last change; undefined if the file is incomplete. */
const readFile = ({ output, exitCode }: SectionOutput) => {
  const { changed, text } = /^changed (?<changed>\d{1,12})\n(?<text>[\s\S]*)$/.exec(output)?.groups ?? {}
  if (exitCode !== 0 || changed === undefined || text === undefined || text.length > maxFileBytes) return undefined
  return { changedAt: Number(changed), text }
}

/** An error of HAProxy without its number of the process. */
const spellAlert = (line: string): string =>
  line
    .replace(/^\[(?:ALERT|WARNING)\]\s+\(\d+\)\s*:\s*(?:config : )?/, '')
    .replace(/\.$/, '')
    .slice(0, 200)

const maxRemarks = 5

const readRemarks = ({ output }: SectionOutput): string[] =>
  linesOf(output)
    .filter((line) => /^\[(?:ALERT|WARNING)\]/.test(line) && !/Fatal errors found|Error\(s\) found in/.test(line))
    .slice(0, maxRemarks)
    .map(spellAlert)

const firstAlert = ({ output }: SectionOutput): string | undefined => {
  const lines = linesOf(output)
  const alert = lines
    .slice(lines.findLastIndex((line) => /^(?:Starting|Reloading) /.test(line)) + 1)
    .find((line) => line.startsWith('[ALERT]'))
  return alert === undefined ? undefined : spellAlert(alert)
}

const readValidity = ({
  output,
  exitCode
}: SectionOutput): {
  readonly configuration: (typeof configurationWords)[number]
  readonly complaint: string | undefined
} => {
  const alert = linesOf(output).find((line) => line.startsWith('[ALERT]'))
  const complaint = alert === undefined ? undefined : spellAlert(alert)
  const configuration =
    exitCode === 0 && complaint === undefined && [valid, loaded].some((verdict) => linesOf(output).includes(verdict))
      ? 'valid'
      : exitCode === 3
        ? 'absent'
        : exitCode === 4
          ? 'too-long'
          : complaint === undefined
            ? 'unanswered'
            : 'invalid'
  return { configuration, complaint }
}

const readState = ({
  output,
  exitCode
}: SectionOutput): { readonly state: HaproxyState | undefined; readonly word: (typeof socketWords)[number] } => {
  const { said = '', end } = /^(?<said>[\s\S]*)^end (?<end>\d{1,3})\s*$/m.exec(output)?.groups ?? {}
  const state = end === '0' ? readHaproxyState(said) : undefined
  if (state !== undefined) return { state, word: 'answered' }
  if (exitCode === 3) return { state, word: 'not-configured' }
  if (exitCode === 4) return { state, word: 'absent' }
  if (end === '124' || end === '137' || (end !== undefined && said === '')) return { state, word: 'silent' }
  return { state, word: /refused/i.test(said) ? 'refused' : 'not-understood' }
}

/** The state of the servers as a table for people. */
const shownState = (output: string): string => {
  const { state } = readState({ output, exitCode: 0 })
  if (state === undefined) return output
  return state.servers
    .map(({ proxy, name, status, backup, check, code }) =>
      [proxy, name, status, backup ? 'backup' : 'active', check, code].join(' ').trim()
    )
    .join('\n')
}

const readKernel = ({ output, exitCode }: SectionOutput) => {
  const [first = '', ...lines] = linesOf(output)
  const now = /^now ([01])$/.exec(first)?.[1]
  if (exitCode !== 0 || now === undefined) return undefined
  const settings = lines.flatMap((line) => {
    const { folder, name, value } =
      /^\/(?<folder>\S+)\/(?<name>[^/\s:]+\.conf):[^=]*=\s*(?<value>\d+)\s*$/.exec(line)?.groups ?? {}
    return folder === undefined || name === undefined ? [] : [{ folder, name, value }]
  })
  // As in systemd-sysctl: of two files with the same name the one in /etc counts, and of all files the last in
  // alphabetical order.
  const strength = ['usr/lib/sysctl.d', 'run/sysctl.d', 'etc/sysctl.d']
  const strongest = settings.filter(
    ({ folder, name }) =>
      !settings.some((other) => other.name === name && strength.indexOf(other.folder) > strength.indexOf(folder))
  )
  const last = strongest.toSorted((one, other) => (one.name < other.name ? -1 : one.name > other.name ? 1 : 0)).at(-1)
  return { nonlocalBind: now === '1', nonlocalBindAtBoot: last?.value === '1' }
}

const isAtVip = (wanted: number, { address, port }: Pick<Socket, 'address' | 'port'>, { topology }: ProbeContext) =>
  port === wanted && (address === topology.vip || isWildcard(address))

/** A proxy for clients together with its servers: a frontend and its backend, or a `listen`. */
interface Service extends Pick<HaproxyProxy, 'name' | 'mode' | 'binds' | 'timeouts' | 'keepsAlive' | 'maxConnections'> {
  /** The port for clients. */
  readonly port: number
  readonly backend: HaproxyProxy
}

/**
 * The service on a port of the VIP; or else on that port of any address; or else the one whose servers have that port.
 */
const serviceAt = (port: number, proxies: readonly HaproxyProxy[], context: ProbeContext): Service | undefined => {
  const all = proxies.flatMap((proxy): Service[] => {
    if (proxy.kind === 'backend') return []
    const backend =
      proxy.kind === 'listen' && proxy.servers.length > 0
        ? proxy
        : proxies.find(({ kind, name }) => kind !== 'frontend' && proxy.backends.includes(name))
    return [{ ...proxy, port, backend: backend ?? proxy }]
  })
  return (
    all.find(({ binds }) => binds.some((bind) => isAtVip(port, { address: bind.host, port: bind.port }, context))) ??
    all.find(({ binds }) => binds.some((bind) => bind.port === port)) ??
    all.find(({ backend }) => backend.servers.some((server) => server.port === port))
  )
}

const controllerAt = (host: string, { topology }: ProbeContext): NodeName | undefined =>
  nodeNames.find((name) => name === host || Object.values(topology.nodes[name]).includes(host))

/** The servers of a service in the file. */
const serversOf = (service: Service, context: ProbeContext) => {
  const enabled = service.backend.servers.filter(({ disabled }) => !disabled)
  // A server without a port gets connections on the port of the frontend.
  const portOf = (server: HaproxyServer) => server.port ?? service.port
  const controllerOf = (server: HaproxyServer) =>
    portOf(server) === service.port ? controllerAt(server.host, context) : undefined
  const checked = enabled.filter((server) => server.checked)
  return {
    enabled,
    active: enabled.filter(({ backup }) => !backup),
    controllers: (some: readonly HaproxyServer[]) => [...new Set(some.flatMap((server) => controllerOf(server) ?? []))],
    strangers: enabled
      .filter((server) => controllerOf(server) === undefined)
      .map(({ name, host, port }) => `${name} ${host}${port === undefined ? '' : `:${port}`}`),
    healthCheck: checked.length === 0 ? ('none' as const) : service.backend.healthCheck,
    healthCheckPorts: [...new Set(checked.map((server) => server.checkPort ?? portOf(server)))],
    unchecked: enabled.filter((server) => !server.checked).map(({ name }) => name)
  }
}

/** The time-outs of a service for idle connections and for new ones, in seconds. */
const timeoutFacts = (service: Service | undefined) => {
  if (service === undefined) return {}
  const client = service.timeouts.get('client') ?? 0
  const server = service.backend.timeouts.get('server') ?? 0
  // TCP can find out that the other end is gone, too. The first of them ends the connection on both sides.
  const isKeptAlive = service.keepsAlive.size + service.backend.keepsAlive.size > 0
  const limits = [client, server, isKeptAlive ? keptAliveSeconds : 0].filter((seconds) => seconds > 0)
  // It replaces the two others as soon as data have passed in both directions.
  const tunnel = service.backend.timeouts.get('tunnel') ?? 0
  const idleTimeout = tunnel > 0 ? tunnel : limits.length === 0 ? 0 : Math.min(...limits)
  return {
    idleTimeout,
    idleForever: idleTimeout === 0,
    connectTimeout: service.backend.timeouts.get('connect') ?? 0
  }
}

const writtenFacts = (database: Service | undefined, context: ProbeContext) => {
  const servers = database && serversOf(database, context)
  return {
    ...timeoutFacts(database),
    databaseProxy: database?.name,
    databaseBinds: (database?.binds ?? []).map(({ host, port }) => `${host}:${port}`),
    takesVip: (database?.binds ?? []).some(({ host, port }) => isAtVip(databasePort, { address: host, port }, context)),
    databaseMode: database?.mode,
    databaseBalance: database?.backend.balance,
    databaseServers: servers?.controllers(servers.enabled) ?? [],
    databaseStrangers: servers?.strangers ?? [],
    activeServers: servers?.active.length ?? 0,
    activeControllers: servers?.controllers(servers.active) ?? [],
    backupServers: (servers?.enabled.length ?? 0) - (servers?.active.length ?? 0),
    healthCheck: servers?.healthCheck,
    healthCheckPort: servers?.healthCheckPorts.length === 1 ? servers.healthCheckPorts[0] : undefined,
    healthCheckPath: database?.backend.healthPath,
    uncheckedServers: servers?.unchecked ?? [],
    cutsWhenDown:
      servers === undefined || servers.enabled.length === 0
        ? undefined
        : servers.enabled.every((server) => server.cutsWhenDown)
  }
}

const writtenApiFacts = (api: Service | undefined, context: ProbeContext) => {
  const servers = api && serversOf(api, context)
  return {
    apiProxy: api?.name,
    apiControllers: servers?.controllers(servers.active).toSorted() ?? [],
    apiStrangers: servers?.strangers ?? [],
    apiHealthCheck: servers?.healthCheck,
    apiUncheckedServers: servers?.unchecked ?? []
  }
}

/** The state of a service's servers. The backend is found by its name in the file, or by the port of its servers. */
const runningServers = (
  state: HaproxyState | undefined,
  port: number,
  service: Service | undefined
): readonly ServerState[] => {
  const all = state?.servers ?? []
  const named = all.filter(({ proxy }) => proxy === service?.backend.name)
  if (named.length > 0) return named
  const proxy = all.find(({ address }) => address.endsWith(`:${port}`))?.proxy
  return all.filter((server) => server.proxy === proxy)
}

/** The host in `10.77.0.11:3306` or `[fd00::11]:3306`. */
const hostOf = (address: string): string => address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')

/**
 * The controllers of these servers. A socket of level `user` shows no addresses: then the addresses in the file are
 * used.
 */
const controllersOf = (
  servers: readonly ServerState[],
  service: Service | undefined,
  context: ProbeContext
): NodeName[] => {
  const controllerOf = ({ address, name }: ServerState): NodeName | undefined => {
    const written = service?.backend.servers.find((server) => server.name === name)?.host
    const hosts = address === '' ? [written ?? '', name] : [hostOf(address), name]
    return hosts.map((host) => controllerAt(host, context)).find((found) => found !== undefined)
  }
  return [...new Set(servers.flatMap((server) => controllerOf(server) ?? []))]
}

const spellState = ({ name, status, check, code }: ServerState): string =>
  `${name}: ${[status, check, code].filter((word) => word !== '').join(' ')}`

const runningFacts = (
  state: HaproxyState | undefined,
  servers: readonly ServerState[],
  database: Service | undefined,
  context: ProbeContext
) => {
  if (state === undefined) return {}
  const down = servers.filter((server) => !isUp(server))
  return {
    backendState: servers[0] && state.backends.get(servers[0].proxy),
    upServers: controllersOf(servers.filter(isUp), database, context),
    downServers: controllersOf(down, database, context),
    serverStates: servers.map(spellState),
    failedChecks: [...new Set(down.map(({ check }) => check))],
    serving: controllersOf(servingOf(servers), database, context),
    misled: servers.flatMap(({ name, address }) => {
      const written = database?.backend.servers.find((server) => server.name === name)?.host ?? ''
      const isAstray = address !== '' && controllerAt(hostOf(address), context) === undefined
      return isAstray && nodeNames.some((one) => one === written) ? [`${written} ${hostOf(address)}`] : []
    }),
    maintained: controllersOf(
      servers.filter(({ status }) => /^(?:MAINT|DRAIN)$/.test(status)),
      database,
      context
    )
  }
}

/** How the running HAProxy chooses a database, or how the file has it if HAProxy does not answer. */
const choiceFacts = (
  state: HaproxyState | undefined,
  running: readonly ServerState[],
  database: Service | undefined,
  context: ProbeContext
) => {
  if (database === undefined) return { writers: 0, preferred: [], reserves: 0 }
  const written = serversOf(database, context)
  const disabled = database.backend.servers.flatMap((server) => (server.disabled ? [server.name] : []))
  const choice: Choice = {
    balance: state?.balances.get(running[0]?.proxy ?? '') ?? database.backend.balance,
    allBackups: database.backend.allBackups,
    sticksTogether: database.backend.sticksTogether
  }
  const factsOf = <T extends Candidate>(servers: readonly T[], controllers: (some: readonly T[]) => NodeName[]) => {
    const writers = writersAmong(servers, choice)
    return {
      writers,
      preferred: controllers(preferredOf(servers, choice)).toSorted(),
      reserves: servers.length - writers
    }
  }
  return running.length === 0
    ? factsOf(written.enabled, written.controllers)
    : factsOf(
        running.filter(({ name }) => !disabled.includes(name)),
        (some) => controllersOf(some, database, context)
      )
}

/** How many clients there may be: in the whole process, at the address for clients, and at the servers they are sent to. */
const limitFacts = (
  state: HaproxyState | undefined,
  running: readonly ServerState[],
  database: Service | undefined,
  written: number | undefined
) => {
  const loads = [state?.load, state?.frontends.get(database?.name ?? '')].filter((load) => load !== undefined)
  const serving = servingOf(running)
  const atServers = serving.reduce((sum, server) => sum + (server.maxConnections ?? Number.POSITIVE_INFINITY), 0)
  const limit = Math.min(
    ...(state === undefined
      ? [written, database?.maxConnections].filter((most) => most !== undefined)
      : loads.map(({ maxConnections }) => maxConnections)),
    serving.length === 0 ? Number.POSITIVE_INFINITY : atServers
  )
  return {
    connectionLimit: Number.isFinite(limit) ? limit : undefined,
    full:
      loads.some(({ connections, maxConnections }) => connections >= maxConnections) ||
      serving.some(({ waiting }) => waiting > 0)
  }
}

/** The databases with clients of HAProxy that get no new ones. A health check at the same port looks like a client. */
const strayClients = (
  connected: readonly NodeName[],
  running: readonly ServerState[],
  database: Service | undefined,
  context: ProbeContext
): NodeName[] => {
  if (database === undefined || running.length === 0) return []
  const written = serversOf(database, context)
  if (written.healthCheckPorts.includes(databasePort)) return []
  // The table remembers where clients are sent, which may be any server; but it is one.
  if (database.backend.sticksTogether) return connected.length > 1 ? [...connected] : []
  const serving = controllersOf(servingOf(running), database, context)
  return serving.length === 0 ? [] : connected.filter((name) => !serving.includes(name))
}

const runningApiFacts = (
  state: HaproxyState | undefined,
  servers: readonly ServerState[],
  api: Service | undefined,
  context: ProbeContext
) => {
  if (state === undefined) return {}
  return {
    apiUpServers: controllersOf(servers.filter(isUp), api, context).toSorted(),
    apiDownServers: controllersOf(
      servers.filter((server) => !isUp(server)),
      api,
      context
    ),
    apiServerStates: servers.map(spellState)
  }
}
