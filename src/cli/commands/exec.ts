import type { Readable } from 'node:stream'
import { callError, Interrupted } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { isNodeName, type NodeName, nodeNames } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import { withTestbed } from '../../testbed/machines/session.ts'
import { explainRefusal } from '../../testbed/machines/shell.ts'
import type { CliContext, CommandHandler } from '../context.ts'

/** @throws call error `node-unknown`, which suggests the nearest name */
export const parseNodeName = (name: string, alsoAll: boolean): NodeName => {
  if (isNodeName(name)) return name
  const known = alsoAll ? [...nodeNames, 'all'] : nodeNames
  throw callError('node-unknown', {
    name: name.slice(0, 80),
    nearest: findNearest(name, known),
    known: known.join(', ')
  })
}

/** Runs `quorate exec NODE|all -- CMD…`, which runs a command as root and ends with the exit code of that command. */
export const run: CommandHandler<[string, string[]]> = async (context, target, given) => {
  // The first `--` belongs to Quorate, and a later `--` belongs to the command.
  const command = given[0] === '--' ? given.slice(1) : given
  if (command.length === 0) throw callError('command-missing', {})
  const nodes = target === 'all' ? nodeNames : [parseNodeName(target, true)]
  return withTestbed(context.lab, 'to-enter', context.job, async ({ controllers }) => {
    await noteInDrill(context, nodes, command)
    const results = await Promise.all(
      nodes.map((node) =>
        execOn(context, controllers, node, command, nodes.length > 1).catch((error: unknown) =>
          explainRefusal(controllers, node, error)
        )
      )
    )
    if (context.job.signal.aborted) throw new Interrupted()
    await explainMissingCommand(context, controllers, results, command[0] ?? '')
    if (context.json) context.printJson({ nodes: results })
    return results.find(({ exitCode }) => exitCode !== 0)?.exitCode ?? 0
  })
}

/** For a missing command, the engine ends with 127 and says nothing. An existing command may also end with 127. */
const explainMissingCommand = async (
  { messages, remark, job }: CliContext,
  controllers: Controllers,
  results: readonly NodeResult[],
  name: string
): Promise<void> => {
  const lacking: NodeName[] = []
  for (const { name: node } of results.filter(({ exitCode }) => exitCode === 127)) {
    const lookup = await controllers.exec(node, ['sh', '-c', 'command -v -- "$0"', name], { signal: job.signal })
    // A builtin of the shell, such as `cd`, is found without a path.
    if (!lookup.stdout.includes('/')) lacking.push(node)
  }
  if (lacking.length === 0) return
  const words = messages.cli.exec
  remark(words.noCommand({ nodes: messages.check.list(lacking), name: stripControl(name).slice(0, 80) }))
  if (/[\s;|&<>]/.test(name)) remark(words.needsShell)
}

/** During a drill, commands are part of its timeline. */
const noteInDrill = async (
  { home, courseFolder }: CliContext,
  nodes: readonly NodeName[],
  command: readonly string[]
): Promise<void> => {
  if ((await readLiveDrill(home)) === undefined) return
  await (await import('../../testbed/drills/commands.ts')).logExec(home, courseFolder, nodes, command)
}

interface NodeResult {
  readonly name: NodeName
  readonly exitCode: number
  readonly stdout?: string
  readonly stderr?: string
}

/** Without a terminal, debconf would warn of each kind of dialog that it cannot show. */
const environment = { DEBIAN_FRONTEND: 'noninteractive' }

const execOn = async (
  context: CliContext,
  controllers: Controllers,
  node: NodeName,
  command: readonly string[],
  prefixed: boolean
): Promise<NodeResult> => {
  const { signal } = context.job
  if (context.json) return { name: node, ...(await controllers.exec(node, command, { signal, environment })) }
  const targets = { stdout: process.stdout, stderr: process.stderr }
  const prefix = `${context.paint('accent', node)} | `
  const rest = { stdout: Buffer.alloc(0), stderr: Buffer.alloc(0) }
  const onOutput = (stream: 'stdout' | 'stderr', chunk: Buffer): void => {
    if (!prefixed) {
      targets[stream].write(chunk)
      return
    }
    // Only whole lines are written, so that a line never mixes the output of two machines.
    const data = Buffer.concat([rest[stream], chunk])
    const end = data.lastIndexOf(10) + 1
    for (const line of splitLines(data.subarray(0, end)))
      targets[stream].write(Buffer.concat([Buffer.from(prefix), line]))
    rest[stream] = data.subarray(end)
  }
  const stdin: Readable | undefined = prefixed || process.stdin.isTTY ? undefined : process.stdin
  const { exitCode } = await controllers.exec(node, command, {
    signal,
    environment,
    onOutput,
    ...(stdin === undefined ? {} : { stdin })
  })
  // Input that the command did not read must not keep the program alive.
  stdin?.destroy()
  for (const stream of ['stdout', 'stderr'] as const) {
    if (rest[stream].length > 0) targets[stream].write(`${prefix}${rest[stream].toString('utf8')}\n`)
  }
  return { name: node, exitCode }
}

/** Each line keeps its line feed. */
const splitLines = (data: Buffer): Buffer[] => {
  const lines: Buffer[] = []
  for (let from = 0; from < data.length;) {
    const end = data.indexOf(10, from)
    const to = end === -1 ? data.length : end + 1
    lines.push(data.subarray(from, to))
    from = to
  }
  return lines
}
