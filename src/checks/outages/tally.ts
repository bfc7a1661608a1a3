import type { OperationName } from '../../course/drills/schema.ts'
import { type DrillAnswer, type LogEntry, limitText } from './log.ts'
import { encodeSecond, maxStall, type Sign } from './outage.ts'
import { type FailureStep, maxSteps } from './steps.ts'
import { maxEvents, maxRunSeconds, type Timeline, type Track } from './timeline.ts'

interface Second {
  hasAnswer: boolean
  hasFailure: boolean
  outage: number
}

interface Counts {
  until: number
  /** The last request ended at this time, if that request has failed. */
  failedUntil?: number | undefined
  answered: number
  slow: number
  failed: number
  readonly seconds: (Second | undefined)[]
  readonly errors: Map<string, number>
}

/** Takes the worst answer of a second, because a mean would hide that one of three servers is dead. */
const signOf = (second: Second | undefined): Sign => {
  if (second === undefined) return ' '
  if (second.hasFailure) return second.hasAnswer ? '!' : 'x'
  return second.outage > 0 ? '~' : '='
}

const diagnosisOf = ({ isWrong, system, nodes, cause }: DrillAnswer): string =>
  JSON.stringify([isWrong, system, nodes, cause])

/** Only this many different errors are counted, because errors that contain ids would be countless. */
const maxErrors = 50

/** A tally adds up the log of a drill, entry by entry. */
export class Tally {
  readonly #startedAt: number
  readonly #counts = new Map<OperationName, Counts>()
  readonly #events: Omit<Timeline, 'tracks'> = { pauses: [], notices: [], commands: [], marks: {} }
  readonly #loads = { overloaded: 0, normal: 0 }
  readonly acknowledged = { row: new Set<number>(), message: new Set<number>() }
  /** The steps are no part of the timeline, because a running drill shows its timeline. */
  readonly steps: FailureStep[] = []
  readonly received = new Set<number>()
  /** These two fields keep the first and the latest answer to each question. */
  firstAnswer: DrillAnswer = {}
  answer: DrillAnswer = {}
  /** The diagnosis last changed at this time, in ms since 1970. Evidence that is added later does not count. */
  answeredAt: number | undefined

  constructor(startedAt: number, operations: readonly OperationName[]) {
    this.#startedAt = startedAt
    for (const name of operations) {
      this.#counts.set(name, { until: 0, answered: 0, slow: 0, failed: 0, seconds: [], errors: new Map() })
    }
  }

  add(entry: LogEntry): void {
    // The clock of the lab host may have been set meanwhile.
    const at = Math.min(maxRunSeconds * 1000, Math.max(0, Math.round(entry.at - this.#startedAt)))
    const { pauses, notices, commands, marks } = this.#events
    switch (entry.entry) {
      case 'operation':
        this.#count({ ...entry, at })
        return
      case 'acknowledged':
        this.acknowledged[entry.of].add(entry.key)
        return
      case 'received':
        this.received.add(entry.key)
        return
      case 'pause':
        if (pauses.length < maxEvents) pauses.push({ at, ms: Math.round(entry.ms) })
        return
      case 'load':
        this.#loads[entry.isOverloaded ? 'overloaded' : 'normal'] += 1
        return
      case 'notice':
        if (notices.length < maxEvents) notices.push({ at, source: entry.source, kind: entry.kind, text: entry.text })
        return
      case 'step':
        if (this.steps.length < maxSteps) {
          const { entry: _, ...step } = entry
          this.steps.push({ ...step, at })
        }
        return
      case 'command':
        if (commands.length < maxEvents) commands.push({ at, node: entry.node, text: entry.text })
        return
      case 'answer':
        this.firstAnswer = { ...entry.answer, ...this.firstAnswer }
        if (diagnosisOf(entry.answer) !== diagnosisOf(this.answer)) this.answeredAt = entry.at
        this.answer = entry.answer
        return
      case 'mark':
        marks[entry.name] = at
        if (entry.name === 'fault') this.#forgetBaseline()
    }
  }

  /** Before the fault, the cluster may still be getting over the snapshot, and those events would mislead. */
  #forgetBaseline(): void {
    this.#events.notices.length = 0
    this.#events.pauses.length = 0
    this.steps.splice(0, this.steps.length - 1)
    for (const counts of this.#counts.values()) counts.errors.clear()
  }

  #count({ at, name, ms, period, result, error }: Extract<LogEntry, { entry: 'operation' }>): void {
    const counts = this.#counts.get(name)
    if (counts === undefined || result === 'paused') return
    const end = Math.min(at + Math.max(Math.round(ms), period), (maxRunSeconds + 60) * 1000)
    counts.until = Math.max(counts.until, end)
    counts[result] += 1
    const text = error === undefined ? undefined : limitText(error)
    if (text !== undefined && (counts.errors.has(text) || counts.errors.size < maxErrors)) {
      counts.errors.set(text, (counts.errors.get(text) ?? 0) + 1)
    }
    // The outage has gone on between two failed requests, even if the client stood still there.
    const { failedUntil } = counts
    const from =
      result === 'failed' && failedUntil !== undefined && at - failedUntil <= maxStall ? Math.min(at, failedUntil) : at
    counts.failedUntil = result === 'failed' ? end : undefined
    // An operation stands for the time until the next operation, which may span several seconds.
    for (let index = Math.floor(from / 1000); index * 1000 < end; index += 1) {
      const second = counts.seconds[index] ?? { hasAnswer: false, hasFailure: false, outage: 0 }
      counts.seconds[index] = second
      if (result === 'failed') second.hasFailure = true
      else second.hasAnswer = true
      if (result !== 'answered') second.outage += Math.min(end, (index + 1) * 1000) - Math.max(from, index * 1000)
    }
  }

  /** Tells whether the lab host was overloaded for more than a third of the time. */
  get wasOverloaded(): boolean {
    return 2 * this.#loads.overloaded > this.#loads.normal
  }

  get timeline(): Timeline {
    const tracks = [...this.#counts].map(
      ([name, { seconds, errors, failedUntil: _, ...counts }]): Track => ({
        name,
        ...counts,
        seconds: Array.from(seconds, (second) => encodeSecond(signOf(second), second?.outage ?? 0)).join(''),
        errors: [...errors]
          .toSorted(([, one], [, other]) => other - one)
          .slice(0, 5)
          .map(([text, count]) => ({ text, count }))
      })
    )
    return { tracks, ...structuredClone(this.#events) }
  }
}
