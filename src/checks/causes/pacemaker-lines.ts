// This module reads Pacemaker's configuration as lines, without the ids that crmsh and pcs each make up in their way.

import { escapeUnseen } from '../../base/text/unseen.ts'
import { type Element, readXml } from '../../probes/systems/pacemaker/xml.ts'
import type { Line } from './lines.ts'

/** Pacemaker writes these properties itself. */
const notSettings = ['dc-version', 'last-lrm-refresh', 'have-watchdog', 'cluster-infrastructure']

const sections: Readonly<Record<string, string>> = {
  crm_config: 'property:',
  rsc_defaults: 'rsc_defaults:',
  op_defaults: 'op_defaults:'
}

const readElement = ({ name, attributes, children }: Element, heading: string): readonly Line[] => {
  const { id = '', uname = id, name: key, value = '', ...others } = attributes
  const inside = (under: string): readonly Line[] => children.flatMap((child) => readElement(child, under))
  const line = (...words: readonly string[]): Line => ({ section: '', heading, text: escapeUnseen(words.join(' ')) })
  const pairs = Object.entries(others)
    .map((pair) => pair.join('='))
    .sort()
  if (name === 'nvpair') return notSettings.includes(key ?? '') ? [] : [line(`${key}=${value}`)]
  if (name === 'node') return inside(`node ${uname}:`)
  if (['primitive', 'clone', 'group'].includes(name)) {
    // The name of a clone is often left to the tool.
    const title = `${name} ${name === 'clone' ? (children.find((child) => child.name !== 'meta_attributes')?.attributes['id'] ?? id) : id}`
    // The members of a group start in this order.
    const members = children.flatMap((child) => (child.name === 'primitive' ? (child.attributes['id'] ?? []) : []))
    const texts = name === 'group' ? [...pairs, `members=${members.join()}`] : pairs
    const own = texts.map((text) => ({ section: '', heading: `${title}:`, text: escapeUnseen(text) }))
    return [{ ...line(title), heading: '' }, ...own, ...inside(`${title}:`)]
  }
  // A constraint is one line with its rules, which mean nothing without the constraint.
  if (name.startsWith('rsc_') && !(name in sections))
    return [line(name, ...pairs, ...inside('').map(({ text }) => text))]
  const own = name === 'cib' || pairs.length === 0 ? [] : [line(name, ...(key === undefined ? [] : [key]), ...pairs)]
  return [...own, ...inside(sections[name] ?? heading)]
}

/** @returns undefined for a file that is no XML */
export const readXmlLines = (path: string, text: string): readonly Line[] | undefined => {
  const xml = path.endsWith('.xml') ? readXml(text) : undefined
  return xml && readElement(xml, '')
}
