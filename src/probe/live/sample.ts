import type { ProbeContext } from '../context.ts'
import { splitOutput } from '../output.ts'
import { timedOut } from '../probe.ts'
import { path } from '../script.ts'
import { sentText } from '../shell.ts'
import { type LabCell, type LabRow, queryLabRow, readLabCell } from './lab-rows.ts'
import type { Unanswered } from './live-system.ts'
import { type KnownMachine, type Machine, queryMachine, readMachine } from './machine.ts'
import { forSystems, queries, type SystemId, type SystemQuery } from './systems.ts'

/** The script that asks a controller for its state, with everything that is needed to read the output. */
export interface SampleScript {
  readonly text: string
  readonly asked: readonly SystemQuery[]
  readonly labRows: readonly LabRow[]
  readonly context: ProbeContext
  /** Random text that begins each mark between sections, so that no output can forge a mark. */
  readonly nonce: string
  /** Maximum length of the output. */
  readonly bytes: number
}

/** The answer to a query; undefined if the daemon does not run or has not been asked yet. */
type QueryAnswer = object | Unanswered | undefined

/** The answers of each system, by the name of the query. */
export type QueryAnswers = Readonly<Record<SystemId, Readonly<Record<string, QueryAnswer>>>>

/** The state of a controller at one moment. */
export interface Sample {
  readonly machine: Machine
  /** Daemons that were not asked this time have their former answers. */
  readonly findings: QueryAnswers
  /** The cells of the open lab's own rows, by title. */
  readonly labCells: ReadonlyMap<string, LabCell>
}

/** The answer to the first query, which decides whether a daemon counts as answering. */
export const mainFinding = (system: SystemId, findings: QueryAnswers): QueryAnswer => Object.values(findings[system])[0]

/** The answers of one system that the parser understood. */
export const understood = (findings: QueryAnswers[SystemId]): Readonly<Record<string, object | undefined>> =>
  Object.fromEntries(
    Object.entries(findings).map(([name, finding]) => [name, typeof finding === 'object' ? finding : undefined])
  )

/** Up to this number, queries are asked one after the other: that takes fewer processes, but longer if daemons hang. */
const maxInTurn = 2

/** Far more than a healthy controller prints. */
const maxBytes = 400_000

const section = (nonce: string, name: string, script: string): string =>
  `echo; echo "${nonce} begin ${name}"; ( ${script}\n) 2>&1; code=$?; echo; echo "${nonce} end $code"`

/** The name of a section has no digits. */
const nameOfLabRow = (at: number): string => `lab.${String.fromCharCode('a'.charCodeAt(0) + at)}`

/** The first descriptor that a shell has not opened itself. */
const firstFree = 3

/** Shell text that runs scripts at the same time and prints their outputs one after the other, without temporary files. */
const atOnce = (scripts: readonly string[]): string =>
  scripts.reduceRight(
    (others, script, index) => `{ ${script}\n} | { exec ${firstFree + index}<&0 </dev/null\n${others}\n}`,
    `cat ${scripts.map((_, index) => `/dev/fd/${firstFree + index}`).join(' ')}`
  )

/**
 * Builds the script. It changes nothing, and ends after little more than two seconds, whatever hangs.
 * @param known facts of the last answer that need not be searched for again
 */
export const buildSampleScript = (
  asked: readonly SystemQuery[],
  known: KnownMachine | undefined,
  context: ProbeContext,
  nonce: string,
  labRows: readonly LabRow[] = []
): SampleScript => {
  const daemons = asked.map(({ id, script }) => section(nonce, id, sentText(script)))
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
 * Reads the output of the script; undefined without the state of the machine.
 * @param before the last answer, for everything that was not asked this time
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
    if (!asked.includes(query)) return before?.findings[query.system][query.name]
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
    findings: forSystems((system) => {
      if (machine.services[system].kind !== 'running') return {}
      const its = queries.filter((query) => query.system === system)
      return Object.fromEntries(its.map((query) => [query.name, answerTo(query)]))
    })
  }
}
