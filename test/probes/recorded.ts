import { readFileSync } from 'node:fs'
import { buildTopology, type NodeName, nodeNames, type Topology } from '../../src/base/topology.ts'
import { readOutput } from '../../src/probes/read.ts'
import {
  listSections,
  type NamedSection,
  type NodeFacts,
  nameSection,
  type ProbeId,
  probeIds
} from '../../src/probes/registry.ts'
import { buildScript, type ProbeScript } from '../../src/probes/script.ts'
import { upgradeOutput } from '../../src/probes/upgrade-output.ts'

/** The addresses in the recordings. */
export const topology = buildTopology('10.99')

/** The nonce in the recordings. */
export const nonce = 'a'.repeat(32)

/** The script whose output was recorded. Tests also run it, so its time limit is enough for a busy machine. */
export const scriptFor = (node: NodeName, probes: readonly ProbeId[] = probeIds): ProbeScript =>
  buildScript(listSections(probes), { node, topology }, nonce, 100)

/** The script whose output a recording is. Sections that only explain failures may have come later, and are left out. */
export const scriptOfRecording = (
  node: NodeName,
  output: string,
  probes: readonly ProbeId[] = probeIds,
  place: Topology = topology
): ProbeScript => {
  const isWhole = output.includes(`\n${nonce} exit 0\n`)
  const isRecorded = (section: NamedSection): boolean => output.includes(`${nonce} begin ${nameSection(section)}\n`)
  const sections = listSections(probes).filter((one) => !(isWhole && one.section.explains) || isRecorded(one))
  return buildScript(sections, { node, topology: place }, nonce, 5)
}

/** The facts in a recording. Some recordings are from old scripts, as the output in old submissions is. */
export const readRecorded = (...recording: Parameters<typeof scriptOfRecording>): NodeFacts =>
  readOutput(scriptOfRecording(...recording), upgradeOutput(recording[1], nonce))

/** The output of a controller with the solved lab memcached: 160 MB, 2048 connections, dead_retry 20. */
export const solved = (node: NodeName): string => readFileSync(`test/fixtures/memcached/solved.${node}.txt`, 'utf8')

/** The output of an untouched controller. */
export const untouched = (node: NodeName): string =>
  readFileSync(`test/fixtures/memcached/untouched.${node}.txt`, 'utf8')

/** Replaces the output of one section in a recording. */
export const withSection = (output: string, name: string, text: string, exitCode = 0): string => {
  const begin = `${nonce} begin ${name}\n`
  const from = output.indexOf(begin) + begin.length
  const to = output.indexOf(`\n${nonce} end `, from)
  if (from < begin.length || to < from) throw new Error(`the recording has no section ${name}`)
  const rest = output.slice(to + `\n${nonce} end `.length).replace(/^\d+/, '')
  return `${output.slice(0, from)}${text}\n${nonce} end ${exitCode}${rest}`
}

/** The text of one section of a recording. */
export const sectionOf = (output: string, name: string): string => {
  const begin = `${nonce} begin ${name}\n`
  const from = output.indexOf(begin) + begin.length
  return output.slice(from, output.indexOf(`\n${nonce} end `, from))
}

/** A recording with only some of its sections. */
export const onlySections = (output: string, names: readonly string[]): string => {
  const parts = names.map((name) => {
    const from = output.indexOf(`${nonce} begin ${name}\n`)
    const end = output.indexOf(`\n${nonce} end `, from)
    return from < 0 || end < 0 ? '' : `\n${output.slice(from, output.indexOf('\n', end + 1) + 1)}`
  })
  return `${parts.join('')}\n${nonce} exit 0\n`
}

/** Edits one section of a recording. */
export const edit = (output: string, name: string, change: (text: string) => string): string => {
  const before = sectionOf(output, name)
  const after = change(before)
  if (after === before) throw new Error(`nothing changed in ${name}`)
  return withSection(output, name, after)
}

/** The facts of a recording. */
export const factsOf = (node: NodeName, output: string): NodeFacts => readRecorded(node, output)

/** The facts of the solved lab on all controllers. */
export const solvedFacts = (): Readonly<Record<NodeName, NodeFacts>> => {
  const [one, two, three] = nodeNames.map((name) => factsOf(name, solved(name)))
  return { controller1: one ?? {}, controller2: two ?? {}, controller3: three ?? {} }
}
