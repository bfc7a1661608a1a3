import { setTimeout } from 'node:timers/promises'
import { Interrupted, QuorateError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import type { NodeName } from '../../base/topology.ts'
import { judgeStepResults, type Kept, type StepResult } from '../../checks/judge/experiment.ts'
import type { Controllers } from '../../engines/engine.ts'
import { extendTimeLimits } from '../inspect/slow-machine.ts'

export interface ScriptContext {
  readonly controllers: Controllers
  readonly slowness: number
  readonly signal: AbortSignal
}

/** One run of a script gets this many milliseconds. */
const scriptLimit = 60_000

/** Attempts take processor time, so the pause (ms) after a slow attempt grows to a tenth of the time so far. */
const shortestPause = 500
const maxPause = 2000

/** This many characters are kept of an output. They are its end, which tells the reason of a failure. */
const maxCharacters = 16_000

const ending = (text: string): string => text.slice(-maxCharacters)

/** Runs a script on one controller. The exit code is undefined if the machine is silent or the script hangs. */
const runOn = async (
  controllers: Controllers,
  node: NodeName,
  script: string,
  kept: Kept,
  milliseconds: number,
  signal: AbortSignal
): Promise<StepResult> => {
  let stdout = ''
  let printed = ''
  const seconds = Math.max(1, Math.ceil(milliseconds / 1000))
  const given = new AbortController()
  const stop = AbortSignal.any([signal, given.signal])
  const command = ['timeout', '-k', '2', String(seconds), 'bash', '-c', script, 'experiment']
  const end = (exitCode: number | undefined): StepResult => ({ node, exitCode, stdout, printed })
  // The second timer is for a machine that fails together with its timeout(1).
  const lost = setTimeout((seconds + 5) * 1000, undefined, { signal: stop }).then(
    () => end(undefined),
    () => end(undefined)
  )
  const run = controllers
    .exec(node, command, {
      environment: { DEBIAN_FRONTEND: 'noninteractive', ...kept },
      signal: stop,
      onOutput: (stream, chunk) => {
        const text = chunk.toString('utf8')
        printed = ending(printed + text)
        if (stream === 'stdout') stdout = ending(stdout + text)
      }
    })
    .then(
      ({ exitCode }) => end(exitCode === 124 || exitCode === 137 ? undefined : exitCode),
      (error: unknown) => {
        if (error instanceof QuorateError && error.kind !== 'environment') throw error
        return end(undefined)
      }
    )
  try {
    return await Promise.race([run, lost])
  } finally {
    given.abort()
  }
}

/**
 * Runs a script on several controllers at once, repeatedly until it succeeds on all or the time is over.
 * @param isHopeless gets the failures of each attempt, and can end the attempts early
 */
export const runUntilPassed = async (
  { controllers, signal, slowness }: ScriptContext,
  nodes: readonly NodeName[],
  script: string,
  kept: Kept,
  within: number,
  isHopeless?: (failures: readonly StepResult[]) => Promise<boolean>
): Promise<readonly StepResult[]> => {
  const began = performance.now()
  const until = began + within * slowness
  const limit = scriptLimit * slowness
  const sent = extendTimeLimits(script, slowness)
  let seen: readonly StepResult[] | undefined
  for (;;) {
    if (signal.aborted) throw new Interrupted()
    const attemptBegan = performance.now()
    const left = within === 0 ? limit : Math.min(limit, Math.max(1000, until - performance.now()))
    const results = await Promise.all(nodes.map((node) => runOn(controllers, node, sent, kept, left, signal)))
    if (signal.aborted) throw new Interrupted()
    const verdict = judgeStepResults(results)
    if (verdict === 'failed') seen = results
    // The last attempt may be cut off by the time limit. Then an earlier certain failure counts.
    const now = performance.now()
    const attemptPause = Math.max(shortestPause, Math.min(maxPause, (now - began) / 10, 3 * (now - attemptBegan)))
    if (
      verdict === 'passed' ||
      performance.now() + attemptPause >= until ||
      (await isHopeless?.(results.filter(isWrong)))
    ) {
      return verdict === 'no-verdict' ? (seen ?? results) : results
    }
    await pause(attemptPause, signal)
  }
}

export const isWrong = ({ exitCode }: StepResult): boolean => exitCode !== 0
