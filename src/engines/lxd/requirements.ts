// The setup cannot give a machine these requirements, and tests them before it installs anything.

import type { Release } from '../../base/release.ts'
import type { Host } from '../host.ts'
import { keyring } from '../image/sources.ts'

/** These bits are CAP_NET_ADMIN and CAP_SYS_ADMIN, as capabilities(7) numbers them. */
const neededCapabilities = (1n << 12n) | (1n << 21n)

/**
 * Tests whether even root cannot create namespaces and networks here, as in an ordinary container of Docker.
 * Root tries to create them. Another user can only read which capabilities root would get.
 */
export const lacksRootRights = async ({ user, readText, runProgram }: Host): Promise<boolean> => {
  const bounding = /^CapBnd:\s*([0-9a-f]+)$/m.exec((await readText('/proc/self/status')) ?? '')?.[1]
  if (bounding !== undefined && (BigInt(`0x${bounding}`) & neededCapabilities) !== neededCapabilities) return true
  if (user !== 'root') return false
  const tried = await runProgram('unshare', ['--mount', '--pid', '--fork', 'true'])
  return tried.kind === 'ended' && tried.exitCode !== 0
}

/** A release is signed with its own key and with the key of the previous release, which appeared in this year. */
const yearOfKey = { 12: 2021, 13: 2023 } as const satisfies Record<Release, number>

/** Tests whether the keys of Debian that this machine has, or would install, are too old to verify a release. */
export const hasOldKeyring = async ({ readText, runProgram }: Host, release: Release): Promise<boolean> => {
  const keys = await readText(keyring)
  if (keys !== undefined) {
    // The names of the keys are plain text, such as "Debian Archive Automatic Signing Key (12/bookworm)".
    const known = [...keys.matchAll(/Automatic Signing Key \((\d+)\/[a-z]+\)/g)].map(([, number]) => Number(number))
    return known.length > 0 && Math.max(...known) < release - 1
  }
  const offered = await runProgram('apt-cache', ['show', '--no-all-versions', 'debian-archive-keyring'])
  const year = offered.kind === 'ended' ? /^Version: (\d{4})\./m.exec(offered.stdout)?.[1] : undefined
  return year !== undefined && Number(year) < yearOfKey[release]
}
