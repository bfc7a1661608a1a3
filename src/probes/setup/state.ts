// This module reads settings that are in no file. Pacemaker's configuration is left to its probe, which reads cib.xml.

import * as z from 'zod'
import { readJsonAs } from '../json.ts'
import { splitLines } from '../probe.ts'
import type { BuiltInId } from '../registry.ts'
import { getSentText, joinWords, quote, quoteFiles, type Shell, script } from '../shell.ts'
import { queryBrokerDefinitions, queryBrokerLimits } from '../systems/rabbitmq/broker.ts'

interface State {
  /** The state belongs to this system. State of the machine is read only after a failure, and may explain any. */
  readonly of: BuiltInId | 'machine'
  /** The state is read with the details, which a recording may lack. */
  readonly isDetail?: true
  readonly command: Shell
  /** Returns undefined if the system has not answered. */
  readonly read: (output: string) => readonly string[] | undefined
}

const readLines = (output: string): readonly string[] => splitLines(output).filter((line) => line !== '')

/** `systemctl show` lists only the timers that run. */
const readTimers = (output: string): readonly string[] =>
  output.split('\n\n').flatMap((block) => {
    const id = /^Id=(.+)$/m.exec(block)?.[1]
    const times = [...block.matchAll(/^Timers\w+=\{ (.+?) ;/gm)].map(([, time]) => time).sort()
    return id === undefined ? [] : `${id}: ${times.join(', ')}`
  })

/** Reads the routes, and the interfaces without their numbers and hardware addresses. */
const readNetwork = (output: string): readonly string[] =>
  readLines(output).map((line) =>
    line.replace(/^\d+: ([^@:]+)\S* <.*> (mtu \d+) .*?(state \w+) .*/, 'link $1: $3, $2').replace(/ linkdown| +$/g, '')
  )

const readList = (output: string): readonly string[] | undefined => readJsonAs(z.array(z.string()), output)

/** Describes a key that all controllers have to share. Four digits of its hash tell keys apart, and reveal none. */
const sharedKey = (of: BuiltInId, path: string): State => ({
  of,
  isDetail: true,
  command: `[ -f ${path} ] && echo "${path} [hash $(tr -d '\\n' < ${path} | sha256sum | cut -c 1-4)]"`,
  read: readLines
})

const ofMachine = (command: string): State => ({ of: 'machine', isDetail: true, command, read: readLines })

const states = {
  arp: ofMachine('ip neighbour show nud permanent'),
  // The kernel draws keys, and calculates limits from the size of the memory.
  kernel: ofMachine("sysctl net.ipv4 | grep -E '^net.ipv4.(conf.all.)?\\w+ ' | grep -vE '_(key|.?mem) '"),
  frozen: ofMachine('ps -eo stat=,unit:80=,comm= | awk \'/^T/ && $2 ~ /service$/ { print $2 ": " $3 }\' | sort -u'),
  cookie: sharedKey('rabbitmq', '/var/lib/rabbitmq/.erlang.cookie'),
  authkey: sharedKey('corosync', '/etc/corosync/authkey'),
  limits: { of: 'rabbitmq', isDetail: true, command: queryBrokerLimits, read: readList },
  network: { of: 'machine', command: 'ip -oneline link; ip route', read: readNetwork },
  grants: { of: 'galera', command: script('systems/galera/list-grants.sh'), read: readLines },
  broker: { of: 'rabbitmq', command: queryBrokerDefinitions, read: readList },
  identity: {
    of: 'keystone',
    command: joinWords('mariadb -NBr keystone -e', quoteFiles('systems/keystone/list-identity.sql')),
    read: readLines
  },
  // The first timer of the course rotates Keystone's keys.
  timers: { of: 'keystone', command: "systemctl show '*.timer' -p Id,TimersCalendar,TimersMonotonic", read: readTimers }
} as const satisfies Record<string, State>

export type StateName = keyof typeof states

export const isState = (place: string): place is StateName => Object.hasOwn(states, place)

export const isOfMachine = (place: string): boolean => isState(place) && states[place].of === 'machine'

export const readState = (name: StateName, output: string): readonly string[] | undefined => states[name].read(output)

export const listStates = (ids: readonly BuiltInId[]): readonly StateName[] =>
  Object.keys(states)
    .filter(isState)
    .filter((name) => [...ids, 'machine'].includes(states[name].of))

export const getStateCommands = (names: readonly string[]): Readonly<Record<string, Shell>> =>
  Object.fromEntries(names.filter(isState).map((name) => [name, states[name].command]))

/** On a fast machine, the script waits this many seconds for a system that hangs. */
const limit = 2

/** Builds shell text that prints the state of some systems. The text is empty if they have no state. */
export const buildStateScript = (
  ids: readonly BuiltInId[],
  slowness: number,
  hasFailed: boolean,
  part: 'systems' | 'details' = 'systems'
): string => {
  const asked = listStates(ids).filter(
    (name) => 'isDetail' in states[name] === (part === 'details') && (hasFailed || !isOfMachine(name))
  )
  return asked.length === 0 ? '' : buildCommandsScript(getStateCommands(asked), Math.ceil(limit * slowness))
}

/** Builds shell text that runs commands at the same time, and prints each output under its word. */
export const buildCommandsScript = (commands: Readonly<Record<string, Shell>>, seconds: number): string => {
  const pairs = Object.entries(commands).flatMap(([word, command]) => [word, quote(getSentText(command))])
  return `${getSentText(script('setup/read-state.pl', String(seconds), ...pairs))} 2>/dev/null </dev/null\n`
}
