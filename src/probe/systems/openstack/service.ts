// The parts of a probe that all OpenStack services have in common: package, unit, configuration and log.

import * as z from 'zod'
import { maskLog, maskOsloFiles } from '../../../secrets/formats.ts'
import { withUnseen } from '../../../text/unseen.ts'
import type { Topology } from '../../../topology.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { factsOfUnit, readUnit, unitFacts, unitSection } from '../../debian/systemd.ts'
import { linesLike, type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { script, words } from '../../shell.ts'
import { readOsloConfiguration } from '../oslo/configuration.ts'

export interface Service {
  /** Names its folders in `/etc` and `/var/log`, its user and its database. */
  readonly project: string
  /** The name of both its package and its unit. */
  readonly unit: string
  /** The section of its option `connection`. */
  readonly databaseSection: string
}

/** Options whose values are evidence. Those of all others are masked: any of them may be a secret. */
const shownOptions =
  'connection|transport_url|driver|enabled|enabled_backends|backend|backend_host|host|memcached?_servers|auth_url|rabbit_quorum_queue'

const listFiles = ({ project }: Service): string =>
  `/etc/${project}/${project}.conf /etc/${project}/${project}.conf.d/*.conf`

const maskFiles = maskOsloFiles(shownOptions)

const configurationSection = (service: Service): ProbeSection => ({
  command: `head -v -c 300000 ${listFiles(service)} 2>/dev/null`,
  after: 'true',
  // Nearly all lines of the package's file are comments.
  mask: (output) => maskFiles(output).replace(/^(?:#?\n)+/gm, '\n'),
  excerpt: linesLike(new RegExp(`^(?:==> |(?:${shownOptions})\\s*[=:])`))
})

/** Prints when the main process started, and when the files that it reads were changed. */
const agesSection = (service: Service): ProbeSection => ({
  explains: true,
  command: `systemctl show ${service.unit} --timestamp=unix -p ExecMainStartTimestamp; stat -c '%Y %n' /etc/default/${service.unit} ${listFiles(service)} 2>/dev/null`,
  after: 'true'
})

const loginSection = (service: Service): ProbeSection => ({
  explains: true,
  command: words(
    'timeout 3',
    script('systems/openstack/log-in.py', service.databaseSection, listFiles(service)),
    '2>/dev/null'
  ),
  after: 'true'
})

const logSection = ({ project, unit }: Service): ProbeSection => ({
  explains: true,
  command: script('systems/openstack/errors.sh', `/var/log/${project}/${unit}.log`, unit),
  mask: maskLog
})

/** The last errors since the start, each once. */
export const readErrors = ({ output }: SectionOutput): string[] => {
  const messages = output.split(/^journal$/m).flatMap((part) => {
    const lines = splitLines(part)
    return lines
      .slice(lines.findLastIndex((line) => /Starting (?:uWSGI|\d+ workers)|: Started /.test(line)) + 1)
      .filter((line) => !line.includes('systemd[1]'))
      .map((line) =>
        line
          .replace(/^\w{3} [ \d]\d \S+ \S+: /, '')
          .replace(/^\S+ \S+ \d+ [A-Z]+ \S+(?: \[-\])?/, '')
          .trim()
      )
  })
  return [...new Set(messages)].filter((line) => /[:)] |does not/.test(line)).slice(-2)
}

export const serviceSections = (service: Service) => ({
  package: packageSection(service.unit),
  unit: unitSection(service.unit),
  configuration: configurationSection(service),
  ages: agesSection(service),
  login: loginSection(service),
  log: logSection(service)
})

/** The package's main file is left out: its first pages are comments. */
export const serviceFiles = ({ project, unit }: Service): readonly string[] => [
  `/etc/default/${unit}`,
  `/etc/${project}/${project}.conf.d/*.conf`
]

export const places = ['vip', 'one-host', 'local-file', 'unset'] as const

export const serviceFacts = {
  package: { version: z.string().optional() },
  unit: unitFacts,
  configuration: {
    /** The first line that the service cannot parse, with its file. */
    brokenLine: z.string().optional(),
    /** The option `connection`, without its password. */
    connection: z.string().optional(),
    database: z.enum(places)
  },
  ages: {
    /** Files that were changed after the running service had read them. */
    notLoaded: z.array(z.string())
  },
  login: { databaseError: z.string().optional() },
  log: { errors: z.array(z.string()) }
} as const

/** Where a URL leads. `api` is the name of the VIP in `/etc/hosts`. */
export const classifyUrl = (url: string | undefined, { vip }: Topology): (typeof places)[number] => {
  if (!url) return 'unset'
  if (url.startsWith('sqlite')) return 'local-file'
  const host = /\/\/(?:[^/]*@)?([^:/?]*)/.exec(url)?.[1]
  return host === vip || host === 'api' ? 'vip' : 'one-host'
}

const changedSinceStart = ({ output }: SectionOutput): string[] => {
  const started = Number(/^ExecMainStartTimestamp=@(\d+)/m.exec(output)?.[1])
  return [...output.matchAll(/^(\d+) (\/.+)$/gm)].flatMap(([, changed, file = '']) =>
    Number(changed) > started ? file : []
  )
}

/** Reads the common sections. Undefined if dpkg or systemctl failed. */
export const readService = (
  { databaseSection }: Service,
  sections: Readonly<Record<keyof ReturnType<typeof serviceSections>, SectionOutput>>,
  topology: Topology
) => {
  const installed = readPackage(sections.package)
  if (installed?.installed === false) return 'absent'
  const unit = readUnit(sections.unit)
  if (!installed || !unit || sections.configuration.exitCode !== 0) return undefined
  const configuration = readOsloConfiguration(sections.configuration.output)
  const option = (section: string, name: string): string | undefined =>
    configuration.ok ? configuration.sections.get(section)?.get(name) : undefined
  const connection = option(databaseSection, 'connection')
  return {
    option,
    changedSecondsAgo: Math.max(0, unit.now - unit.changedAt),
    facts: {
      version: installed.version,
      ...factsOfUnit(unit),
      brokenLine: configuration.ok ? undefined : `${configuration.file}: ${withUnseen(configuration.text)}`,
      connection,
      database: classifyUrl(connection, topology),
      notLoaded: unit.activeState === 'active' ? changedSinceStart(sections.ages) : [],
      databaseError: (sections.login.exitCode === 0 && sections.login.output.trim().slice(0, 200)) || undefined,
      errors: readErrors(sections.log)
    }
  }
}

/** Asks the controller's own MariaDB. The first column of each row names what the others are. */
export const querySection = (...queries: readonly string[]): ProbeSection => ({
  explains: true,
  // With --force, a missing table costs only its own rows.
  command: `echo "${queries.join('; ')}" | timeout 2 mariadb -NB --force 2>&1 | grep -v '^-\\|^select\\|^$' | head -c 32768`
})

/** The rows of `querySection` with one name. */
export const selectRows = ({ output }: SectionOutput, name: string): string[] =>
  splitLines(output).flatMap((line) => (line.startsWith(`${name}\t`) ? line.slice(name.length + 1) : []))
