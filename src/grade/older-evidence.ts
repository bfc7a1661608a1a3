import { listSections, type NamedSection, nameOfSection } from '../probe/registry.ts'

/**
 * The sections that checks need today and that an earlier version of Quorate did not record, each with those that it
 * recorded in their place. A parser has to do without them: a learner cannot hand in again what is gone.
 */
const notRecorded: ReadonlyMap<string, Readonly<Record<string, readonly string[]>>> = new Map([
  ['0.1.0', { 'corosync.validation': [], 'haproxy.clients': [], 'host.services': ['units'], 'pacemaker.addresses': [] }]
])

/** The sections that a submission of some version has for those that are needed today. */
export const recordedBy = (version: string, needed: readonly NamedSection[]): readonly NamedSection[] =>
  needed.flatMap((section) => {
    const instead = notRecorded.get(version)?.[nameOfSection(section)]
    return instead === undefined
      ? [section]
      : listSections([section.probe]).filter(({ name }) => instead.includes(name))
  })
