// A link says what belongs to a failure: the services that the check or step uses, their dependencies, and the host.

import { remember } from '../../base/remember.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { type CourseLab, isExperiment, listFactChecks } from '../../course/course.ts'
import type { CheckDefinition, ExperimentStep, FactCheck } from '../../course/schema/check.ts'
import { isGeneralId } from '../../probes/general/general.ts'
import { type BuiltInId, listProbes } from '../../probes/registry.ts'
import { dropCommentLines, findSystems, listProbeSystems } from '../../probes/setup/names.ts'
import { addNeededSystems, listServices } from '../../probes/setup/services.ts'
import { isOfMachine } from '../../probes/setup/state.ts'
import { measurementFiles } from '../../probes/systems/host/site.ts'
import { listErrorOutput, listPresentLines } from '../judge/finding.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { createPlaceFilter, type Description, isPlace } from './description.ts'
import { listUnits } from './relevance.ts'

export interface Link {
  readonly lab: CourseLab
  /** Only a file or a package is missing, which no setting explains. */
  readonly lacksInstallation: boolean
  /** The cause is looked for on these controllers. */
  readonly nodes: readonly NodeName[]
  /** The files of these systems may be the cause. */
  readonly systems: readonly BuiltInId[]
  readonly hasPlace: (place: string) => boolean
  readonly hasUnit: (unit: string) => boolean
  /** The lab asks to disable these units. So they may be stopped, and need not start at boot. */
  readonly disabled: readonly string[]
  /** Lists such as the packages and the packet filter have lines of many services. */
  readonly hasLine: (place: string, line: string) => boolean
  /** This command shows the log of the services. */
  readonly logCommand: string
}

/** Lists the facts of a check, without the facts that only tell whether the learner has begun. */
const factsOf = ({ expect, orExpect }: FactCheck): readonly string[] => Object.keys({ ...expect, ...orExpect })

const systemsOfFacts = (facts: readonly string[]): readonly BuiltInId[] => listProbes(facts).flatMap(listProbeSystems)

/** A script that names no system, such as the learner's own program, uses the systems of the checks before it. */
const systemsOfCheck = (lab: CourseLab, check: CheckDefinition, named: readonly BuiltInId[]): readonly BuiltInId[] => {
  const own = [...(isExperiment(check) ? [] : systemsOfFacts(factsOf(check))), ...named]
  const hasScript = isExperiment(check) || factsOf(check).some((fact) => /^(?:command|url|connect)\(/.test(fact))
  if (!hasScript || own.some((id) => id !== 'host')) return own
  const before = lab.checks
    .filter(({ id }) => check.needs.includes(id))
    .flatMap((needed) => systemsOfCheck(lab, needed, []))
  return before.length > 0 ? before : systemsOfFacts(listFactChecks(lab).flatMap(factsOf))
}

/** The VIP depends on HAProxy only in a lab that has services behind it. */
const listUnused = (lab: CourseLab): readonly BuiltInId[] => {
  const ofLab = systemsOfFacts(listFactChecks(lab).flatMap(factsOf))
  return addNeededSystems(ofLab.filter((id) => id !== 'vip')).includes('haproxy') ? [] : ['haproxy']
}

const listDisabled = (lab: CourseLab): readonly string[] =>
  listUnits(
    listFactChecks(lab).flatMap(({ expect }) =>
      Object.keys(expect).filter((fact) => fact.endsWith('.enabled') && expect[fact] === false)
    )
  )

/** No packet travels when such a fact is read, or when the state that it describes comes about. */
const isLocal = (fact: string): boolean => /^(?:file|content|package|user|group)\(|\.(?:enabled|installed)$/.test(fact)

/** In these lists, a line of an unknown program says nothing, unless the check or an error names the program. */
const inventories = ['units', 'packages', 'sockets']

/** @returns undefined for a check that the labs do not have */
export const findLink = (labs: readonly CourseLab[], result: CheckResult): Link | undefined => {
  const { id, failedOn = [], failedFacts = [], observed = '', stepsPassed, untested = [] } = result
  const lab = labs.find((candidate) => id.startsWith(`${candidate.id}.`))
  const check = lab?.checks.find((candidate) => `${lab.id}.${candidate.id}` === id)
  if (lab === undefined || check === undefined) return undefined
  const hasRun = ({ waitsFor }: ExperimentStep): boolean => !untested.some(({ until }) => until === waitsFor?.check)
  const disturbsCluster = isExperiment(check)
  const scripts = disturbsCluster
    ? [check.experiment.filter(hasRun)[stepsPassed ?? -1]?.run ?? '']
    : listProbes(factsOf(check)).filter(isGeneralId)
  const script = dropCommentLines(scripts.join('\n'))
  const isGeneral = scripts.length > 0
  const own = [...new Set(systemsOfCheck(lab, check, disturbsCluster ? findSystems(`${script}\n${observed}`) : []))]
  const used = addNeededSystems([...own, 'host'], listUnused(lab))
  // A probe knows the files that decide its facts. A script may fail for any file of the systems that it uses.
  const systems = isGeneral ? used : own
  const isConcerned = remember(createPlaceFilter(systems, lab.files, used), String)
  const isForeign = (text: string): boolean => {
    const named = findSystems(text)
    return named.length > 0 && !named.some((system) => used.includes(system))
  }
  const said = [script, ...(lab.files ?? []), observed, ...listErrorOutput(result).flatMap(listPresentLines)].join('\n')
  const words = new Set(said.match(/\w+/g))
  // The pattern takes the first word of a unit or a package, or a socket's port. The controllers repeat most lines.
  const isListed = remember(
    (line: string) =>
      words.has(/^[a-z]\w+|(?<=:)\d+(?= |$)/.exec(line)?.[0] ?? '') ||
      findSystems(line).some((system) => used.includes(system)),
    String
  )
  const disabled = listDisabled(lab)
  const usesNetwork = disturbsCluster || !failedFacts.every(isLocal) || failedFacts.length === 0
  const units = [...listUnits(disturbsCluster ? [] : factsOf(check)), ...listServices(used).map(({ unit }) => unit)]
  return {
    lab,
    lacksInstallation: failedFacts.length > 0 && failedFacts.every((fact) => /\.(?:exists|installed)$/.test(fact)),
    nodes: disturbsCluster ? nodeNames : failedOn,
    systems,
    disabled,
    // The faults of an experiment change ports, units and the network for a moment.
    hasPlace: (place) =>
      isConcerned(place) &&
      !measurementFiles.includes(place) &&
      !(disturbsCluster && (isPlace(place) || isOfMachine(place))),
    // A script may use a service that Quorate does not know.
    hasUnit: (unit) => units.includes(unit) || (isGeneral && !isForeign(unit)),
    hasLine: (place, line) => {
      if (!isPlace(place) && !isOfMachine(place)) return true
      if (!usesNetwork && ['firewall', 'network', 'arp', 'sockets'].includes(place)) return false
      if (disabled.some((unit) => line === `${unit}.service enabled`)) return false
      return inventories.includes(place) ? isListed(line) : !isForeign(line)
    },
    logCommand: `journalctl ${units[0] === undefined ? '-p warning' : `-u ${units[0]}`} -n 40 --no-pager`
  }
}

export const keepLinkedLines = (description: Description, { hasLine }: Link): Description =>
  Object.fromEntries(
    Object.entries(description).map(([place, lines]) => [place, lines.filter((line) => hasLine(place, line))])
  )
