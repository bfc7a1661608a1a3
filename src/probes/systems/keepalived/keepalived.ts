import * as z from 'zod'
import { maskKeepalived } from '../../../base/secrets/formats.ts'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { readUnit, unitSection } from '../../debian/systemd.ts'
import {
  defineProbe,
  keepLines,
  notUnderstood,
  type ProbeSection,
  type SectionOutput,
  splitLines
} from '../../probe.ts'
import { readVrrpInstances, type VrrpInstance } from './configuration.ts'
import { en } from './keepalived.en.ts'
import { zhCN } from './keepalived.zh-CN.ts'
import { keepalivedLive } from './live.ts'

const file = '/etc/keepalived/keepalived.conf'

/** A longer configuration is not read. */
const maxFileBytes = 100_000

/** This section prints the configuration, with fingerprints instead of passwords. */
export const keepalivedFileSection: ProbeSection = {
  before: `[ -f ${file} ]`,
  command: `head -c ${maxFileBytes + 1} ${file}`,
  limit: { file, bytes: maxFileBytes + 1 },
  mask: maskKeepalived,
  excerpt: keepLines(/^(?!auth [0-9a-f]{12}$)\s*[^#!\s]/)
}

/**
 * This command prints the journal of keepalived, the only place that has its state. Lines that keepalived repeats every
 * few seconds are left out, because they would push out the last change of the state.
 */
export const keepalivedJournal = `timeout 2 journalctl -u keepalived -b -n 2000 -o cat --no-pager | grep -v -E "an.?t send advert|skipping run$" | tail -n 200 | cut -c 1-300`

/** Returns the lines since the last start of keepalived. */
const sinceStart = (output: string): readonly string[] => {
  const lines = splitLines(output)
  return lines.slice(
    Math.max(
      0,
      lines.findLastIndex((line) => /^Starting VRRP child process/.test(line))
    )
  )
}

/** Lists the scripts that keepalived refuses to run, because others than root can write them or their folders. */
export const listDisabledScripts = (journal: string): readonly string[] => [
  ...new Set(sinceStart(journal).flatMap((line) => /^Disabling track script (\S{1,100}) due to/.exec(line)?.[1] ?? []))
]

/** Reads the output of `keepalivedFileSection`. The result is undefined if the file is missing or too long. */
export const readKeepalivedFile = ({ output, exitCode }: SectionOutput) => {
  if (exitCode !== 0 || output.length > maxFileBytes) return undefined
  return {
    instances: readVrrpInstances(output.replace(/^auth [0-9a-f]{12}$/gm, ''))
  }
}

/** Finds the instance with this address, or else the first instance. */
export const findVrrpInstance = (instances: readonly VrrpInstance[], address: string): VrrpInstance | undefined =>
  instances.find(({ addresses }) => addresses.includes(address)) ?? instances[0]

/** The state of a VRRP instance is `none` if the journal names no state. */
const stateWords = ['MASTER', 'BACKUP', 'FAULT', 'none'] as const

export const keepalived = defineProbe({
  id: 'keepalived',
  words: { en, 'zh-CN': zhCN },
  live: keepalivedLive,
  files: ['/etc/keepalived/keepalived.conf'],
  sections: {
    package: packageSection('keepalived'),
    unit: unitSection('keepalived'),
    file: keepalivedFileSection,
    journal: {
      before: `[ -e ${file} ] || exit 0`,
      command: keepalivedJournal,
      excerpt: keepLines(/STATE|passwd|now returning|succeeded|failed|timed_out|isabl|Startup complete/)
    }
  },
  facts: {
    unit: {
      active: z.boolean(),
      /** The state is in systemd's words, such as active, activating, inactive or failed. */
      activeState: z.string(),
      enabled: z.boolean()
    },
    file: {
      /** A VRRP instance has the VIP. The next facts are about that instance, or else about the first instance. */
      hasVip: z.boolean(),
      /** `virtual_router_id` is between 1 and 255, and has to be the same on all controllers. */
      routerId: z.number().optional(),
      /** `unicast_peer` has at least one address, whether it belongs to a controller or not. */
      unicast: z.boolean(),
      /** If one of these tracked scripts, processes and files fails, the instance gives up the VIP. */
      tracked: z.array(z.string())
    },
    journal: {
      /** This state is the last that the instance has entered since keepalived started. */
      state: z.enum(stateWords)
    }
  },
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, { topology }) => {
    const isInstalled = readPackage(sections.package)?.installed
    if (isInstalled === false) return { kind: 'absent' }
    const seen = readUnit(sections.unit)
    const journal = readJournal(sections.journal)
    if (isInstalled === undefined || !seen || !journal) return notUnderstood
    const written = readKeepalivedFile(sections.file)
    const instance = findVrrpInstance(written?.instances ?? [], topology.vip)
    const active = seen.activeState === 'active'
    return {
      kind: 'known',
      changedSecondsAgo: Math.max(0, seen.now - seen.changedAt),
      facts: {
        active,
        activeState: seen.activeState,
        enabled: seen.enabledState === 'enabled',
        hasVip: instance?.addresses.includes(topology.vip) ?? false,
        routerId: instance?.routerId,
        unicast: (instance?.peers ?? []).length > 0,
        tracked: [...(instance?.tracked ?? [])],
        state: active ? journal.stateOf(instance?.name ?? '') : 'none'
      }
    }
  }
})

const readJournal = ({ output, exitCode }: SectionOutput) => {
  if (exitCode !== 0) return undefined
  const lines = sinceStart(output)
  const changes = lines.flatMap((line) => {
    const { name, state } = /^\((?<name>[^)]{1,64})\) Entering (?<state>[A-Z]+) STATE/.exec(line)?.groups ?? {}
    return name === undefined ? [] : [{ name, state }]
  })
  return {
    stateOf: (instance: string) => {
      const last = changes.findLast(({ name }) => name === instance)?.state
      return stateWords.find((word) => word === last) ?? 'none'
    }
  }
}
