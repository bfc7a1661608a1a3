import type { NodeAddresses } from '../../base/topology.ts'
import type { ProbeContext } from '../context.ts'
import { readAddresses } from '../debian/addresses.ts'
import { isStopped, readStat } from '../debian/processes.ts'
import { type SectionOutput, splitLines } from '../probe.ts'
import { inlineScript, quote } from '../shell.ts'
import { getLiveSystem, mapSystems, type SystemId, systemIds } from './systems.ts'

/** The presence says whether a service runs, according to unit files and processes. */
export type Presence =
  | { readonly kind: 'absent' }
  | { readonly kind: 'stopped' }
  /** A signal has stopped a process of the service, which keeps its sockets and answers nobody. */
  | { readonly kind: 'suspended' }
  /** `startedAt` is in seconds since boot. Another value means another process. */
  | { readonly kind: 'running'; readonly startedAt: number }

/** These words describe a network on the machine. `no-address` means that no NIC has the controller's address. */
export const linkWords = ['up', 'cut', 'no-address'] as const
export type LinkWord = (typeof linkWords)[number]

export interface Machine {
  /** The first process began at this time, in seconds on the host's clock. Another value means another boot. */
  readonly bootedAt: number
  readonly services: Readonly<Record<SystemId, Presence>>
  /** The list has the output of each system's `sign`. */
  readonly signs: readonly string[]
  readonly links: Readonly<Record<keyof NodeAddresses, LinkWord>>
  readonly holdsVip: boolean
  /** The machine runs a daemon that only gives a vote. */
  readonly isWitness: boolean
  readonly known: KnownMachine
}

/** These facts are expensive to find. They are kept as long as a cheap comparison shows that they are still true. */
export interface KnownMachine {
  /** These processes belong to the services. */
  readonly processes: readonly (Process & { readonly name: string; readonly argument?: string | undefined })[]
  readonly addresses: NonNullable<ReturnType<typeof readAddresses>>
  /** This text has the addresses in the kernel's routing table, which are cheaper to read. */
  readonly routed: string
  /** `ip address` prints this line for the VIP. */
  readonly vipLine: string | undefined
}

const systems = systemIds.map(getLiveSystem)

const witnessProcesses: readonly string[] = ['corosync-qnetd', 'garbd']

/** These lists are the first arguments of `machine.sh`. */
const wanted = [
  systems.flatMap(({ units }) => units),
  [...systems.flatMap(({ processes }) => processes), ...witnessProcesses],
  systems.flatMap(({ processes, argument }) => (argument ? processes.map((name) => `${name}:${argument}`) : []))
].map((names) => names.join(' '))

const printSigns = systems
  .flatMap(({ sign }) => (sign ? `printf 'sign '; { ${sign}; } 2>/dev/null; echo\n` : []))
  .join('')

/** Builds the shell text that reads the state of the machine. */
export const queryMachine = (known: KnownMachine | undefined): string => {
  const kept = known === undefined ? [] : [known.routed, known.processes.map(({ id }) => id).join(' ')]
  return printSigns + inlineScript('live/machine.sh', ...[...wanted, ...kept].map(quote))
}

type Process = NonNullable<ReturnType<typeof readStat>>

/** Returns undefined if a part is missing. `before` is the machine whose known facts the script had. */
export const readMachine = (
  section: SectionOutput,
  { node, topology }: ProbeContext,
  before?: Machine
): Machine | undefined => {
  const lines = splitLines(section.output)
  const after = (word: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${word} `) ? [line.slice(word.length + 1)] : []))
  const [states] = after('states')
  const bootedAt = states === undefined ? readStat(after('init')[0] ?? '')?.startedAt : before?.bootedAt
  const routed = ` ${after('routed')[0] ?? ''}`
  const addresses = readAddresses(section) ?? (routed === before?.known.routed ? before.known.addresses : undefined)
  const nics = new Map(after('card').map((line) => [line.slice(0, line.lastIndexOf(' ')), line.endsWith(' 1')]))
  if (bootedAt === undefined || addresses === undefined || nics.size === 0) return undefined
  const units = after('unit')
  const withArgument = <P extends Process>(one: P) => ({ ...one, argument: after(`argument ${one.id}`)[0] })
  const found =
    states === undefined ? after('process').flatMap(readProcess).map(withArgument) : withStates(before, states)
  const processes = found.filter(({ state }) => state !== 'Z' && state !== 'X')
  const presenceOf = (id: SystemId): Presence => {
    const system = getLiveSystem(id)
    const own = processes.filter(
      ({ name, argument }) => system.processes.includes(name) && (argument ?? system.argument) === system.argument
    )
    if (own.some(isStopped)) return { kind: 'suspended' }
    if (own.length > 0) return { kind: 'running', startedAt: Math.min(...own.map(({ startedAt }) => startedAt)) }
    return { kind: system.units.some((unit) => units.includes(unit)) ? 'stopped' : 'absent' }
  }
  const linkOf = (wanted: string): LinkWord => {
    const nic = addresses.find(({ address }) => address === wanted)?.nic
    if (nic === undefined) return 'no-address'
    return nics.get(nic.replace(/@.*/, '')) === true ? 'up' : 'cut'
  }
  const { management, cluster } = topology.nodes[node]
  const vipLine =
    new RegExp(`inet ${RegExp.escape(topology.vip)}/[\\w./ -]{1,100}`).exec(section.output)?.[0] ??
    (routed === before?.known.routed ? before.known.vipLine : undefined)
  return {
    bootedAt,
    services: mapSystems(presenceOf),
    signs: after('sign'),
    links: { management: linkOf(management), cluster: linkOf(cluster) },
    holdsVip: addresses.some(({ address }) => address === topology.vip),
    isWitness: processes.some(({ name }) => witnessProcesses.includes(name)),
    known: { processes, addresses, routed, vipLine }
  }
}

/** Reads a line of `/proc/<pid>/stat`. */
const readProcess = (line: string) => {
  const stat = readStat(line)
  return stat === undefined ? [] : [{ ...stat, name: line.slice(line.indexOf('(') + 1, line.lastIndexOf(')')) }]
}

/** Gives the known processes their new states. */
const withStates = (before: Machine | undefined, states: string) => {
  const now = new Map([...states.matchAll(/(\d{1,10}) ([A-Za-z])/g)].map(([, id, state = '']) => [Number(id), state]))
  return (before?.known.processes ?? []).map((one) => ({ ...one, state: now.get(one.id) ?? 'X' }))
}
