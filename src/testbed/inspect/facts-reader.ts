import { randomBytes } from 'node:crypto'
import { QuorateError } from '../../base/errors.ts'
import type { NodeName, Topology } from '../../base/topology.ts'
import { forEachNode } from '../../base/topology.ts'
import type { ProbeRun, WantedFacts } from '../../checks/judge/evaluate.ts'
import type { Channel, ChannelAnswer, Controllers, MachineState } from '../../engines/engine.ts'
import type { UnknownReason } from '../../probes/probe.ts'
import { makeUnknownFacts, maskOutput, type Reply, readReplies } from '../../probes/read.ts'
import {
  listProbes,
  listSections,
  listSectionsToJudge,
  type NamedSection,
  nameSection,
  type ProbeId
} from '../../probes/registry.ts'
import { buildScript } from '../../probes/script.ts'

/**
 * Returns the seconds for all probes of a controller, before the slowness. Each probe may have to wait for one daemon
 * that hangs, and the last probe must still get its turn.
 */
const secondsFor = (probes: number): number => 3 + 2 * probes

/** The transport of query and answer gets this many further milliseconds. */
const transportTime = 1000

const reasonOf = {
  stopped: 'machine-stopped',
  frozen: 'machine-frozen',
  absent: 'machine-absent',
  unknown: 'no-answer',
  running: 'no-answer'
} as const satisfies Record<MachineState, UnknownReason>

type Reachable = Pick<Controllers, 'identity' | 'openChannel' | 'stateOf'>

/** These are the raw answers to the first query of a probe run. Grading makes facts of them again. */
export interface RecordedProbeRun {
  readonly at: string
  /** The sections with these names were asked for. */
  readonly sections: readonly string[]
  /** These sections did not exist at the time of the run, so the parsers do without them. */
  readonly waivedSections?: readonly string[]
  readonly nodes: Readonly<Record<NodeName, RecordedReply>>
}

/** A reply is the output of one controller, with the random text that marks its sections. */
export type RecordedReply = { readonly nonce: string; readonly output: string } | { readonly reason: UnknownReason }

/** Runs sections on a controller, or takes their output from a recording. */
export type RunSections = (node: NodeName, sections: readonly NamedSection[]) => Promise<RecordedReply>

/** Runs the probes on all controllers. The facts of a controller that cannot be asked are unknown, with a reason. */
export const runProbes = async (
  ask: RunSections,
  topology: Topology,
  wanted: WantedFacts
): Promise<ProbeRun & { readonly recorded: RecordedProbeRun }> => {
  const { facts, toExplain, fillIn } = wanted
  const at = new Date().toISOString()
  const probes = listProbes(facts)
  const atFirst = listSectionsToJudge(facts, fillIn)
  const later = listSections(toExplain, fillIn).filter(
    ({ probe, name }) => !atFirst.some((first) => first.probe === probe && first.name === name)
  )
  const replyOf = (
    node: NodeName,
    sections: readonly NamedSection[],
    { nonce, output }: Extract<RecordedReply, { nonce: string }>
  ): Reply => ({ script: { sections, context: { node, topology }, nonce }, output })
  // The first answer is parsed while the other controllers are still busy.
  const answers = await forEachNode(async (node) => {
    const reply = await ask(node, atFirst)
    const seen =
      'output' in reply ? readReplies([replyOf(node, atFirst, reply)]) : makeUnknownFacts(probes, reply.reason)
    return { reply, seen }
  })
  return {
    facts: await forEachNode(async (node) => answers[node].seen),
    recorded: {
      at,
      sections: atFirst.map(nameSection),
      nodes: await forEachNode(async (node) => answers[node].reply)
    },
    followUp: async (more) => (await runProbes(ask, topology, { ...wanted, facts: more })).facts,
    explained: () =>
      forEachNode(async (node) => {
        const { reply: first, seen } = answers[node]
        // A controller that has just not answered is not asked again.
        if (!('output' in first)) return makeUnknownFacts([...probes, ...toExplain], first.reason)
        const second = await ask(node, later)
        if (!('output' in second)) return { ...makeUnknownFacts(toExplain, second.reason), ...seen }
        // The facts of the first answer stay, even if the second answer cannot be parsed.
        const whole = readReplies([replyOf(node, atFirst, first), replyOf(node, later, second)])
        const isLost = (id: ProbeId): boolean => whole[id]?.facts.kind === 'unknown'
        return { ...whole, ...Object.fromEntries(probes.flatMap((id) => (isLost(id) ? [[id, seen[id]]] : []))) }
      })
  }
}

