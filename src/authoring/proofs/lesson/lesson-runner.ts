import { Interrupted, QuorateError } from '../../../base/errors.ts'
import type { Job } from '../../../base/job.ts'
import { pause } from '../../../base/pause.ts'
import { stripControl } from '../../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import { fillGaps } from '../../../course/lesson/gaps.ts'
import type { BlockStep, Step } from '../../../course/lesson/lesson-steps.ts'
import { fillPlaceholders } from '../../../course/variables.ts'
import { getSlowness } from '../../../progress/store/testbed.ts'
import type { Study } from '../../../progress/study/study.ts'
import type { InHand, SeenCommand } from '../../../render/terminal/command-reader.ts'
import { type CommandLogger, openCommandLogger } from '../../../testbed/explaining/command-log.ts'
import { openTestbed, type TestbedContext, type TestbedHandle } from '../../../testbed/machines/session.ts'
import type { StepProblem } from './fault.ts'
import { listCalls, runCalls } from './host-block.ts'
import { LessonShell, stoppedMessage } from './shell.ts'

/** The times are in milliseconds. The limits are multiplied by the machine's slowness. */
export interface Pace {
  /** No learner types the next block sooner, so a lesson need not mention a shorter wait. */
  readonly betweenBlocks: number
  readonly blockLimit: number
  readonly waitLimit: number
}

export const usualPace: Pace = { betweenBlocks: 1000, blockLimit: 420_000, waitLimit: 150_000 }

/** Returns the keys for a line, or for a control key such as `Ctrl-C`. */
const keysOf = (line: string): string =>
  /^Ctrl-[A-Z]$/.test(line) ? String.fromCharCode(line.charCodeAt(line.length - 1) - 64) : `${line}\r`

/** A block that continues after errors has no exit code that reveals these errors. */
const shellError = /^-?bash: .*(?:command not found|syntax error)/m

const shownLines = 12

const problem = (kind: StepProblem['kind'], output = '', node?: NodeName): StepProblem => ({
  kind,
  ...(node && { node }),
  output: output.trim().split('\n').slice(-shownLines).join('\n')
})

/** Compares the end of a block with what the lesson announces. */
export const judgeEnd = (
  { fails, keepsGoing = false }: { readonly fails?: string | undefined; readonly keepsGoing?: boolean },
  { exitCode, output }: { readonly exitCode: number; readonly output: string }
): StepProblem['kind'] | undefined => {
  if (fails === undefined) return (keepsGoing ? shellError.test(output) : exitCode !== 0) ? 'failed' : undefined
  // The shell would complain of a failure that the lesson has asked for.
  if (output.includes(stoppedMessage)) return 'stopped'
  if (!keepsGoing && exitCode === 0) return 'did-not-fail'
  return output.includes(fails) ? undefined : 'not-seen'
}

/** Takes the steps of a lesson in one shell on each controller. It holds no lock, as the UI holds none. */
export class LessonRunner {
  readonly #context: TestbedContext
  readonly #study: Pick<Study, 'course' | 'values'>
  readonly #job: Job
  readonly #pace: Pace
  readonly #shells = new Map<NodeName, LessonShell>()
  /** These blocks run in the background, and their end has not been judged. */
  readonly #running = new Map<NodeName, BlockStep>()
  /** Earlier connections stay open for their shells. */
  readonly #connections: TestbedHandle[] = []
  #testbed: TestbedHandle | undefined
  #recorder: CommandLogger | undefined
  #inHand: InHand | undefined

  constructor(context: TestbedContext, study: Pick<Study, 'course' | 'values'>, job: Job, pace: Pace = usualPace) {
    this.#context = context
    this.#study = study
    this.#job = job
    this.#pace = pace
  }

