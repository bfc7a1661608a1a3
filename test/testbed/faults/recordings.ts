// The recordings of the menu's faults have every answer that the live view got. record.ts makes them.

import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import type { NodeName, Topology } from '../../../src/base/topology.ts'
import { buildSampleScript, readSample, type Sample } from '../../../src/probes/live/sample.ts'
import { queries } from '../../../src/probes/live/systems.ts'
import type { Evidence } from '../../../src/render/picture/state.ts'
import { type ClusterState, type KnownState, readClusterState } from '../../../src/testbed/live/cluster-state.ts'
import { appendEvents, listEventsBetween } from '../../../src/testbed/live/live-events.ts'
import { findLastSample, type LiveNode, type LiveState, noLiveState } from '../../../src/testbed/live/live-state.ts'
import { receiveSample } from '../../../src/testbed/live/receive.ts'
import type { Truth } from '../../render/picture/invariants.ts'

type Silence = Omit<Extract<LiveNode, { kind: 'silent' }>, 'sample'>

export type Entry = { readonly at: number } & (
  | { readonly node: NodeName; readonly asked: number; readonly output: string; readonly isOverloaded: boolean }
  | { readonly node: NodeName; readonly silence: Silence }
  | { readonly known: KnownState; readonly fencing: LiveState['fencing'] }
)

export interface FaultRecording {
  readonly topology: Topology
  readonly truth: Truth
  readonly entries: readonly Entry[]
  /** Right after a step, the command of its evidence has printed this output. */
  readonly quotes: readonly (Evidence & { readonly output: string })[]
}

export const recordingsFolder = 'test/fixtures/faults'

export const listRecordings = () =>
  globSync(`${recordingsFolder}/*.json.br`).map((file) => ({
    name: basename(file, '.json.br'),
    ...(JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) as FaultRecording)
  }))

/** Reads the answers once, and returns a function that plays them with a delay for each entry. */
export const preparePlay = ({ topology, entries }: FaultRecording) => {
  const latest = new Map<NodeName, Sample | undefined>()
  const answers = entries.map((entry) => {
    if ('silence' in entry) latest.delete(entry.node)
    if (!('output' in entry)) return undefined
    const { node, output } = entry
    const asked = queries.filter(({ id }) => output.includes(` begin ${id}\n`))
    const script = buildSampleScript(asked, undefined, { node, topology }, output.split(' ')[0] ?? '')
    const sample = readSample(script, output, latest.get(node))
    if (sample) latest.set(node, sample)
    return sample && { sample, ids: asked.map(({ id }) => id) }
  })
  return (delayOf: (index: number) => number = () => 0): readonly { at: number; state: ClusterState }[] => {
    // The answers of one controller stay in their order, and overtake those of the other controllers.
    const lastAt = new Map<string, number>()
    const arrivals = entries.map((entry, index) => {
      const source = 'node' in entry ? entry.node : 'host'
      const at = Math.max(lastAt.get(source) ?? 0, entry.at + delayOf(index))
      lastAt.set(source, at)
      return { at, entry, answer: answers[index] }
    })
    let [live, known]: [LiveState, KnownState | undefined] = [noLiveState, undefined]
    return arrivals
      .toSorted((one, other) => one.at - other.at)
      .flatMap(({ at, entry, answer }) => {
        const next = { ...live, at, nodes: { ...live.nodes } }
        if ('known' in entry) [known, next.fencing] = [entry.known, entry.fencing]
        else if ('silence' in entry)
          next.nodes[entry.node] = { ...entry.silence, sample: findLastSample(live.nodes[entry.node]) }
        else if (answer) {
          const before = live.nodes[entry.node]
          const askedAt = new Map(before.kind === 'answering' ? before.askedAt : [])
          for (const id of answer.ids) askedAt.set(id, entry.asked)
          next.nodes[entry.node] = receiveSample(entry.node, before, answer.sample, { ...entry, now: at, askedAt })
        }
        live = { ...next, events: appendEvents(live.events, listEventsBetween(live, next)) }
        const state = known && readClusterState(live, known)
        return state ? { at, state } : []
      })
  }
}
