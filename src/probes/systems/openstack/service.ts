import * as z from 'zod'
import { maskOsloFiles } from '../../../base/secrets/formats.ts'
import { escapeUnseen } from '../../../base/text/unseen.ts'
import type { Topology } from '../../../base/topology.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { getUnitFacts, readUnit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { keepLines, type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'
import { databasePort } from '../haproxy/sections.ts'
import { parseOsloList, readOsloConfiguration } from '../oslo/configuration.ts'
import { logFacts, logSections, readLogs } from './log.ts'
import { listFiles, type Service } from './names.ts'
import { listUnreadOptions, namesSection } from './unread.ts'

/** The values of these options are evidence. All other values are masked, because any of them may be a secret. */
const shownOptions =
  'connection|transport_url|driver|enabled|enabled_backends|backend|backend_host|host|memcached?_servers|auth_url|username|project_name|rabbit_quorum_queue|rabbit_ha_queues|ssl|backend_argument(?=[ \\t]*=[ \\t]*url:)'

const maskFiles = maskOsloFiles(shownOptions)

const configurationSection = (service: Service): ProbeSection => ({
  command: `head -v -c 300000 ${listFiles(service)} 2>/dev/null`,
  limit: { file: listFiles(service), bytes: 300_000 },
  after: 'true',
  // Nearly all lines of the package's file are comments.
  mask: (output) => maskFiles(output).replace(/^(?:#?\n)+/gm, '\n'),
  excerpt: keepLines(new RegExp(`^(?:==> |(?:${shownOptions})\\s*[=:])`))
})

/** Prints when the main process started, and when the files that it reads were changed. */
export const agesSection = (service: Service): ProbeSection => ({
  explains: true,
  command: `systemctl show ${service.unit} --timestamp=unix -p ExecMainStartTimestamp; stat -c '%Y %n' /etc/default/${service.unit} ${listFiles(service)} 2>/dev/null`,
  after: 'true'
})

export const loginSection = (service: Service): ProbeSection => ({
  explains: true,
  command: joinWords(
    'timeout 3',
    script('systems/openstack/log-in.py', service.databaseSection, listFiles(service)),
    '2>/dev/null'
  ),
  after: 'true'
})

export const serviceSections = (service: Service) => ({
  package: packageSection(service.unit),
  unit: unitSection(service.unit),
  configuration: configurationSection(service),
  names: namesSection(service),
  ...logSections(service)
})

/** The package's main file is left out, because its first pages are comments. */
export const listServiceFiles = ({ project, unit }: Service): readonly string[] => [
  `/etc/default/${unit}`,
  `/etc/${project}/${project}.conf.d/*.conf`
]

export const places = ['vip', 'other-port', 'one-host', 'other-name', 'local-file', 'unset'] as const

export const serviceFacts = {
  unit: unitFacts,
  configuration: {
    /** The service cannot parse this line, which is given with its file. */
    brokenLine: z.string().optional(),
    database: z.enum(places)
  },
  names: {
    /** Each entry has the place and the probable meaning: `lab.conf:7: [cache] enable → [cache] enabled`. */
    unreadOptions: z.array(z.string())
  },
  ...logFacts
} as const

/** Says where a URL leads. `api` is the name of the VIP in `/etc/hosts`. No section resolves other names. */
export const classifyUrl = (url: string | undefined, { vip }: Topology, port: number): (typeof places)[number] => {
  if (!url) return 'unset'
  if (url.startsWith('sqlite')) return 'local-file'
  const [, host = '', written] = /\/\/(?:[^/]*@)?([^:/?]*)(?::(\d+))?/.exec(url) ?? []
  if (host !== vip && host !== 'api')
    return /^(?:[\d.]*$|\[|(?:localhost|controller\d)\b)/.test(host) ? 'one-host' : 'other-name'
  return Number(written ?? (url.startsWith('http') ? 80 : databasePort)) === port ? 'vip' : 'other-port'
}

/** Lists the error output that explains a service which does not run, or does not answer as it should. */
export const explainService = <Name extends string>(...explains: readonly Name[]) =>
  [
    { fact: 'errors', explains },
    { fact: 'startErrors', explains },
    { fact: 'repeatedErrors', explains, always: true }
  ] as const

/** Lists the files that were changed after the running service had read them. */
export const listNotLoaded = ({ output }: SectionOutput, isActive: boolean): string[] => {
  const started = Number(/^ExecMainStartTimestamp=@(\d+)/m.exec(output)?.[1])
  return [...output.matchAll(/^(\d+) (\/.+)$/gm)].flatMap(([, changed, file = '']) =>
    isActive && Number(changed) > started ? file : []
  )
}

/** Reads the output of `loginSection`. The login uses no TLS, so the account of a TLS `connection` may refuse it. */
export const readLoginError = ({ output, exitCode }: SectionOutput, connection = ''): string | undefined => {
  const error = exitCode === 0 ? output.trim().slice(0, 200) : ''
  return /[?&]ssl/.test(connection) && error.startsWith('Access denied') ? undefined : error || undefined
}

/** Reads the common sections. The result is undefined if dpkg or systemctl failed. */
export const readService = (
  { databaseSection }: Service,
  sections: Readonly<Record<keyof ReturnType<typeof serviceSections>, SectionOutput>>,
  topology: Topology
) => {
  const isInstalled = readPackage(sections.package)?.installed
  if (isInstalled === false) return 'absent'
  const unit = readUnit(sections.unit)
  if (isInstalled === undefined || !unit || sections.configuration.exitCode !== 0) return undefined
  const configuration = readOsloConfiguration(sections.configuration.output)
  const option = (section: string, name: string): string | undefined =>
    configuration.ok ? configuration.sections.get(section)?.get(name) : undefined
  return {
    option,
    changedSecondsAgo: Math.max(0, unit.now - unit.changedAt),
    facts: {
      ...getUnitFacts(unit),
      brokenLine: configuration.ok ? undefined : `${configuration.file}: ${escapeUnseen(configuration.text)}`,
      database: classifyUrl(option(databaseSection, 'connection'), topology, databasePort),
      unreadOptions: listUnreadOptions(
        sections.names,
        parseOsloList(option('DEFAULT', 'enabled_backends')?.toLowerCase() ?? '')
      ),
      ...readLogs(sections)
    }
  }
}

/** Asks the controller's own MariaDB. The first column of each row names what the other columns are. */
export const querySection = (...queries: readonly string[]): ProbeSection => ({
  explains: true,
  // With --force, a missing table costs only its own rows.
  command: `echo "${queries.join('; ')}" | timeout 2 mariadb -NB --force 2>&1 | grep -v '^-\\|^select\\|^$' | head -c 32768`
})

export const selectRows = ({ output }: SectionOutput, name: string): string[] =>
  splitLines(output).flatMap((line) => (line.startsWith(`${name}\t`) ? line.slice(name.length + 1) : []))
