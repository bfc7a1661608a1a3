import type { Host } from '../host.ts'
import { buildPrograms } from '../image/build.ts'
import { keyring } from '../image/sources.ts'
import { chooseDaemonPackage, type Daemon, type DaemonKind, isSnap } from './daemon.ts'

interface Requirement {
  /** One of these programs is enough. */
  readonly programs: readonly string[]
  readonly package: string
}

/** The daemon calls these programs for pools and networks. A snap has its own programs. */
const daemonRequirements: readonly Requirement[] = [
  { programs: ['dnsmasq'], package: 'dnsmasq-base' },
  { programs: ['nft', 'iptables'], package: 'nftables' },
  { programs: ['mkfs.btrfs'], package: 'btrfs-progs' },
  { programs: ['lxcfs'], package: 'lxcfs' }
]

const missingOf = async (host: Host, requirements: readonly Requirement[]): Promise<string[]> => {
  const found = await Promise.all(
    requirements.map(async ({ programs }) => (await Promise.all(programs.map(host.findProgram))).some(Boolean))
  )
  return requirements.filter((_, index) => !found[index]).map((requirement) => requirement.package)
}

/** Lists the missing packages that the engine needs. */
export const listMissingForEngine = async (host: Host, kind: DaemonKind, daemon: Daemon): Promise<string[]> => {
  if (await isSnap(host, kind, daemon)) return []
  const own = daemon.state === 'not-installed' ? [await chooseDaemonPackage(host, kind)] : []
  return [...own, ...(await missingOf(host, daemonRequirements))]
}

/** Lists the missing packages that the build of an image needs. */
export const listMissingForBuild = async (host: Host): Promise<string[]> => {
  const programs = Object.entries(buildPrograms)
    .filter(([program]) => host.user === 'other' || program !== 'newuidmap')
    .map(([program, name]) => ({ programs: [program], package: name }))
  // Other distributions do not install the keys of Debian by default.
  return [...(await missingOf(host, programs)), ...((await host.exists(keyring)) ? [] : ['debian-archive-keyring'])]
}
