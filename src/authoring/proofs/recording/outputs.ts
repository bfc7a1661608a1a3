// This module splits the replies of controllers by section, and joins them again for a replay.

import { randomBytes } from 'node:crypto'
import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import { listOutputFacts } from '../../../checks/judge/diagnose.ts'
import { listExpectedFacts } from '../../../checks/judge/run.ts'
import { findCheckVersion } from '../../../course/check-versions.ts'
import { type Course, type CourseLab, isExperiment } from '../../../course/course.ts'
import { joinOutput, splitOutput } from '../../../probes/output.ts'
import { timedOut } from '../../../probes/probe.ts'
import { listProbes, listSections, nameSection, type ProbeId, probeIds } from '../../../probes/registry.ts'
import type { RecordedReply, RunSections } from '../../../testbed/inspect/facts-reader.ts'
import { hashSection } from './digests.ts'
import type { Output, ProofRecording } from './format.ts'

type Sections = ProofRecording['sections']

/** This class keeps the last output of each section on each controller. */
export class Outputs {
  readonly #outputs = new Map<string, Output>()

  note(node: NodeName, sections: readonly string[], reply: RecordedReply): void {
    if ('reason' in reply) {
      for (const name of sections) this.#outputs.set(`${node} ${name}`, reply)
      return
    }
    const { sections: printed, exitCode } = splitOutput(reply.output, reply.nonce)
    const reason = exitCode !== undefined && timedOut.includes(exitCode) ? 'time-out' : 'not-understood'
    for (const name of sections) this.#outputs.set(`${node} ${name}`, printed.get(name) ?? { reason })
  }

  get(section: string, node: NodeName): Output | undefined {
    return this.#outputs.get(`${node} ${section}`)
  }

  forRecording(topology: Topology, { labs, diagnoses }: Pick<Course, 'labs' | 'diagnoses'>): Sections {
    const named = listProbes([
      ...listExpectedFacts(labs),
      ...diagnoses.flatMap(({ when }) => Object.keys(when)),
      ...diagnoses.flatMap(listOutputFacts)
    ])
    const entries = listSections([...new Set([...probeIds, ...named])]).flatMap((section) => {
      const name = nameSection(section)
      const nodes = nodeNames.flatMap((node) => (this.get(name, node) ? [[node, this.get(name, node)]] : []))
      if (nodes.length === 0) return []
      return [[name, { sent: hashSection(section, topology), nodes: Object.fromEntries(nodes) }]]
    })
    return Object.fromEntries(entries)
  }
}

/**
 * Gives a lab the versions of its checks that a recording has the output for.
 * @param onEarlier is told of each check that is replaced by an earlier version
 */
export const restoreRecordedChecks = (
  lab: CourseLab,
  recorded: Sections,
  onEarlier: (part: string) => void
): CourseLab => {
  const hasProbe = (probe: ProbeId): boolean =>
    listSections([probe]).some((section) => nameSection(section) in recorded)
  const checks = lab.checks.map((check) => {
    const version = isExperiment(check) ? check : findCheckVersion(check, hasProbe)
    if (version !== check) onEarlier(`newer check ${lab.id}.${check.id}`)
    return version
  })
  return { ...lab, checks }
}

/**
 * Answers from a recording, in the form that the script on a controller prints.
 * @param onStale is told of each section that is asked for, and was recorded with another script or not at all
 */
export const answerFromRecording =
  (recorded: Sections, topology: Topology, onStale: (part: string) => void): RunSections =>
  async (node, sections) => {
    const outputs = sections.map((section): readonly [string, Output] => {
      const name = nameSection(section)
      const found = recorded[name]
      const output = found?.sent === hashSection(section, topology) ? found.nodes[node] : undefined
      if (output === undefined) onStale(`section ${name}`)
      return [name, output ?? { reason: 'not-understood' }]
    })
    const reasons = outputs.flatMap(([, output]) => ('reason' in output ? output.reason : []))
    const [reason] = reasons
    if (reason !== undefined && reasons.length === outputs.length) return { reason }
    const nonce = randomBytes(16).toString('hex')
    const printed = new Map(outputs.flatMap(([name, one]) => ('reason' in one ? [] : [[name, one] as const])))
    return { nonce, output: joinOutput({ sections: printed, exitCode: reason === 'time-out' ? 124 : 0 }, nonce) }
  }
