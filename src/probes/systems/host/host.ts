import * as z from 'zod'
import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import { addressesSection, readAddresses } from '../../debian/addresses.ts'
import { defineProbe, notUnderstood, readIfRun, type SectionOutput, splitLines } from '../../probe.ts'
import { readFirewall } from './firewall.ts'
import { en } from './host.en.ts'
import { zhCN } from './host.zh-CN.ts'

/** These words describe the network card with an address of the testbed. With `absent`, no NIC has the address. */
const linkWords = ['up', 'down', 'absent'] as const

/** This probe reads the machine. It parses Debian 12's iproute2 6.1, systemd 252, coreutils 9.1 and nftables 1.0.6. */
export const host = defineProbe({
  id: 'host',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/hosts', '/etc/hostname'],
  sections: {
    identity: { command: 'cat /proc/sys/kernel/hostname /etc/machine-id /etc/os-release' },
    addresses: addressesSection,
    links: { explains: true, command: 'ip -oneline link show' },
    names: {
      explains: true,
      command: `for name in ${nodeNames.join(' ')}; do echo "name $name"; getent ahostsv4 $name; done`,
      after: 'true'
    },
    // Asking systemd would take five times the processor time.
    services: { explains: true, command: "grep -hos '/system.slice/.*[.]service' /proc/[0-9]*/cgroup | sort -u" },
    disk: { explains: true, command: 'df -kP /' },
    // Empty output means no rules, so a failure must not look like that.
    firewall: { explains: true, command: '{ nft list ruleset 2>&1 || echo "nft: failed"; } | head -c 65536' }
  },
  facts: {
    identity: {
      distribution: z.string(),
      name: z.string(),
      /** The host name is the name that Quorate gives to this controller. */
      nameRight: z.boolean(),
      machineId: z.string()
    },
    addresses: {
      /** The list has the IPv4 addresses without loopback. */
      addresses: z.array(z.string())
    },
    links: {
      /** These facts describe the NICs of the two addresses (`ip link`). `up` means enabled, and with a carrier. */
      managementLink: z.enum(linkWords).optional(),
      clusterLink: z.enum(linkWords).optional()
    },
    names: {
      /** The names of these controllers resolve to their management address only. */
      resolves: z.array(z.enum(nodeNames)).optional(),
      /** The names of these controllers resolve to 127.x, as with the line `127.0.1.1` that installers write. */
      resolvesToLoopback: z.array(z.enum(nodeNames)).optional(),
      unresolved: z.array(z.enum(nodeNames)).optional()
    },
    services: {
      runningServices: z.array(z.string()).optional()
    },
    disk: {
      /** The root file system has this many MiB free (`df -kP /`). */
      diskFree: z.number().optional(),
      diskUsedPercent: z.number().optional()
    },
    firewall: {
      /** These rules drop or reject packets. The list has at most ten entries of the form `chain: rule`. */
      firewallDrops: z.array(z.string()).optional(),
      /** These rules refuse certain packets of the testbed. A firewall that refuses by default has no such rule. */
      firewallCuts: z.array(z.string()).optional()
    }
  },
  absenceShownBy: 'identity',
  parse: (sections, { node, topology }) => {
    const identity = readIdentity(sections.identity)
    const addresses = readAddresses(sections.addresses)
    const links = readIfRun(sections.links, readLinks, 'unasked')
    const names = readIfRun(sections.names, readNames, 'unasked')
    const services = readIfRun(sections.services, readServices, {})
    const disk = readIfRun(sections.disk, readDisk, {})
    if (!identity || !addresses || !links || !names || !services || !disk) return notUnderstood
    return {
      kind: 'known',
      facts: {
        ...identity,
        nameRight: identity.name === node,
        addresses: addresses.map(({ address }) => address).filter((address) => !address.startsWith('127.')),
        ...(links === 'unasked' ? {} : linksOf(topology.nodes[node], addresses, links)),
        ...(names === 'unasked' ? {} : resolutionOf(names, topology)),
        ...services,
        ...disk,
        ...readIfRun(sections.firewall, (section) => readFirewall(section, prefixOf(topology)), {})
      }
    }
  }
})

