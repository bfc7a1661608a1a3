import { type SectionOutput, splitLines } from '../../probe.ts'

export interface ConfiguredSource {
  readonly kind: 'server' | 'pool' | 'peer'
  /** The host is a name or an address, as written. */
  readonly host: string
  readonly port: number
}

export interface ChronyConfiguration {
  readonly sources: readonly ConfiguredSource[]
  /** The list has the subnets of `allow`, and `all` for an `allow` without a subnet. */
  readonly allows: readonly string[]
  /** Each directive is split into words. */
  readonly directives: readonly (readonly string[])[]
  /** The value is undefined if the directive `local` is not set. */
  readonly local: { readonly stratum: number; readonly orphan: boolean } | undefined
}

/** chronyd rejects its files with this error. */
export interface BrokenConfiguration {
  readonly error: string
}

const ntpPort = 123

const localStratum = 10

/**
 * Reads `chronyd -p`, which prints every directive of chrony.conf and the files it includes, one a line. The files in
 * the directories of `sourcedir` follow, because `chronyd -p` leaves them out. Without the line with chronyd's exit
 * code the output was cut off.
 */
export const readChronyConfiguration = ({
  output,
  exitCode
}: SectionOutput): ChronyConfiguration | BrokenConfiguration | undefined => {
  const lines = splitLines(output)
  const code = lines.find((line) => /^exit \d{1,3}$/.test(line))
  const error = /Fatal error : (?<text>.*)/.exec(output)?.groups?.['text']
  if (error !== undefined) return { error }
  if (exitCode !== 0 || code !== 'exit 0') return undefined
  const directives = lines.map(splitWords)
  const local = directives.findLast(([name]) => name === 'local')
  return {
    directives,
    sources: directives.flatMap(sourceOf),
    allows: directives.flatMap(([name, ...words]) =>
      name === 'allow' ? [words.filter((word) => word !== 'all')[0] ?? 'all'] : []
    ),
    local: local && { stratum: numberAfter('stratum', local) ?? localStratum, orphan: local.includes('orphan') }
  }
}

/** The words are in lower case, because neither directives nor host names are case-sensitive. */
export const splitWords = (line: string): readonly string[] =>
  /^\s*[!;#%]/.test(line) ? [] : line.trim().toLowerCase().split(/\s+/)

const sourceOf = (words: readonly string[]): readonly ConfiguredSource[] => {
  const [kind, host] = words
  if ((kind !== 'server' && kind !== 'pool' && kind !== 'peer') || host === undefined) return []
  return [{ kind, host, port: numberAfter('port', words) ?? ntpPort }]
}

const numberAfter = (option: string, words: readonly string[]): number | undefined => {
  const at = words.indexOf(option)
  const number = Number(at < 0 ? undefined : words[at + 1])
  return Number.isInteger(number) ? number : undefined
}

/** Finds the last value of `DAEMON_OPTS` in an environment file of systemd, without quotes. */
export const findDaemonOptions = (file: string): string | undefined =>
  [...file.matchAll(/^[ \t]*DAEMON_OPTS=[ \t]*(?:"(?<double>[^"\n]*)"|'(?<single>[^'\n]*)'|(?<bare>[^\n]*))/gm)]
    .map(({ groups }) => groups?.['double'] ?? groups?.['single'] ?? groups?.['bare'] ?? '')
    .at(-1)
    ?.trim()

/** Tells whether a command line has the option `-x`, alone or combined as in `-4x`. */
export const leavesClockAlone = (words: readonly string[]): boolean =>
  words.some((word) => /^-[46dmnqQRt]*x/.test(word))
