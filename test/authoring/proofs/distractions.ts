// Lays what a learner has besides one mistake over the description in a recording: harmless edits, and mistakes of other labs.

import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { matchesPattern } from '../../../src/checks/causes/description.ts'
import { listServices, listSystems } from '../../../src/probes/setup/services.ts'
import type { RawSetup } from '../../../src/probes/setup/setup.ts'

export type Setups = Readonly<Record<NodeName, RawSetup>>

/** Returns a whole number below a limit. */
export type Draw = (limit: number) => number

export const pick = <T>(all: readonly T[], draw: Draw): T | undefined => all[draw(Math.max(1, all.length))]

const change = (
  setups: Setups,
  nodes: readonly NodeName[],
  edit: (raw: RawSetup, node: NodeName) => RawSetup
): Setups => ({
  ...setups,
  ...Object.fromEntries(nodes.map((node) => [node, edit(setups[node], node)]))
})

const append = (text: string) => (old: string) => `${old}\n${text}\n`

/** Valid settings that no lab is about. */
const options: readonly (readonly [path: RegExp, add: (text: string) => string])[] = [
  [/mariadb\.conf\.d\/(?:50-server|99-)/, append('[mysqld]\nlong_query_time = 5')],
  [/chrony\.conf$/, append('logchange 0.5')],
  [/memcached\.conf$/, append('-R 40')],
  [/rabbitmq\.conf$/, append('log.file.level = info')],
  [/haproxy\.cfg$/, (text) => text.replace(/^global\n/m, '$&    spread-checks 2\n')],
  [/corosync\.conf$/, (text) => text.replace(/^logging \{\n/m, '$&    function_name: off\n')],
  [/(?:keystone|nova|placement).*\.conf$/, append('[DEFAULT]\nlog_date_format = %H.%M')],
  [/sysctl\.d\//, append('vm.swappiness = 10')],
  [/^\/etc\/hosts$/, append('192.0.2.7 laptop')]
]

const services = listServices(listSystems(['command(true)']))

/** A running service notices that its file was written. */
const write = (raw: RawSetup, path: string, edit: (text: string) => string): RawSetup => {
  const isDown = (unit: string) =>
    raw.some(([word, name]) => name === unit && (word === 'journal' || word === 'stopped'))
  const readers = services.filter(({ unit, reads }) => matchesPattern(reads, path) && !isDown(unit))
  const isNoted = raw.some(([word, name]) => word === 'newer' && name === path)
  return [
    ...raw.map((row) => (row[0] === 'file' && row[1] === path ? row.with(3, edit(row[3] ?? '')) : row)),
    ...(isNoted || !raw.some(([, name]) => name === path) ? [] : readers.map(({ unit }) => ['newer', path, unit]))
  ]
}

const addLine = (raw: RawSetup, place: string, line: string): RawSetup =>
  raw.map((row) => (row[0] === place ? [place, `${row[1]}\n${line}`] : row))

export const harmlessEdits = ['comment', 'option', 'touch', 'note', 'package'] as const

/** One harmless edit, on one controller or on all. */
export const withHarmlessEdit = (setups: Setups, kind: (typeof harmlessEdits)[number], draw: Draw): Setups => {
  const nodes = pick([...nodeNames.map((node) => [node]), nodeNames], draw) ?? []
  const files = setups.controller1.flatMap(([word, path = '']) =>
    options.flatMap(([pattern, add]) => (word === 'file' && pattern.test(path) ? { path, add } : []))
  )
  const { path = '', add = String } = pick(files, draw) ?? {}
  const folders = services.flatMap(({ reads }) => reads.filter((pattern) => /\.d\/\*\./.test(pattern)))
  return change(setups, nodes, (raw) => {
    if (kind === 'package')
      return addLine(addLine(raw, 'packages', 'installed htop 3.4.1-5'), 'units', 'atd.service enabled')
    if (kind === 'note') return [...raw, ...folders.map((one) => ['ignored', one.replace(/\*.*/, 'notes.txt'), one])]
    return write(raw, path, { comment: append('# checked on Monday'), option: add, touch: String }[kind])
  })
}

const lists = ['units', 'packages', 'sockets', 'frozen']

/** A mistake in the host or the network can break any lab, so it is no unrelated one. */
const isOfHost = ([word = '', text = '']: readonly string[]): boolean =>
  ['network', 'arp', 'kernel'].includes(word) ||
  (word === 'file' && text.startsWith('/etc/host')) ||
  (word === 'firewall' && text.split('\n').some((rule) => /drop|reject/.test(rule) && !/port \S*\d|port \{/.test(rule)))

/**
 * Adds the services of another lab, as one of its mistakes has left them.
 * @param isOwn whether both labs write to a file
 */
export const withOtherLab = (setups: Setups, other: Setups, isOwn: (path: string) => boolean): Setups =>
  change(setups, nodeNames, (raw, node) =>
    other[node]
      .filter((row) => !isOfHost(row) && !isOwn(row[1] ?? ''))
      .reduce((all, row) => {
        const [word = '', first = ''] = row
        if (word === 'firewall' || lists.includes(word)) return addLine(all, word, first)
        const isReplaced = ([kind, name]: readonly string[]) => kind === word && (row.length === 2 || name === first)
        return [...all.filter((one) => !isReplaced(one)), row]
      }, raw)
  )
