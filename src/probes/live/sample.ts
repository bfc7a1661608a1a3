import type { ProbeContext } from '../context.ts'
import { splitOutput } from '../output.ts'
import { timedOut } from '../probe.ts'
import { path } from '../script.ts'
import { getSentText } from '../shell.ts'
import { type LabCell, type LabRow, queryLabRow, readLabCell } from './lab-rows.ts'
import type { Unanswered } from './live-system.ts'
import { type KnownMachine, type Machine, queryMachine, readMachine } from './machine.ts'
import { mapSystems, queries, type SystemId, type SystemQuery } from './systems.ts'

/** This script asks a controller for its state. The object has everything that is needed to read the output. */
export interface SampleScript {
  readonly text: string
  readonly asked: readonly SystemQuery[]
  readonly labRows: readonly LabRow[]
  readonly context: ProbeContext
  /** This random text begins each mark between sections, so that no output can forge a mark. */
  readonly nonce: string
  /** The output may have at most this many bytes. */
  readonly bytes: number
}

/** An answer is undefined if the daemon does not run or has not been asked yet. */
type QueryAnswer = object | Unanswered | undefined

export type QueryAnswers = Readonly<Record<SystemId, Readonly<Record<string, QueryAnswer>>>>

/** A sample is the state of a controller at one moment. */
export interface Sample {
  readonly machine: Machine
  /** Daemons that were not asked this time have their former answers. */
  readonly answers: QueryAnswers
  /** These cells belong to the open lab's own rows. The key is the title of the row. */
  readonly labCells: ReadonlyMap<string, LabCell>
}

/** Returns the answer to the first query, which decides whether a daemon counts as answering. */
export const getMainAnswer = (system: SystemId, answers: QueryAnswers): QueryAnswer => Object.values(answers[system])[0]

/** Keeps the answers of one system that the parser understood. */
export const keepParsedAnswers = (answers: QueryAnswers[SystemId]): Readonly<Record<string, object | undefined>> =>
  Object.fromEntries(
    Object.entries(answers).map(([name, answer]) => [name, typeof answer === 'object' ? answer : undefined])
  )

/** Up to this number, queries are asked in turn, which takes fewer processes, but more time if daemons hang. */
const maxInTurn = 2

/** This limit is far more than a healthy controller prints. */
const maxBytes = 400_000

const section = (nonce: string, name: string, script: string): string =>
  `echo; echo "${nonce} begin ${name}"; ( ${script}\n) 2>&1; code=$?; echo; echo "${nonce} end $code"`

/** The name of a section has no digits. */
const nameOfLabRow = (at: number): string => `lab.${String.fromCharCode('a'.charCodeAt(0) + at)}`

/** This descriptor is the first that a shell has not opened itself. */
const firstFree = 3

/** Builds shell text that runs scripts at the same time and prints their outputs in turn, without temporary files. */
const atOnce = (scripts: readonly string[]): string =>
  scripts.reduceRight(
    (others, script, index) => `{ ${script}\n} | { exec ${firstFree + index}<&0 </dev/null\n${others}\n}`,
    `cat ${scripts.map((_, index) => `/dev/fd/${firstFree + index}`).join(' ')}`
  )

/**
 * Builds the script, which changes nothing, and ends after little more than two seconds, whatever hangs.
 * @param known has the facts of the last answer that need not be searched for again
 */
export const buildSampleScript = (
  asked: readonly SystemQuery[],
  known: KnownMachine | undefined,
  context: ProbeContext,
  nonce: string,
  labRows: readonly LabRow[] = []
): SampleScript => {
  const daemons = asked.map(({ id, script }) => section(nonce, id, getSentText(script)))
  const ofDaemons = daemons.length > maxInTurn ? [atOnce(daemons)] : daemons
  const ofLab = labRows.map((row, at) => section(nonce, nameOfLabRow(at), queryLabRow(row)))
  return {
    text: [
      `export PATH=${path} LC_ALL=C`,
      `echo "${nonce} begin machine"; { ${queryMachine(known)}\n} 2>&1; echo; echo "${nonce} end 0"`,
      // The daemons count as one script here, because sh has only seven free descriptors.
      ...(ofLab.length === 0 ? ofDaemons : [atOnce([ofDaemons.join('\n') || ':', ...ofLab])])
    ].join('\n'),
    asked,
    labRows,
    context,
    nonce,
    bytes: maxBytes
  }
}

/**
 * Reads the output of the script. The result is undefined without the state of the machine.
 * @param before is the last answer, which supplies everything that was not asked this time
 */
export const readSample = (
  { asked, labRows, context, nonce }: SampleScript,
  output: string,
  before?: Sample
): Sample | undefined => {
  const { sections } = splitOutput(output, nonce)
  const own = sections.get('machine')
  const machine = own && readMachine(own, context, before?.machine)
  if (machine === undefined) return undefined
  const answerTo = (query: SystemQuery): QueryAnswer => {
    if (!asked.includes(query)) return before?.answers[query.system][query.name]
    const found = sections.get(query.id)
    if (found === undefined) return 'unclear'
    return timedOut.includes(found.exitCode) ? 'silent' : (query.read(found, context) ?? 'unclear')
  }
  const labCells = labRows.map(({ title }, at): [string, LabCell] => {
    const found = sections.get(nameOfLabRow(at))
    return [title, found && readLabCell(found)]
  })
  return {
    machine,
    labCells: new Map(labCells),
    answers: mapSystems((system) => {
      if (machine.services[system].kind !== 'running') return {}
      const its = queries.filter((query) => query.system === system)
      return Object.fromEntries(its.map((query) => [query.name, answerTo(query)]))
    })
  }
}
