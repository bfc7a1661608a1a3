// The command log is kept in files on each controller, so that it comes and goes with snapshots.

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import { type KnownWords, redactRun } from '../../base/secrets/stored.ts'
import { stripControl } from '../../base/text/control.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { changesSomething, endsWithChange } from '../../course/lesson/changes.ts'
import { type CommandLog, digestWords, type ShellRun } from '../../course/lesson/shell-runs.ts'
import { findKnownWords } from '../../course/vocabulary.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import type { InHand, SeenCommand } from '../../render/terminal/command-reader.ts'
import type { Checker } from '../checking/checker.ts'

/** No probe and no description reads this folder, so nothing of it reaches a submission. */
export const commandLogFolder = '/var/lib/quorate/shell'

/** Each file keeps this many lines. One line has one run, as JSON. */
const keptLines = { blocks: 1500, typed: 200 } as const

const limits = { command: 400, line: 200, lines: 6, words: 80, bytes: 400_000, milliseconds: 5000 } as const

const cut = (text: string, length: number): string => {
  const clean = stripControl(text)
    .replace(/\s*\\?\n\s*/g, ' ')
    .replaceAll('\t', ' ')
  return clean.length > length ? `${clean.slice(0, length - 1).toWellFormed()}…` : clean
}

const name = z.string().regex(/^[\w-]{1,80}$/)
const line = (length: number) => z.string().transform((text) => cut(text, length))

const runSchema = z.object({
  at: z.number(),
  lab: name,
  block: name.optional(),
  task: name.optional(),
  isSolution: z.literal(true).optional(),
  words: z.array(name).max(limits.words).optional(),
  failure: z
    .object({ command: line(limits.command), errorOutput: z.array(line(limits.line)).max(limits.lines) })
    .optional()
})

const keepLastRunOfBlocks = (runs: readonly ShellRun[]): readonly ShellRun[] => {
  const last = new Map(runs.map((run) => [`${run.lab} ${run.block}`, run]))
  return runs.filter((run) => run.block === undefined || last.get(`${run.lab} ${run.block}`) === run)
}

/** The learner is root, so the files may hold anything. A line that is no run is left out. */
export const parseRuns = (text: string): readonly ShellRun[] => {
  const runs = text.split('\n').flatMap((written): readonly ShellRun[] => {
    try {
      return [runSchema.parse(JSON.parse(written))]
    } catch {
      return []
    }
  })
  return keepLastRunOfBlocks(runs.toSorted((first, second) => first.at - second.at))
}

/** Returns what the log keeps of a command. A command that was typed by hand and changes nothing is not kept. */
export const toShellRun = (
  { text, block, failure }: SeenCommand,
  inHand: InHand | undefined,
  known: KnownWords,
  at: number
): ShellRun | undefined => {
  const place = block === undefined ? changesSomething(text) && inHand : { lab: block.lab, block: block.id }
  if (!place) return undefined
  if (block !== undefined && failure === undefined) return { at, ...place }
  const { command, output } = redactRun(failure ?? { command: text, output: '' }, known)
  const run = { at, ...place, words: digestWords(command).slice(0, limits.words) }
  if (failure === undefined || (block === undefined && !endsWithChange(text))) return run
  const lines = output.split('\n').filter((printed) => printed.trim() !== '')
  const errorOutput = lines.slice(-limits.lines).map((printed) => cut(printed.trimEnd(), limits.line))
  return { ...run, failure: { command: cut(command.replace(/ {2,}/g, ' '), limits.command), errorOutput } }
}

/** A lost run would look like a block that was left out, so a write gets more time than a read. */
const writeLimit = 20_000

const runScript = async (testbed: Testbed, node: NodeName, script: string, stdin = ''): Promise<string | undefined> => {
  const signal = AbortSignal.timeout((stdin ? writeLimit : limits.milliseconds) * getSlowness(testbed))
  const result = await testbed.controllers.exec(node, ['sh', '-c', script], { stdin, signal }).catch(() => undefined)
  return result?.stdout
}

/** A controller that is off or full loses the run. The loss only makes a later explanation poorer. */
const writeRun = async (testbed: Testbed, node: NodeName, run: ShellRun): Promise<void> => {
  const file = run.block === undefined && !run.isSolution ? 'typed' : 'blocks'
  // The run is appended first, because on a busy disk the time limit may end the script in `sync`.
  const script = `mkdir -p ${commandLogFolder} && cd ${commandLogFolder} && umask 077 && cat >>${file} &&
    tail -n ${keptLines[file]} ${file} >new.$$ && sync new.$$ && mv new.$$ ${file}`
  await runScript(testbed, node, script, `${JSON.stringify(run)}\n`)
}

/** Notes the reference solution of a task, so that the blocks of the task count as neither missing nor failed. */
export const noteSolution = async (testbed: Testbed, place: InHand): Promise<void> => {
  await forEachNode((node) => writeRun(testbed, node, { at: Date.now(), ...place, isSolution: true }))
}

/** @param checker lends its open channels */
export const readCommandLog = async (testbed: Testbed, checker?: Pick<Checker, 'askOpen'>): Promise<CommandLog> => {
  const script = `cd ${commandLogFolder} && timeout 2 tail -q -c ${limits.bytes / 2} blocks typed`
  const ask = async (node: NodeName): Promise<string | undefined> => {
    const milliseconds = limits.milliseconds * getSlowness(testbed)
    const answer = await checker?.askOpen(node, script, { milliseconds, bytes: limits.bytes })
    if (answer?.kind === 'output') return answer.text
    return answer?.reason === 'time-out' ? undefined : runScript(testbed, node, script)
  }
  const texts = await Promise.all(nodeNames.map(async (node) => [node, await ask(node)] as const))
  return Object.fromEntries(texts.flatMap(([node, text]) => (text === undefined ? [] : [[node, parseRuns(text)]])))
}

/** The logger writes the commands of shells in their order, and keeps the command log in memory. */
export interface CommandLogger {
  readonly note: (node: NodeName, command: SeenCommand, inHand: InHand | undefined) => void
  /** Resolves when all noted commands are written. */
  readonly written: () => Promise<unknown>
  readonly read: (checker?: Pick<Checker, 'askOpen'>) => Promise<void>
  /** Returns the log as it was read last, plus the later commands. The object stays the same until a change. */
  readonly getState: () => CommandLog
  readonly subscribe: (listener: () => void) => () => void
}

export const openCommandLogger = (testbed: Testbed, study: Pick<Study, 'course' | 'values'>): CommandLogger => {
  const listeners = new Set<() => void>()
  const writing = new Map<NodeName, Promise<void>>()
  const known = findKnownWords(study)
  let log: CommandLog = {}
  let noted = 0
  const written = (): Promise<unknown> => Promise.all(writing.values())
  const update = (changed: CommandLog): void => {
    if (isDeepStrictEqual(log, { ...log, ...changed })) return
    log = { ...log, ...changed }
    for (const listener of listeners) listener()
  }
  return {
    note: (node, command, inHand) => {
      const run = toShellRun(command, inHand, known, Date.now())
      if (run === undefined) return
      noted += 1
      writing.set(
        node,
        (writing.get(node) ?? Promise.resolve()).then(() => writeRun(testbed, node, run))
      )
      update({ [node]: keepLastRunOfBlocks([...(log[node] ?? []), run]) })
    },
    written,
    read: async (checker) => {
      const before = noted
      await written()
      const found = await readCommandLog(testbed, checker)
      // The answer may lack the commands that were noted meanwhile.
      if (noted === before) update(found)
    },
    getState: () => log,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    }
  }
}
