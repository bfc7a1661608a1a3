import type { ProbeSection, SectionOutput } from '../probe.ts'

/** Prints the state and the version of a package. dpkg-query exits with 1 if it knows no such package. */
export const packageSection = (name: string): ProbeSection => ({
  command: `dpkg-query -W -f '\${db:Status-Status} \${Version}\\n' ${name}`
})

/** The line has one of the states that dpkg(1) lists, and the version. */
const statusLine =
  /^(?<state>(?:not-|half-)?installed|config-files|unpacked|half-configured|triggers-(?:awaited|pending)) (?<version>\S{1,100})?\s*$/

/** The result is undefined if dpkg failed. */
export const readPackage = ({ output, exitCode }: SectionOutput) => {
  if (exitCode === 1) return { installed: false, version: undefined }
  const { state, version } = statusLine.exec(output)?.groups ?? {}
  if (exitCode !== 0 || state === undefined) return undefined
  const installed = state !== 'not-installed' && state !== 'config-files'
  return { installed, version: installed ? version : undefined }
}
