import { nearest } from '../../../text/nearest.ts'
import { linesOf, type ProbeSection, type SectionOutput } from '../../probe.ts'
import { asServer, options } from './configuration.ts'

/**
 * The server's own report on its files: with `--help --verbose` it reads all of them, names what it does not
 * accept, and starts nothing. After that come the places where these options stand. The value of an unknown option does
 * not leave the controller: it may be a password whose option is misspelt.
 */
export const validationSection: ProbeSection = {
  explains: true,
  command: () => "mariadbd --help --verbose 2>&1 >/dev/null | grep -iE 'error|ignored|adjusted'",
  script: () => `server=mariadbd; command -v mariadbd >/dev/null || server=mysqld
export server HOME=/root
text=$(${asServer('timeout 4 "$server" --help --verbose 2>&1 >/dev/null')} |
  grep -E '\\[ERROR\\]|^[Ee]rror: |config file .* is ignored|adjusted to' | head -n 20)
set -- -
for file in /etc/my.cnf /etc/my.cnf.d/*.cnf /etc/mysql/*.cnf /etc/mysql/*/*.cnf; do
  [ ! -f "$file" ] || [ -L "$file" ] || set -- "$@" "$file"
done
printf '%s\\n' "$text" | awk -v quote="'" '
function plain(name) {
  sub(/^[ \\t-]+/, "", name); sub(/[ \\t\\r]*(=.*)?$/, "", name); gsub(/-/, "_", name)
  return tolower(name)
}
FILENAME == "-" {
  count = split($0, parts, quote)
  for (i = 2; i <= count; i += 2) wanted[plain(parts[i])]
  if (/unknown (variable|option)/) { sub(/=.*/, "", parts[2]); $0 = parts[1] quote parts[2] quote }
  print substr($0, 1, 300)
  next
}
plain($0) != "" && plain($0) in wanted { print "at " FILENAME ":" FNR " " plain($0) }' "$@"`,
  excerpt: (output) =>
    linesOf(output)
      .filter((line) => !line.startsWith('at '))
      .join('\n')
}

/** The errors that the server finds in its files. */
export interface Validation {
  /** Its own words, each with the file and line that it is about. */
  readonly complaints: readonly string[]
  /** Options that it does not know, with the ones that were probably meant. */
  readonly unknownOptions: readonly string[]
}

const plain = (name: string): string => name.replace(/^-+/, '').replaceAll('-', '_').toLowerCase()

export const readValidation = ({ output }: SectionOutput): Validation => {
  const lines = linesOf(output).filter((line) => line.trim() !== '')
  const places = lines.flatMap((line) => {
    const { place, name } = /^at (?<place>\S+:\d+) (?<name>\S+)$/.exec(line)?.groups ?? {}
    return place === undefined || name === undefined ? [] : [{ place, name }]
  })
  const said = lines.filter((line) => !line.startsWith('at '))
  const complaints = said.map((line) => {
    const named = [...line.matchAll(/'([^']*)'/g)].map((match) => plain(match[1] ?? ''))
    const at = places.findLast(({ name }) => named.includes(name))?.place
    const text = line.replace(/^\d{4}-\d\d-\d\d +\d{1,2}:\d\d:\d\d \d+ /, '')
    return at === undefined ? text : `${text} (${at})`
  })
  const unknown = said.flatMap((line) => /unknown (?:variable|option) '(?:--)?([^'=]+)'/.exec(line)?.[1] ?? [])
  return {
    complaints: [...new Set(complaints)],
    unknownOptions: [...new Set(unknown)].map((name) => {
      const meant = nearest(plain(name), options)
      return meant === undefined ? name : `${name} (${meant}?)`
    })
  }
}