/** The reader gets facts from the controllers, in one round trip each, over channels that stay open. */
export class FactsReader {
  readonly #controllers: Reachable
  /** The slowness multiplies time limits. A reader that stays open for hours gets a new value from time to time. */
  slowness: number
  readonly #channels = new Map<NodeName, Channel>()
  #isClosed = false

  constructor(controllers: Reachable, slowness: number) {
    this.#controllers = controllers
    this.slowness = slowness
  }

  probe(wanted: WantedFacts): ReturnType<typeof runProbes> {
    return runProbes((node, sections) => this.ask(node, sections), this.#controllers.identity.topology, wanted)
  }

  /** A probe run under way gets no answer. It must not reopen a channel, which would keep the program running. */
  [Symbol.dispose](): void {
    this.#isClosed = true
    for (const channel of this.#channels.values()) channel[Symbol.dispose]()
    this.#channels.clear()
  }

  async ask(node: NodeName, sections: readonly NamedSection[]): Promise<RecordedReply> {
    const seconds = secondsFor(new Set(sections.map(({ probe }) => probe)).size) * this.slowness
    const context = { node, topology: this.#controllers.identity.topology }
    // A reboot or a restore may have closed the open channel. Then a new channel is tried, once.
    for (const isNew of [false, true]) {
      if (this.#isClosed) return { reason: 'no-answer' }
      const channel = isNew ? await this.#open(node) : this.#channels.get(node)
      if (channel === undefined) {
        if (isNew) return { reason: await this.#whyNot(node) }
        continue
      }
      const script = buildScript(sections, context, randomBytes(16).toString('hex'), seconds, this.slowness)
      const milliseconds = seconds * 1000 + transportTime * this.slowness
      const answer = await channel.ask(script.text, { milliseconds, bytes: script.bytes })
      if (answer.kind === 'output') return { nonce: script.nonce, output: maskOutput(script, answer.text) }
      this.#channels.delete(node)
      channel[Symbol.dispose]()
      if (answer.reason === 'time-out') return { reason: await this.#whyNot(node, 'time-out') }
    }
    return { reason: await this.#whyNot(node) }
  }

  /** Runs a script over the channel of the last probe run. No probe run may be under way. */
  async askOpen(node: NodeName, ...query: Parameters<Channel['ask']>): Promise<ChannelAnswer> {
    const channel = this.#channels.get(node)
    const answer = (await channel?.ask(...query)) ?? { kind: 'silent', reason: 'closed' }
    if (answer.kind === 'output') return answer
    this.#channels.delete(node)
    channel?.[Symbol.dispose]()
    return answer
  }

  /** @returns undefined if the machine cannot be entered @throws the errors of an engine that cannot be reached */
  async #open(node: NodeName): Promise<Channel | undefined> {
    try {
      const channel = await this.#controllers.openChannel(node)
      // The reader was closed while the channel was being opened.
      if (this.#isClosed) {
        channel[Symbol.dispose]()
        return undefined
      }
      this.#channels.set(node, channel)
      return channel
    } catch (error) {
      if (error instanceof QuorateError && error.code === 'engine-refused') return undefined
      throw error
    }
  }

  async #whyNot(node: NodeName, ofRunning: UnknownReason = 'no-answer'): Promise<UnknownReason> {
    const state = await this.#controllers.stateOf(node)
    return state === 'running' ? ofRunning : reasonOf[state]
  }
}
