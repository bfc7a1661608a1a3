import type { Unit } from '../../debian/systemd.ts'
import { type SectionOutput, splitLines } from '../../probe.ts'
import type { transferWords } from './facts.ts'

/** The result is undefined if systemd did not answer. */
export const readSocketEnabled = ({ output, exitCode }: SectionOutput): boolean | undefined =>
  exitCode === 0 ? splitLines(output).includes('UnitFileState=enabled') : undefined

/**
 * Reads the direction of a state transfer from the role of its script. Since MariaDB 11 the script's process is called
 * `bash`, and the server tells systemd the role.
 */
export const readTransferRole = (
  { output }: SectionOutput,
  { activeState, properties }: Unit
): (typeof transferWords)[number] => {
  const told = /state transfer \(role (joiner|donor)\) ongoing/.exec(properties.get('StatusText') ?? '')?.[1]
  const isRunning = activeState === 'active' || activeState === 'activating'
  const role = /^transfer (joiner|donor)$/m.exec(output)?.[1] ?? (isRunning ? told : undefined)
  return role === undefined ? 'none' : role === 'joiner' ? 'receiving' : 'sending'
}

export const isServer = (program: string | undefined): boolean => program === 'mariadbd' || program === 'mysqld'

const serverPackage =
  /^(?:mariadb-server(?:-\d[\d.]*)?|mysql-wsrep-server(?:-\d[\d.]*)?|percona-xtradb-cluster(?:-server)?(?:-\d[\d.]*)?)$/

/** dpkg-query exits with 1 if a pattern matches no package. Any other failure gives undefined. */
export const readPackages = ({ output, exitCode }: SectionOutput) => {
  if (exitCode !== 0 && exitCode !== 1) return undefined
  const found = splitLines(output).flatMap((line) => {
    const { state, name, version } =
      /^(?<state>[a-z-]+) (?<name>[a-z0-9.+-]{2,100}) (?<version>\S{1,100})$/.exec(line)?.groups ?? {}
    const isThere = state !== 'not-installed' && state !== 'config-files'
    return name !== undefined && isThere && serverPackage.test(name) ? [version] : []
  })
  if (exitCode === 0 && output.trim() === '') return undefined
  return { installed: found.length > 0, version: found[0] }
}

/** Extracts `10.11` from a package's version such as `1:10.11.19-0+deb12u1`. */
export const parseVersion = (version: string | undefined): string | undefined =>
  /^(?:\d+:)?(\d+\.\d+)\./.exec(version ?? '')?.[1]
