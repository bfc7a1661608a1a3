// This module finds options and files that a service ignores. oslo.config says nothing about them.

import { findNearest } from '../../../base/text/nearest.ts'
import { keepLines, type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import type { Service } from './names.ts'

export const namesSection = ({ project }: Service): ProbeSection => ({
  explains: true,
  command: script('systems/openstack/list-options.sh', project),
  excerpt: keepLines(/^(?:==> |\d+:)/)
})

/** The plug-in for passwords adds these options when it is loaded, so sample files lack them. */
const loginOption =
  /^(?:auth_url|user_?name|user_id|password|trust_id|system_scope|(?:(?:user|project|default)_)?domain_(?:id|name)|(?:project|tenant)_(?:id|name))$/

/** Reads the names of the options in the sample file, by section. */
const readSample = (text: string): ReadonlyMap<string, ReadonlySet<string>> => {
  const known = new Map<string, Set<string>>()
  const add = (section: string, name: string): unknown => known.getOrInsert(section, new Set()).add(name)
  let section = ''
  for (const line of splitLines(text)) {
    const [, oldSection, oldName] = /^ Deprecated group\/name - \[(\w+)\]\/(\S+)/.exec(line) ?? []
    if (oldSection !== undefined && oldName !== undefined) add(oldSection, oldName)
    else if (line.startsWith('[')) section = line.slice(1, -1)
    else add(section, line.trim())
  }
  return known
}

interface Written {
  readonly place: string
  readonly section: string
  readonly name: string
}

const readWritten = (file: string, lines: readonly string[]): readonly Written[] => {
  let section = ''
  return lines.flatMap((line) => {
    const [, number, heading, name] = /^(\d+):(?:\[(.*)\]|(\S+?) *[=:])$/.exec(line) ?? []
    if (heading !== undefined) section = heading === 'DEFAULT' ? heading : heading.toLowerCase()
    return name === undefined ? [] : [{ place: `${file}:${number}`, section, name }]
  })
}

const maxOptions = 3

const backendSections = ['backend', 'backend_defaults']

/** @param backends are the sections in which the options of `[backend]` and `[backend_defaults]` are valid */
export const listUnreadOptions = ({ output }: SectionOutput, backends: readonly string[] = []): string[] => {
  const [sample = '', ...parts] = output.split(/^==> /m)
  const known = readSample(sample)
  const files = parts.map(splitLines).map(([path = '', ...lines]) => ({ path, lines }))
  const written = files.flatMap(({ path, lines }) => (path.endsWith('.conf') ? readWritten(path, lines) : []))
  const namesIn = (section: string): readonly string[] =>
    (backends.includes(section) ? backendSections : [section]).flatMap((one) => [...(known.get(one) ?? [])])
  const isRead = ({ section, name }: Written): boolean =>
    namesIn(section).includes(name) || (loginOption.test(name) && namesIn(section).includes('auth_type'))
  const findMeant = ({ section, name }: Written): string | undefined => {
    const similar = findNearest(name, namesIn(section))
    if (similar !== undefined) return `[${section}] ${similar}`
    const homes = [...backends, ...known.keys()].filter((other) => isRead({ place: '', section: other, name }))
    const home = findNearest(section, homes) ?? homes[0]
    return home && `[${home}] ${name}`
  }
  const isSet = (option: string | undefined): boolean =>
    written.some(({ place, section, name }) => place.includes('.conf.d/') && option === `[${section}] ${name}`)
  // The fault of a backend that is not enabled is in the list of backends, and not in its own section.
  const isOfUnusedBackend = ({ section, name }: Written): boolean =>
    !known.has(section) && backendSections.some((one) => known.get(one)?.has(name))
  // Without the sample file nothing is known.
  const unread =
    known.size < 3 ? [] : written.filter((one) => !isRead(one) && !isOfUnusedBackend(one) && !isSet(findMeant(one)))
  return unread
    .slice(-maxOptions)
    .map((one) =>
      [`${one.place.replace(/^.*\//, '')}: [${one.section}] ${one.name}`, findMeant(one) ?? []].flat().join(' → ')
    )
}

/** Lists the files in the folder `.conf.d` whose names do not end in `.conf`, without backups. */
export const listUnreadFiles = ({ output }: SectionOutput): string[] =>
  [...output.matchAll(/^==> (.*)/gm)].flatMap(([, path = '']) =>
    /\.conf$|~$|\.(?:bak|orig|old)$/.test(path) ? [] : path
  )
