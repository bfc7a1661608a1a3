import { linesOf, type SectionOutput } from '../../probe.ts'
import { wordsOf } from './configuration.ts'

/** Why chronyd leaves out a file of `sources.d` or `conf.d`, or its last line. */
const faults = ['name', 'locked', 'unfinished'] as const

/** A file in `sources.d` or `conf.d` of which chronyd does not take everything. */
export interface Fragment {
  readonly path: string
  readonly fault: (typeof faults)[number]
  /** The directives that it leaves out, in words. */
  readonly lost: readonly (readonly string[])[]
}

/**
 * Prints such files, each after a line with its fault. chronyd takes names that end in `.sources` or `.conf` only. It reads
 * the sources as its own user, and drops a last line that has no end. None of this is in its log. The other sources go
 * through the parser of `chronyd -p`, because the daemon skips those that it does not understand.
 */
export const fragmentsScript = `for file in /etc/chrony/sources.d/* /etc/chrony/conf.d/*; do
  [ -f "$file" ] && [ "\${file##*/}" != README ] || continue
  fault=
  case $file in
    */sources.d/*.sources)
      chronyd -p -f "$file" 2>&1 >/dev/null | head -c 500
      if ! setpriv --reuid=_chrony --regid=_chrony --clear-groups test -r "$file"; then fault=locked
      elif [ -n "$(tail -c 1 "$file")" ]; then fault=unfinished
      fi ;;
    */conf.d/*.conf) ;;
    *) fault=name ;;
  esac
  [ -z "$fault" ] || { echo "$fault $file"; head -c 4096 "$file"; echo; echo; }
done; true`

const heading = new RegExp(`^(?<fault>${faults.join('|')}) (?<path>/etc/chrony/\\S+)$`)

/** Reads the output of that script. */
export const readFragments = ({ output }: SectionOutput) => {
  const fragments: { path: string; fault: Fragment['fault']; lines: string[] }[] = []
  const errors: string[] = []
  for (const line of linesOf(output)) {
    const { fault, path } = heading.exec(line)?.groups ?? {}
    const known = faults.find((one) => one === fault)
    const error = /Fatal error : (?<text>.*)/.exec(line)?.groups?.['text']
    if (known !== undefined && path !== undefined) fragments.push({ path, fault: known, lines: [] })
    else if (error !== undefined) errors.push(error)
    else fragments.at(-1)?.lines.push(line)
  }
  return {
    errors,
    fragments: fragments.map(({ path, fault, lines }): Fragment => {
      const directives = lines.map(wordsOf).filter(([name = '']) => name !== '')
      return { path, fault, lost: fault === 'unfinished' ? directives.slice(-1) : directives }
    })
  }
}
