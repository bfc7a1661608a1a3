import { type SectionOutput, splitLines } from '../../probe.ts'
import { maxFileBytes } from './configuration.ts'
import type { configurationWords, starterWords } from './facts.ts'
import { loaded, valid } from './sections.ts'

export const classifyStarter = (enabled: boolean, clusterControlled: boolean): (typeof starterWords)[number] => {
  if (clusterControlled) return enabled ? 'both' : 'pacemaker'
  return enabled ? 'systemd' : 'nobody'
}

/** Reads the file and the time of its last change. The result is undefined if the file is incomplete. */
export const readFile = ({ output, exitCode }: SectionOutput) => {
  const { changed, text } = /^changed (?<changed>\d{1,12})\n(?<text>[\s\S]*)$/.exec(output)?.groups ?? {}
  if (exitCode !== 0 || changed === undefined || text === undefined || text.length > maxFileBytes) return undefined
  return { changedAt: Number(changed), text }
}

/** Removes the process id from an error of HAProxy. */
const spellAlert = (line: string): string =>
  line
    .replace(/^\[(?:ALERT|WARNING)\]\s+\(\d+\)\s*:\s*(?:config : )?/, '')
    .replace(/\.$/, '')
    .slice(0, 200)

const maxRemarks = 5

export const readRemarks = ({ output }: SectionOutput): string[] =>
  splitLines(output)
    .filter((line) => /^\[(?:ALERT|WARNING)\]/.test(line) && !/Fatal errors found|Error\(s\) found in/.test(line))
    .slice(0, maxRemarks)
    .map(spellAlert)

export const readFirstAlert = ({ output }: SectionOutput): string | undefined => {
  const lines = splitLines(output)
  const alert = lines
    .slice(lines.findLastIndex((line) => /^(?:Starting|Reloading) /.test(line)) + 1)
    .find((line) => line.startsWith('[ALERT]'))
  return alert === undefined ? undefined : spellAlert(alert)
}

export const readValidity = ({
  output,
  exitCode
}: SectionOutput): {
  readonly configuration: (typeof configurationWords)[number]
  readonly complaint: string | undefined
} => {
  const alert = splitLines(output).find((line) => line.startsWith('[ALERT]'))
  const complaint = alert === undefined ? undefined : spellAlert(alert)
  const configuration =
    exitCode === 0 && complaint === undefined && [valid, loaded].some((verdict) => splitLines(output).includes(verdict))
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

export const readKernel = ({ output, exitCode }: SectionOutput) => {
  const [first = '', ...lines] = splitLines(output)
  const now = /^(?:net\.ipv4\.ip_nonlocal_bind =|now) ([01])$/.exec(first)?.[1]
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
