import { maskLogins } from '../base/secrets/redact.ts'
import type { ProbeContext } from './context.ts'
import { joinOutput, mapSteps, removeMarks, splitOutput, splitSteps } from './output.ts'
import {
  type EvidenceSource,
  notRun,
  type ProbeSection,
  resolveStep,
  type SectionOutput,
  timedOut,
  type UnknownReason
} from './probe.ts'
import { getProbe, type NamedSection, type NodeFacts, nameSection, type Observation, type ProbeId } from './registry.ts'
import type { ProbeScript } from './script.ts'
import { getShownText } from './shell.ts'

/** These parts of a script are needed to read its output. */
type SentScript = Pick<ProbeScript, 'sections' | 'context' | 'nonce'>

export interface Reply {
  readonly script: SentScript
  readonly output: string
}

/**
 * Reads the output of scripts that ran different sections on one controller. Output that is cut off, mixed up or forged
 * gives unknown facts, never an exception.
 */
export const readReplies = (replies: readonly Reply[]): NodeFacts => {
  const asked = replies.flatMap(({ script, output }): readonly SentSection[] => {
    const { sections, exitCode } = splitOutput(output, script.nonce)
    const ifMissing: UnknownReason =
      exitCode !== undefined && timedOut.includes(exitCode) ? 'time-out' : 'not-understood'
    return script.sections.map((one) => ({
      ...one,
      context: script.context,
      printed: sections.get(nameSection(one)),
      ifMissing
    }))
  })
  const probes = [...new Set(asked.map(({ probe }) => probe))]
  return collectObservations(probes, (id) =>
    observeProbe(
      id,
      asked.filter(({ probe }) => probe === id)
    )
  )
}

/** `maskOutput` gives this exit code to a section whose file was cut off. The output is then the file's path. */
const cutOff = 125

const findCutFile = ({ limit }: ProbeSection, { output }: SectionOutput): string | undefined => {
  if (limit === undefined) return undefined
  const [unnamed = '', ...named] = (splitSteps(output).command?.output ?? '').split(/(?:^|\n)==> (\/.*) <==\n/)
  const parts = [limit.file, unnamed, ...named]
  return parts.find((_, index) => index % 2 === 0 && Buffer.byteLength(parts[index + 1] ?? '') >= limit.bytes)
}

/** The mask removes comments, so only the unmasked output shows that a file was cut off. */
const maskSection = (section: ProbeSection, printed: SectionOutput): SectionOutput => {
  const cutFile = findCutFile(section, printed)
  return cutFile === undefined
    ? { ...printed, output: mapSteps(printed.output, section.mask ?? maskLogins) }
    : { output: cutFile, exitCode: cutOff }
}

/** Applies the `mask` of each section to a script's output, before the output is parsed, recorded or submitted. */
export const maskOutput = ({ sections: sent, nonce }: SentScript, output: string): string => {
  const { sections, exitCode } = splitOutput(output, nonce)
  const masked = sent.flatMap((one) => {
    const name = nameSection(one)
    const printed = sections.get(name)
    return printed === undefined ? [] : [[name, maskSection(one.section, printed)] as const]
  })
  return joinOutput({ sections: new Map(masked), exitCode }, nonce)
}

export const readOutput = (script: SentScript, output: string): NodeFacts => readReplies([{ script, output }])

/** Makes the facts of a controller that could not be asked. */
export const makeUnknownFacts = (probes: readonly ProbeId[], reason: UnknownReason): NodeFacts =>
  collectObservations(probes, () => ({ facts: { kind: 'unknown', reason }, evidence: {} }))

const collectObservations = (probes: readonly ProbeId[], observation: (id: ProbeId) => Observation): NodeFacts =>
  Object.fromEntries(probes.map((id) => [id, observation(id)]))

interface SentSection extends NamedSection {
  readonly context: ProbeContext
  readonly printed: SectionOutput | undefined
  /** The facts are unknown for this reason if `printed` is missing. */
  readonly ifMissing: UnknownReason
}

const observeProbe = (id: ProbeId, asked: readonly SentSection[]): Observation => {
  const own = asked.flatMap((one) => (one.printed === undefined ? [] : [{ ...one, printed: one.printed }]))
  const cut = own.find(({ section, printed }) => section.limit !== undefined && printed.exitCode === cutOff)
  if (cut?.section.limit !== undefined) {
    const limit = { ...cut.section.limit, file: cut.printed.output }
    return { facts: { kind: 'unknown', reason: 'too-large', ...limit }, evidence: {} }
  }
  const evidence = Object.fromEntries(
    own.flatMap((one) => {
      const { fallback } = one.section
      const isReplaced = fallback !== undefined && !fallback.without.test(one.printed.output)
      const shown = (isReplaced && own.find(({ name }) => name === fallback.section)) || one
      const found = findEvidence(shown, shown.printed)
      return found === undefined ? [] : [[one.name, found] as const]
    })
  )
  const [first] = asked
  const missing = asked.find(({ printed }) => printed === undefined)
  if (first === undefined || missing !== undefined) {
    return { facts: { kind: 'unknown', reason: missing?.ifMissing ?? 'not-understood' }, evidence }
  }
  const sections = Object.fromEntries([
    ...Object.keys(getProbe(id).sections).map((name) => [name, notRun] as const),
    ...own.map(({ name, printed }) => [name, { ...printed, output: removeMarks(printed.output) }] as const)
  ])
  const facts = getProbe(id).parse(sections, first.context)
  const isLate = own.some(({ printed }) => timedOut.includes(printed.exitCode))
  if (isLate && facts.kind === 'unknown') return { facts: { kind: 'unknown', reason: 'time-out' }, evidence }
  return isLate && facts.kind === 'known' && facts.lost ? { facts, evidence, isLate } : { facts, evidence }
}

/** Returns the command that printed a section's output, or else a shell comment with the name of the section. */
const nameCommand = (one: SentSection, { output, exitCode }: SectionOutput): string => {
  const { section, context } = one
  const { command } = splitSteps(output)
  if (command !== undefined) {
    // A controller must not be able to add a command to one that people may copy.
    const found = command.found.replace(/[^\w ./*@:=-]/g, '?').slice(0, 500)
    return getShownText(resolveStep(section.command, context)).replaceAll('$found', found)
  }
  const hasFailed = section.before !== undefined && section.find === undefined && exitCode !== 0
  const before = hasFailed ? getShownText(resolveStep(section.before ?? '', context)) : '\n'
  return before.includes('\n') ? `# ${nameSection(one)}` : before
}

const findEvidence = (one: SentSection, printed: SectionOutput): EvidenceSource | undefined => {
  if (printed.output === '') return undefined
  return {
    // The getters compute on demand, because few checks fail, and some excerpts cost as much as the facts.
    get command() {
      return nameCommand(one, printed)
    },
    get output() {
      const { before, command } = splitSteps(printed.output)
      return (one.section.excerpt ?? String)(command?.output ?? before)
    }
  }
}
