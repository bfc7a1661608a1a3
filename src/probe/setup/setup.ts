// Reads the setup of a controller, for submissions and for the comparison of controllers.

import { type ProbeId, probeOf } from '../registry.ts'
import { quote, script, sentText } from '../shell.ts'

/** Maximum length of the script's output, in bytes. */
export const maxSetupBytes = 4_000_000

/** The shell patterns of the configuration files of some probes. */
export const listPatterns = (probes: readonly ProbeId[]): readonly string[] => [
  ...new Set(probes.flatMap((id) => probeOf(id).files ?? []))
]

/** Shell text that prints the files that match some shell patterns, or those and the rest of the machine's setup. */
export const buildSetupScript = (patterns: readonly string[], what: 'files' | 'all'): string => {
  const options = what === 'all' ? ['--', '--all'] : []
  const read = script('setup/read-setup.pl', ...options, ...patterns.map(quote))
  return `timeout 5 ${sentText(read)} 2>/dev/null </dev/null\n`
}

/** Shell text that prints some files as their packages bring them. */
export const buildOriginalsScript = (paths: readonly string[]): string =>
  `${sentText(script('setup/read-originals.sh', ...paths.map(quote)))} 2>/dev/null </dev/null\n`

/** For each line of the script's output its word and its texts. Secrets are not replaced yet. */
export type RawSetup = readonly (readonly string[])[]

const decode = (digits: string): string => Buffer.from(digits, 'hex').toString('utf8')

/** The most bytes of a file that `read-setup.pl` prints. */
const maxReadBytes = 32_768

/** The last line of a file whose end is not known. Masks leave this line as it is. */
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

/** A configuration file of a controller. Only the beginning of a long one is kept. */
export interface ConfigurationFile {
  readonly path: string
  readonly text: string
}

/** The limits of a submission. */
const maxFiles = 60
const maxLength = 16_384

export const pickFiles = (setup: RawSetup): readonly ConfigurationFile[] =>
  setup
    .flatMap(([word, path, , text]) => (word === 'file' && path && text !== undefined ? [{ path, text }] : []))
    .slice(0, maxFiles)

export const shortenFile = (text: string): string => (text.length > maxLength ? cutAt(text, maxLength) : text)