const prefixOf = ({ labHost }: Topology): string => labHost.split('.').slice(0, 2).join('.')

const linksOf = (
  { management, cluster }: Topology['nodes'][NodeName],
  addresses: NonNullable<ReturnType<typeof readAddresses>>,
  carrying: ReadonlySet<string>
) => {
  const linkOf = (address: string): (typeof linkWords)[number] => {
    const nic = addresses.find((own) => own.address === address)?.nic
    return nic === undefined ? 'absent' : carrying.has(nic) ? 'up' : 'down'
  }
  return { managementLink: linkOf(management), clusterLink: linkOf(cluster) }
}

const resolutionOf = (names: ReadonlyMap<NodeName, readonly string[]>, { nodes }: Topology) => {
  const addressesOf = (name: NodeName): readonly string[] => names.get(name) ?? []
  return {
    resolves: nodeNames.filter((name) => addressesOf(name).join() === nodes[name].management),
    resolvesToLoopback: nodeNames.filter((name) => addressesOf(name).some((address) => address.startsWith('127.'))),
    unresolved: nodeNames.filter((name) => addressesOf(name).length === 0)
  }
}

const readIdentity = ({ output, exitCode }: SectionOutput) => {
  const [name, machineId, ...rest] = splitLines(output)
  const release = new Map(
    rest.flatMap((line) => {
      const { key, value } = /^(?<key>[A-Z_]+)="?(?<value>[^"]*)"?$/.exec(line)?.groups ?? {}
      return key === undefined || value === undefined ? [] : [[key, value] as const]
    })
  )
  const distribution = release.get('ID')
  if (exitCode !== 0 || !name || !machineId || !/^[0-9a-f]{32}$/.test(machineId) || !distribution) return undefined
  return { name, machineId, distribution }
}

/** Reads the NICs that are enabled and have a carrier. */
const readLinks = ({ output, exitCode }: SectionOutput): ReadonlySet<string> | undefined => {
  const found = [...output.matchAll(/^\d+:\s+(?<nic>[^\s:@]+)\S*\s+<(?<flags>[A-Z0-9_,-]*)>/gm)]
  if (exitCode !== 0 || found.length === 0) return undefined
  const carrying = found.filter(({ groups }) => {
    const flags = groups?.['flags']?.split(',') ?? []
    return flags.includes('UP') && flags.includes('LOWER_UP')
  })
  return new Set(carrying.map(({ groups }) => groups?.['nic'] ?? ''))
}

const readNames = ({ output, exitCode }: SectionOutput): ReadonlyMap<NodeName, readonly string[]> | undefined => {
  const names = new Map<NodeName, string[]>()
  let current: string[] | undefined
  for (const line of splitLines(output)) {
    const name = nodeNames.find((known) => line === `name ${known}`)
    if (name !== undefined) {
      if (names.has(name)) return undefined
      current = []
      names.set(name, current)
    }
    const address = /^(\d{1,3}(?:\.\d{1,3}){3})\s+(?:STREAM|DGRAM|RAW)\b/.exec(line)?.[1]
    if (address !== undefined && !current?.includes(address)) current?.push(address)
  }
  return exitCode === 0 && names.size === nodeNames.length ? names : undefined
}

/** Reads the control groups of all processes, on version 1 and 2 of these groups. */
const readServices = ({ output, exitCode }: SectionOutput) => {
  const names = splitLines(output).flatMap(
    (line) => /\/system\.slice\/(?:[^/]+\.slice\/)*([^/]+)\.service(?:\/|$)/.exec(line)?.[1] ?? []
  )
  return exitCode === 0 && names.length > 0 ? { runningServices: [...new Set(names)].sort() } : undefined
}

const readDisk = ({ output, exitCode }: SectionOutput) => {
  const { free, percent } =
    /^\S+\s+\d+\s+\d+\s+(?<free>\d{1,15})\s+(?<percent>\d{1,3})%\s+\/$/m.exec(output)?.groups ?? {}
  if (exitCode !== 0 || free === undefined || percent === undefined) return undefined
  return { diskFree: Math.round(Number(free) / 1024), diskUsedPercent: Number(percent) }
}
