import { nodeNames } from '../../../base/topology.ts'
import { limit } from '../../live/limits.ts'
import { bad, defineLive, good, type PhraseOf, warning } from '../../live/live-system.ts'
import type { SectionOutput } from '../../probe.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'
import { readLinks, readQuorum } from './runtime.ts'

const readVotes = (section: SectionOutput) => {
  const found = readQuorum(section)
  if (found === undefined) return undefined
  const { quorate, votes, expectedVotes: expected, quorum: needed } = found
  const [, ring = '0'] = /^Ring ID: +\w{1,10}[./]([\da-f]{1,12})$/m.exec(section.output) ?? []
  const rows = [...section.output.matchAll(/^ +(\d+) +(\d+) /gm)]
  // A quorum device has the id 0.
  const members = rows.filter(([, id]) => id !== '0').length
  const listedVotes = rows.reduce((sum, [, , ofRow]) => sum + Number(ofRow), 0)
  // During a change, the tool mixes old and new values. With `auto_tie_breaker`, half of the votes can be quorum.
  const isChanging = votes !== listedVotes || (quorate && votes < needed && 2 * votes < expected)
  return { quorate, votes, expected, members, isChanging, ring: Number.parseInt(ring, 16) }
}

/** Counts the connected nodes of each link. */
const readReached = (section: SectionOutput) =>
  readLinks(section)
    ?.all.slice(0, 8)
    .map(({ connected, of }) => ({ reached: connected.length, of }))

export const corosyncLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 5,
  rank: 1,
  units: ['corosync'],
  processes: ['corosync'],
  // Corosync saves the number of each new membership in these files, in binary.
  sign: `for ring in /var/lib/corosync/ringid_*; do read -r number <"$ring"; printf '%d ' "'$number"; done`,
  queries: {
    quorum: { every: 1, calm: 5, script: `${limit} corosync-quorumtool -s`, read: readVotes },
    links: { every: 4, calm: 5, script: `${limit} corosync-cfgtool -s`, read: readReached }
  },
  cell: ({ quorum, links = [] }) => {
    if (quorum === undefined) return 'unclear'
    const votes = `${quorum.votes}/${quorum.expected}`
    if (!quorum.quorate) return bad({ key: 'noQuorum', votes })
    // A missing member is missing on all links, so its vote is shown.
    if (quorum.votes < quorum.expected || quorum.expected < nodeNames.length) return warning(votes)
    const link = links.findIndex(({ reached, of }) => reached < of)
    const broken = links[link]
    return broken === undefined
      ? good(votes)
      : warning({ key: 'brokenLink', link, count: `${broken.reached}/${broken.of}` })
  },
  picture: ({ quorum }) => {
    if (quorum === undefined) return undefined
    const { quorate, isChanging, ...count } = quorum
    return { count: { ...count, hasQuorum: isChanging ? undefined : quorate }, isSetUp: count.expected > 1 }
  },
  changes: (before, after) => {
    const changes: PhraseOf<typeof en>[] = []
    const [was, is] = [before.quorum, after.quorum]
    if (was !== undefined && is !== undefined) {
      if (was.quorate !== is.quorate) changes.push({ key: is.quorate ? 'quorumRegained' : 'quorumLost' })
      if (was.votes !== is.votes) {
        changes.push({ key: 'votes', from: was.votes, to: is.votes, expected: is.expected })
      }
    }
    for (const [link, { reached, of }] of after.links?.entries() ?? []) {
      const known = before.links?.[link]
      if (known !== undefined && known.reached !== reached) changes.push({ key: 'link', link, reached, of })
    }
    return changes
  }
})
