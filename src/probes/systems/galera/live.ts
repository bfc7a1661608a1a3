import { nodeNames } from '../../../base/topology.ts'
import { limit } from '../../live/limits.ts'
import { bad, defineLive, good, type PhraseOf, warning } from '../../live/live-system.ts'
import type { SectionOutput } from '../../probe.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'
import { clusterWords, queryGaleraStatus, readGaleraStatus, readState, readValues } from './status.ts'

const read = (section: SectionOutput) => {
  const { word, values } = readGaleraStatus(section)
  const server = readValues(values)
  return {
    answer: word,
    /** Replication is switched on, so the server is a member, or could be. */
    replicates: server.flag('wsrep_on') === true,
    ready: server.flag('wsrep_ready') === true,
    status: clusterWords.find((known) => known === values.get('wsrep_cluster_status')),
    state: readState(values.get('wsrep_local_state_comment')),
    size: server.number('wsrep_cluster_size'),
    /** These digits begin the cluster's identifier. Two different values mean two clusters. */
    cluster: /^[0-9a-f]{8}(?=-)/.exec(values.get('wsrep_cluster_state_uuid') ?? '')?.[0]
  }
}

export const galeraLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 3,
  rank: 3,
  units: ['mariadb', 'mysql'],
  processes: ['mariadbd', 'mysqld'],
  // Galera saves the number of each new primary component in the third line of this file.
  sign: '{ read -r _; read -r _; read -r _ _ _ view; } </var/lib/mysql/gvwstate.dat; printf %s "$view"',
  queries: {
    status: {
      every: 1,
      calm: 3,
      script: queryGaleraStatus(
        [
          'wsrep_ready',
          'wsrep_cluster_status',
          'wsrep_cluster_size',
          'wsrep_cluster_state_uuid',
          'wsrep_local_state_comment'
        ],
        limit
      ),
      read
    }
  },
  answers: ({ status }) => status?.answer === 'answered',
  cell: ({ status: found }) => {
    if (found?.answer !== 'answered') return 'refuses'
    if (!found.replicates) return warning({ key: 'alone' })
    const { status, size = 0, state } = found
    if (status === undefined) return 'unclear'
    if (status !== 'Primary') return bad(status)
    const text = `${size} ${state ?? status}`
    return size >= nodeNames.length && state === 'Synced' && found.ready ? good(text) : warning(text)
  },
  picture: ({ status: found }) => {
    if (found?.answer !== 'answered') return { state: 'notReady' }
    if (!found.replicates) return undefined
    const [members, hasQuorum] = [found.size || 1, found.status === 'Primary']
    const state = found.ready ? 'runs' : found.status === 'non-Primary' ? 'nonPrimary' : 'notReady'
    return { count: { votes: members, members, hasQuorum }, isSetUp: true, state }
  },
  changes: ({ status: was }, { status: is }) => {
    if (was?.answer !== 'answered' || is?.answer !== 'answered') return []
    const changes: PhraseOf<typeof en>[] = []
    const { status, size, state } = is
    if (status !== undefined && was.status !== status) changes.push({ key: 'status', status })
    if (was.size !== undefined && size !== undefined && was.size !== size) {
      changes.push({ key: 'size', from: was.size, to: size })
    }
    if (state !== undefined && was.state !== state) changes.push({ key: 'state', state })
    return changes
  }
})
