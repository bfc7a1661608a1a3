import { splitLines } from '../../probe.ts'

export const configurationFile = '/etc/corosync/corosync.conf'

export interface ConfigurationSection {
  readonly name: string
  /** As in corosync, the last value of a key counts. */
  readonly settings: ReadonlyMap<string, string>
  readonly sections: readonly ConfigurationSection[]
}

/** The result is corosync.conf as a tree, or the first line that corosync cannot read, with its number. */
export type CorosyncConfiguration =
  { readonly ok: true; readonly root: ConfigurationSection } | { readonly ok: false; readonly brokenLine: string }

export interface ConfiguredNode {
  readonly id: string
  /** The name is empty if it is not set. */
  readonly name: string
  /** The key is the number of the link, as in `ring0_addr` and `ring1_addr`. */
  readonly addresses: ReadonlyMap<number, string>
}

/** This limit for nested sections is generous, because corosync has three levels. */
const maxDepth = 8

interface OpenSection {
  readonly name: string
  readonly settings: Map<string, string>
  readonly sections: OpenSection[]
}

/** Reads corosync.conf as corosync does: `name {`, `}`, `key: value`, and comments on their own lines. */
export const readCorosyncConfiguration = (text: string): CorosyncConfiguration => {
  const root: OpenSection = { name: '', settings: new Map(), sections: [] }
  const open = [root]
  for (const [index, written] of splitLines(text).entries()) {
    const line = written.trim()
    const current = open.at(-1)
    const broken: CorosyncConfiguration = { ok: false, brokenLine: `${index + 1}: ${line.slice(0, 200)}` }
    if (current === undefined || open.length > maxDepth) return broken
    if (line === '' || line.startsWith('#')) continue
    const brace = line.indexOf('{')
    const colon = line.indexOf(':')
    if (brace >= 0 && (colon < 0 || brace < colon)) {
      const section = { name: line.slice(0, brace).trim(), settings: new Map(), sections: [] }
      if (section.name === '' || line.slice(brace + 1).trim() !== '') return broken
      current.sections.push(section)
      open.push(section)
    } else if (colon > 0) {
      current.settings.set(line.slice(0, colon).trim(), line.slice(colon + 1).trim())
    } else if (line === '}' && open.length > 1) {
      open.pop()
    } else return broken
  }
  return open.length === 1 ? { ok: true, root } : { ok: false, brokenLine: `the section ${open.at(-1)?.name} has no }` }
}

/** Merges the settings of all top-level sections with this name. */
export const mergeSettings = (root: ConfigurationSection, name: string): ReadonlyMap<string, string> =>
  new Map(sectionsOf(root, name).flatMap(({ settings }) => [...settings]))

const sectionsOf = (within: ConfigurationSection, name: string): readonly ConfigurationSection[] =>
  within.sections.filter((section) => section.name === name)

export const readNodeList = (root: ConfigurationSection): readonly ConfiguredNode[] =>
  sectionsOf(root, 'nodelist')
    .flatMap((list) => sectionsOf(list, 'node'))
    .map(({ settings }) => ({
      id: settings.get('nodeid') ?? '',
      name: settings.get('name') ?? '',
      addresses: new Map(
        [...settings].flatMap(([key, value]) => {
          const link = /^ring([0-7])_addr$/.exec(key)?.[1]
          return link === undefined ? [] : [[Number(link), value] as const]
        })
      )
    }))

const defaults: Readonly<Record<string, string>> = {
  'totem.version': '2',
  'totem.transport': 'knet',
  'totem.token': '3000',
  'totem.link_mode': 'passive',
  'totem.crypto_cipher': 'none',
  'totem.crypto_hash': 'none',
  'totem.secauth': 'off',
  'quorum.two_node': '0',
  'quorum.wait_for_all': '0',
  'quorum.last_man_standing': '0',
  'quorum.auto_tie_breaker': '0'
}

/** These sections have to be the same on every node. Other sections, such as `logging`, may differ. */
const sharedSections = ['totem', 'nodelist', 'quorum', 'qb', 'system']

/** These settings may differ between nodes. Old files have `bindnetaddr`, an address of the node's own network. */
const perNode = ['bindnetaddr']

/**
 * Lists the settings that all nodes have to share, one a line and sorted, so that files can be compared. Comments,
 * order and default values make no difference.
 */
export const listSharedSettings = (root: ConfigurationSection): readonly string[] => {
  const lines = (section: ConfigurationSection, path: string): readonly string[] => [
    ...[...section.settings].flatMap(([key, value]) => {
      const name = `${path}.${key}`
      return perNode.includes(key) || defaults[name] === value ? [] : [`${name}=${value}`]
    }),
    ...section.sections.flatMap((inner) => lines(inner, `${path}.${nameOf(inner)}`))
  ]
  return [
    ...new Set(
      root.sections
        .filter(({ name }) => sharedSections.includes(name))
        .flatMap((section) => lines(section, section.name))
    )
  ].sort()
}

/** Names a section, with the identifier that distinguishes sections of the same name. */
const nameOf = ({ name, settings }: ConfigurationSection): string => {
  const identity = settings.get('nodeid') ?? settings.get('linknumber') ?? settings.get('ringnumber')
  return identity === undefined ? name : `${name}.${identity}`
}
