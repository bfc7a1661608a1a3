// This module reads the setup of a controller, for submissions and for the comparison of controllers.

import { getProbe, type ProbeId } from '../registry.ts'
import { getSentText, quote, script } from '../shell.ts'

export const maxSetupBytes = 4_000_000

/** Lists the shell patterns of the configuration files of some probes. */
export const listPatterns = (probes: readonly ProbeId[]): readonly string[] => [
  ...new Set(probes.flatMap((id) => getProbe(id).files ?? []))
]

/** Builds shell text that prints the files that match the patterns, and with `all` the rest of the setup. */
export const buildSetupScript = (patterns: readonly string[], what: 'files' | 'all'): string => {
  const options = what === 'all' ? ['--', '--all'] : []
  const read = script('setup/read-setup.pl', ...options, ...patterns.map(quote))
  return `timeout 5 ${getSentText(read)} 2>/dev/null </dev/null\n`
}

/** Builds shell text that prints some files as their packages bring them. */
export const buildOriginalsScript = (paths: readonly string[]): string =>
  `${getSentText(script('setup/read-originals.sh', ...paths.map(quote)))} 2>/dev/null </dev/null\n`

/** Each entry has the word and the texts of one line of the script's output. Secrets are not replaced yet. */
export type RawSetup = readonly (readonly string[])[]

const decode = (digits: string): string => Buffer.from(digits, 'hex').toString('utf8')

/** `read-setup.pl` prints at most this many bytes of a file. */
const maxReadBytes = 32_768

/** This line ends a file whose real end is not known. Masks leave this line as it is. */
const cutMark = '\n(…)'

export const isCutOff = ({ text }: ConfigurationFile): boolean => text.endsWith(cutMark)

/** Half a line would look like a wrong setting. */
const cutAt = (text: string, length: number): string =>
  text.slice(0, Math.max(0, text.lastIndexOf('\n', length))) + cutMark

export const decodeSetup = (output: string): RawSetup =>
  output.split('\n').map((line) => {
    const [word = '', ...texts] = line.split(' ')
    const read = (digits: string): string =>
      word === 'file' && digits.length >= 2 * maxReadBytes ? cutAt(decode(digits), maxReadBytes) : decode(digits)
    return [word, ...texts.map(read)]
  })

export interface ConfigurationFile {
  readonly path: string
  readonly text: string
}

/** These limits come from the format of a submission. */
const maxFiles = 60
const maxLength = 16_384

export const pickFiles = (setup: RawSetup): readonly ConfigurationFile[] =>
  setup
    .flatMap(([word, path, , text]) => (word === 'file' && path && text !== undefined ? [{ path, text }] : []))
    .slice(0, maxFiles)

export const shortenFile = (text: string): string => (text.length > maxLength ? cutAt(text, maxLength) : text)
