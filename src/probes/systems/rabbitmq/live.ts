import { isDeepStrictEqual } from 'node:util'
import { nodeNames } from '../../../base/topology.ts'
import { cleanName, limit } from '../../live/limits.ts'
import { bad, defineLive, good, type PhraseOf, warning } from '../../live/live-system.ts'
import type { SectionOutput } from '../../probe.ts'
import { queryBrokerVitals, readBrokerVitals } from './broker.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'

const read = (section: SectionOutput) => {
  const found = readBrokerVitals(section)
  if (found?.kind === 'hung') return 'silent'
  if (found?.kind !== 'answer') return found
  const { state, members, running, partitions, alarms } = found.broker
  return {
    kind: 'answers',
    state,
    members: (members ?? []).map(cleanName),
    running: (running ?? []).map(cleanName),
    partitions: (partitions ?? []).map(cleanName),
    alarms: [...new Set((alarms ?? []).map(({ what }) => cleanName(what)))]
  } as const
}

const pictureStates = { running: 'runs', booting: 'starts', paused: 'paused', stopped: 'down' } as const

export const rabbitmqLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 4,
  rank: 4,
  units: ['rabbitmq-server'],
  // RabbitMQ's commands have the same process name.
  processes: ['beam.smp'],
  argument: 'boot',
  queries: { broker: { every: 4, calm: 5, script: queryBrokerVitals(limit), read } },
  answers: ({ broker }) => broker?.kind === 'answers',
  cell: ({ broker }) => {
    if (broker?.kind !== 'answers') return 'refuses'
    const { state, members, running, partitions, alarms } = broker
    if (state !== 'running') return { tone: state === 'booting' ? 'warning' : 'bad', text: { key: 'state', state } }
    const count = `${running.length}/${members.length}`
    if (partitions.length > 0) return bad({ key: 'split', count })
    if (alarms.length > 0) return bad({ key: 'alarm', count })
    return running.length >= nodeNames.length && running.length === members.length ? good(count) : warning(count)
  },
  picture: ({ broker }) => ({ state: broker?.kind === 'answers' ? pictureStates[broker.state] : 'notReady' }),
  changes: ({ broker: was }, { broker: is }) => {
    if (was?.kind !== 'answers' || is?.kind !== 'answers') return []
    const changes: PhraseOf<typeof en>[] = []
    const { state, running, partitions, alarms } = is
    if (was.state !== state) changes.push({ key: 'became', state })
    // A broker that does not run does not count.
    else if (state === 'running' && was.running.length !== running.length) {
      changes.push({ key: 'nodes', from: was.running.length, to: running.length })
    }
    if (!isDeepStrictEqual(was.partitions, partitions)) {
      changes.push(partitions.length === 0 ? { key: 'partitionEnded' } : { key: 'partition', from: partitions })
    }
    if (!isDeepStrictEqual(was.alarms, alarms)) {
      changes.push(alarms.length === 0 ? { key: 'alarmsEnded' } : { key: 'alarms', alarms })
    }
    return changes
  }
})