  async connect(): Promise<TestbedHandle> {
    if (this.#testbed !== undefined) return this.#testbed
    this.#testbed = await openTestbed(this.#context, 'to-read', this.#job)
    this.#connections.push(this.#testbed)
    this.#recorder = openCommandLogger(this.#testbed, this.#study)
    return this.#testbed
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const shell of this.#shells.values()) shell.close()
    await this.#recorder?.written()
    for (const connection of this.#connections) await connection[Symbol.asyncDispose]()
  }

  async take(step: Step, inHand?: InHand): Promise<readonly StepProblem[]> {
    this.#inHand = inHand
    if (step.kind === 'skip') return []
    const text = this.#fill(step.text)
    if (step.kind === 'host') return this.#runOnHost(text, step.fails)
    const nodes = step.kind === 'block' ? await this.#chooseNodes(step) : step.nodes
    if (nodes.length === 0) return [problem('no-controller')]
    const problems: StepProblem[] = []
    for (const node of nodes) {
      if (step.kind === 'block') problems.push(...(await this.#typeBlock(node, step, text)))
      else if (step.kind === 'type') problems.push(...(await this.#typeLine(node, text)))
      else if (step.kind === 'see') problems.push(...(await this.#see(node, text)))
      else problems.push(...(await this.#runScript(node, step.kind, text, this.#fill(step.file ?? ''))))
      // The other controllers have had the same time.
      if (step.kind === 'wait' && problems.length > 0) break
    }
    return problems
  }

  /** Waits for the blocks in the background. */
  async finish(): Promise<readonly StepProblem[]> {
    const problems = await Promise.all(nodeNames.map((node) => this.#awaitEnd(node)))
    await this.#recorder?.written()
    return problems.flat()
  }

  #note(node: NodeName, command: SeenCommand): void {
    this.#recorder?.note(node, command, this.#inHand)
  }

  #fill(text: string): string {
    return fillPlaceholders(fillGaps(text), this.#study.values)
  }

  /** @returns whether the condition came true in time */
  async #until(limit: number, interval: number, condition: () => Promise<boolean> | boolean): Promise<boolean> {
    const end = performance.now() + limit * getSlowness(await this.connect())
    while (!(await condition())) {
      if (performance.now() > end) return false
      await pause(interval, this.#job.signal)
    }
    return true
  }

  /** A controller that is off or boots counts as a command that fails. */
  async #exec(node: NodeName, script: string, file = ''): Promise<{ readonly ok: boolean; readonly output: string }> {
    const testbed = await this.connect()
    const seconds = String(Math.round((this.#pace.waitLimit * getSlowness(testbed)) / 1000))
    const options = { environment: { BLOCK: file, HOME: '/root' }, signal: this.#job.signal }
    try {
      const result = await testbed.controllers.exec(node, ['timeout', seconds, 'bash', '-ec', script], options)
      return { ok: result.exitCode === 0, output: stripControl(result.stdout + result.stderr) }
    } catch (error) {
      if (error instanceof Interrupted || !(error instanceof QuorateError)) throw error
      return { ok: false, output: error.code }
    }
  }

  async #runScript(
    node: NodeName,
    kind: 'run' | 'wait',
    script: string,
    file: string
  ): Promise<readonly StepProblem[]> {
    let output = ''
    const hasSucceeded = await this.#until(kind === 'wait' ? this.#pace.waitLimit : 0, 1000, async () => {
      const result = await this.#exec(node, script, file)
      output = result.output
      return result.ok
    })
    // The script stands for work by hand, such as that in an editor. So a learner would not see its errors.
    if (kind === 'run') this.#note(node, { text: script })
    return hasSucceeded ? [] : [problem(kind === 'wait' ? 'did-not-end' : 'failed', output, node)]
  }

  async #chooseNodes({ nodes, on }: BlockStep): Promise<readonly NodeName[]> {
    if (on === undefined) return nodes.length > 0 ? nodes : nodeNames.slice(0, 1)
    const chosen: NodeName[] = []
    await this.#until(this.#pace.waitLimit, 1000, async () => {
      for (const node of nodeNames) {
        if (chosen.length === 0 && (await this.#exec(node, this.#fill(on))).ok) chosen.push(node)
      }
      return chosen.length > 0
    })
    return chosen
  }

  /** Opens a new shell if a reboot has ended the last shell. */
  async #openShell(node: NodeName): Promise<LessonShell | undefined> {
    const isReady = await this.#until(this.#pace.waitLimit, 100, async () => {
      const shell = this.#shells.get(node)
      if (shell?.isClosed === false) return shell.exitCode !== undefined
      if ((await this.#exec(node, 'true')).ok)
        this.#shells.set(
          node,
          await LessonShell.open(await this.connect(), node, (command) => this.#note(node, command))
        )
      return false
    })
    return isReady ? this.#shells.get(node) : undefined
  }

  async #typeBlock(node: NodeName, step: BlockStep, text: string): Promise<readonly StepProblem[]> {
    const earlier = await this.#awaitEnd(node)
    await pause(this.#pace.betweenBlocks, this.#job.signal)
    const shell = await this.#openShell(node)
    if (shell === undefined) return [...earlier, problem('shell-closed', '', node)]
    shell.enter(text, step.keepsGoing, step.id && this.#inHand ? { lab: this.#inHand.lab, id: step.id } : undefined)
    this.#running.set(node, step)
    return step.background ? earlier : [...earlier, ...(await this.#awaitEnd(node))]
  }

  async #awaitEnd(node: NodeName): Promise<readonly StepProblem[]> {
    const [step, shell] = [this.#running.get(node), this.#shells.get(node)]
    if (step === undefined || shell === undefined) return []
    this.#running.delete(node)
    await this.#until(this.#pace.blockLimit, 100, () => shell.isClosed || shell.exitCode !== undefined)
    const { exitCode, output, isClosed } = shell
    if (exitCode !== undefined) {
      const kind = judgeEnd({ ...step, fails: step.fails && this.#fill(step.fails) }, { exitCode, output })
      return kind === undefined ? [] : [problem(kind, output, node)]
    }
    if (isClosed) return step.background ? [] : [problem('shell-closed', output, node)]
    shell.close()
    return [problem('did-not-end', output, node)]
  }

  /** At a prompt, the line is a command that runs in the background. */
  async #typeLine(node: NodeName, line: string): Promise<readonly StepProblem[]> {
    await pause(this.#pace.betweenBlocks, this.#job.signal)
    const [step, shell] = [this.#running.get(node), this.#shells.get(node)]
    if (step === undefined || shell === undefined || shell.isClosed || shell.exitCode !== undefined) {
      if (line === 'Ctrl-C') return this.#awaitEnd(node)
      return this.#typeBlock(
        node,
        { kind: 'block', nodes: [node], text: line, keepsGoing: false, background: true },
        line
      )
    }
    shell.send(keysOf(line))
    if (line !== 'Ctrl-C') return []
    // An interrupted command has no exit code to judge.
    this.#running.set(node, { ...step, keepsGoing: true })
    return this.#awaitEnd(node)
  }

  async #see(node: NodeName, text: string): Promise<readonly StepProblem[]> {
    const shell = this.#shells.get(node)
    const isSeen = (): boolean => shell?.output.includes(text) === true
    await this.#until(
      this.#pace.waitLimit,
      100,
      () => isSeen() || shell?.isClosed !== false || shell.exitCode !== undefined
    )
    return isSeen() ? [] : [problem('not-seen', shell?.output, node)]
  }

  async #runOnHost(text: string, fails: string | undefined): Promise<readonly StepProblem[]> {
    const calls = listCalls(text)
    if (calls === undefined) return [problem('not-allowed', text)]
    await this.#recorder?.written()
    const end = await runCalls(this.#context, calls, this.#job.signal)
    // A rollback or a rebuild may have replaced machines.
    this.#testbed = undefined
    const kind = judgeEnd({ fails }, end)
    return kind === undefined ? [] : [problem(kind, end.output)]
  }
}
