import { maskUnknownOptions } from '../../../base/secrets/formats.ts'
import { findNearest } from '../../../base/text/nearest.ts'
import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import { likeTheServer, options } from './configuration.ts'

/**
 * The server reports on its own files: with `--help --verbose` it reads them all, names what it does not accept, and
 * starts nothing.
 */
export const validationSection: ProbeSection = {
  explains: true,
  find: likeTheServer,
  command: `$found mariadbd --help --verbose 2>&1 >/dev/null | grep -m 20 -E '\\[ERROR\\]|^[Ee]rror: |config file .* is ignored|adjusted to'`,
  after: script('systems/galera/locate-options.sh'),
  mask: maskUnknownOptions
}

export interface Validation {
  /** Each error message has the file and the line that it is about. */
  readonly complaints: readonly string[]
  /** The server does not know these options. Each comes with the option that was probably meant. */
  readonly unknownOptions: readonly string[]
}

const plain = (name: string): string => name.replace(/^-+/, '').replaceAll('-', '_').toLowerCase()

export const readValidation = ({ output }: SectionOutput): Validation => {
  const lines = splitLines(output).filter((line) => line.trim() !== '')
  const places = lines.flatMap((line) => {
    const { place, name } = /^at (?<place>\S+:\d+) (?<name>\S+)$/.exec(line)?.groups ?? {}
    return place === undefined || name === undefined ? [] : [{ place, name }]
  })
  const said = lines.filter((line) => !line.startsWith('at '))
  const complaints = said.map((line) => {
    const named = [...line.matchAll(/'([^']*)'/g)].map((match) => plain(match[1] ?? ''))
    const at = places.findLast(({ name }) => named.includes(name))?.place
    const text = line.replace(/^\d{4}-\d\d-\d\d +\d{1,2}:\d\d:\d\d \d+ /, '').slice(0, 300)
    return at === undefined ? text : `${text} (${at})`
  })
  const unknown = said.flatMap((line) => /unknown (?:variable|option) '(?:--)?([^'=]+)'/.exec(line)?.[1] ?? [])
  return {
    complaints: [...new Set(complaints)],
    unknownOptions: [...new Set(unknown)].map((name) => {
      const meant = findNearest(plain(name), options)
      return meant === undefined ? name : `${name} (${meant}?)`
    })
  }
}
