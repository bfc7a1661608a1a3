import type { NodeName, Topology } from '../../base/topology.ts'
import type { ClusterFacts } from '../../checks/judge/evaluate.ts'
import { listExpectedFacts } from '../../checks/judge/run.ts'
import { type CourseLab, listCheckFacts } from '../../course/course.ts'
import type { FactCheck } from '../../course/schema/check.ts'
import type { ProbeContext } from '../../probes/context.ts'
import { makeUnknownFacts, readOutput } from '../../probes/read.ts'
import {
  type FactKey,
  getSectionPrefix,
  listSectionsToJudge,
  type NamedSection,
  type NodeFacts,
  nameSection
} from '../../probes/registry.ts'
import type { RecordedProbeRun } from '../../testbed/inspect/facts-reader.ts'

/** These facts identify the machines. They belong to the evidence even if no check needs them. */
export const machineFacts: readonly FactKey[] = ['host.name', 'host.machineId', 'host.addresses']

export const listFactsToGrade = (labs: readonly CourseLab[]): readonly string[] => [
  ...machineFacts,
  ...listExpectedFacts(labs)
]

const isSectionOfProbe = (probe: string) => (section: string) => section.startsWith(getSectionPrefix(probe))

const findLastRun = (probe: string, looks: readonly RecordedProbeRun[]): RecordedProbeRun | undefined =>
  looks.findLast(({ sections }) => sections.some(isSectionOfProbe(probe)))

export const wasAsked = (probe: string, looks: readonly RecordedProbeRun[]): boolean =>
  findLastRun(probe, looks) !== undefined

const listNeededSections = (facts: readonly string[], looks: readonly RecordedProbeRun[]): readonly NamedSection[] =>
  listSectionsToJudge(facts).filter(
    (section) => !looks.some((run) => run.waivedSections?.includes(nameSection(section)))
  )

/** Tells whether the controllers were asked for each section that a check needs. */
export const hasEvidence = (check: FactCheck, looks: readonly RecordedProbeRun[]): boolean =>
  listNeededSections(listCheckFacts(check), looks).every((section) =>
    findLastRun(section.probe, looks)?.sections.includes(nameSection(section))
  )

/**
 * Tells whether the probe runs asked a probe for the same sections as these labs do. Other sections give other facts,
 * although nobody changed anything.
 */
export const hasSameSections = (
  probe: string,
  looks: readonly RecordedProbeRun[],
  labs: readonly CourseLab[]
): boolean => {
  const given = findLastRun(probe, looks)?.sections.filter(isSectionOfProbe(probe)) ?? []
  const own = listSectionsToJudge(listFactsToGrade(labs)).map(nameSection).filter(isSectionOfProbe(probe))
  return own.length === given.length && own.every((name) => given.includes(name))
}

/**
 * Parses facts from recorded output again, using the last run of each probe. The labs decide which sections are needed,
 * not the submission. If a section is missing, the facts of its probe are unknown.
 */
export const parseRecordedFacts = (
  looks: readonly RecordedProbeRun[],
  labs: readonly CourseLab[],
  topology: Topology
): ClusterFacts => {
  const byProbeRun = Map.groupBy(listNeededSections(listFactsToGrade(labs), looks), ({ probe }) =>
    findLastRun(probe, looks)
  )
  const read = (node: NodeName): NodeFacts =>
    Object.fromEntries(
      [...byProbeRun].flatMap(([probeRun, sections]) =>
        probeRun === undefined ? [] : Object.entries(parseAgain(probeRun, sections, { node, topology }))
      )
    )
  return { controller1: read('controller1'), controller2: read('controller2'), controller3: read('controller3') }
}

const parseAgain = (
  { nodes }: RecordedProbeRun,
  sections: readonly NamedSection[],
  context: ProbeContext
): NodeFacts => {
  const reply = nodes[context.node]
  return 'reason' in reply
    ? makeUnknownFacts(
        sections.map(({ probe }) => probe),
        reply.reason
      )
    : readOutput({ sections, context, nonce: reply.nonce }, reply.output)
}
