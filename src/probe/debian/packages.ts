import type { Needs } from '../ask/needs.ts'
import type { ProbeSection, SectionOutput } from '../probe.ts'

/**
 * The parts of a section that lists packages by patterns of their names. `print` is the shell word that is printed for each;
 * `$line` has state, name and version. Like dpkg-query, the section exits with 1 if there is no such package.
 */
export const askPackages = (patterns: readonly string[], print = '$line'): { needs: Needs; script: () => string } => ({
  needs: { packages: patterns },
  script: () => `IFS='
'; set -f; code=1
[ "$packages_code" -lt 2 ] || { printf '%s\\n' "$packages"; exit "$packages_code"; }
for line in $packages; do
  case $line in
  ${patterns.map((pattern) => `[a-z]*\\ ${pattern}\\ *`).join('|')}) printf '%s\\n' "${print}"; code=0 ;;
  ${patterns.map((pattern) => `*\\ matching\\ '${pattern}'`).join('|')}) printf '%s\\n' "$line" ;;
  esac
done
exit $code`
})

/** Prints the state and the version of a package. */
export const packageSection = (name: string): ProbeSection => ({
  command: () => `dpkg-query -W ${name}`,
  ...askPackages([name], '${line%% *} ${line##* }')
})

/** One of the states that dpkg(1) lists, and the version. */
const statusLine =
  /^(?<state>(?:not-|half-)?installed|config-files|unpacked|half-configured|triggers-(?:awaited|pending)) (?<version>\S{1,100})?\s*$/

/** Undefined if dpkg failed. */
export const readPackage = ({ output, exitCode }: SectionOutput) => {
  if (exitCode === 1) return { installed: false, version: undefined }
  const { state, version } = statusLine.exec(output)?.groups ?? {}
  if (exitCode !== 0 || state === undefined) return undefined
  const installed = state !== 'not-installed' && state !== 'config-files'
  return { installed, version: installed ? version : undefined }
}
