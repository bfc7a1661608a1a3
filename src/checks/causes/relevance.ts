// This module tells whether lines of a controller's setup have to do with a failure.

import { isGeneralId } from '../../probes/general/general.ts'
import { listProbes } from '../../probes/registry.ts'
import { listProbeSystems } from '../../probes/setup/names.ts'
import { listManagers, listServices } from '../../probes/setup/services.ts'
import { type Finding, type FoundLine, formatWithContext, listErrorOutput, listPresentLines } from '../judge/finding.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { decidesFact } from './option-lines.ts'

export type Failed = Pick<CheckResult, 'observed' | 'failedFacts' | 'diagnoses' | 'findings'>

export const hasCause = ({ diagnoses = [] }: Failed): boolean => diagnoses.some(({ fallback }) => !fallback)

export const describeCauses = ({ diagnoses = [] }: Failed): string =>
  diagnoses.flatMap(({ message, fallback }) => (fallback ? [] : message)).join('\n')

export const namesPath = (text: string, path: string): boolean => text.match(/\/[\w./@-]*\w/g)?.includes(path) === true

/** Finds the words that tell lines apart: names of options, paths and values, but no plain English. */
const findNames = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replaceAll('-', '_')
    // A process id is no value of a setting.
    .replace(/(?<=\w)\[\d+\]/g, '')
    .match(/\b(?:[a-z]\w*[_./]\w[\w./]*|\d{4,}|\d+(?:\.\d+){3})\b/g) ?? []

export const sharesName = (lines: readonly string[], text: string): boolean => {
  const names = new Set(findNames(text))
  return lines.flatMap(findNames).some((name) => names.has(name))
}

/** Returns what the check has observed, and what the services have logged. */
export const describeSymptoms = (check: Failed): string =>
  [check.observed, ...listErrorOutput(check).flatMap(listPresentLines)].join('\n')

/** Tells whether a line sets an option that decides a failed fact, or shares a name with a symptom. */
export const isConfirmed = (line: string, check: Failed): boolean =>
  decidesFact(line, check.failedFacts ?? []) || sharesName([line], describeSymptoms(check))

/** Lists the units that some facts are about, without `.service`. */
export const listUnits = (facts: readonly string[]): readonly string[] =>
  listProbes(facts).flatMap(
    (id) =>
      /^unit\(([\w@.-]+?)(?:\.service)?\)$/.exec(id)?.[1] ?? listServices(listProbeSystems(id)).map(({ unit }) => unit)
  )

/** Tells whether a line of Pacemaker's configuration decides on which controllers a fact's service is active. */
export const placesService = (line: string, fact: string): boolean =>
  fact.endsWith('.active') &&
  listManagers(listProbes([fact])).length > 0 &&
  /^<?(?:clone|rsc_location|rsc_colocation) |target-role.*Stopped/.test(line) &&
  listUnits([fact]).some((unit) => line.includes(unit))

/** Tells whether a line of the system's log says that somebody has stopped a unit that the failed system needs. */
const stopsDependency = (line: string, facts: readonly string[]): boolean => {
  const unit = /^Stopped (\S+)\.service/.exec(line)?.[1]
  // The needs of a script are unknown: a lab may have asked to stop the unit.
  return unit !== undefined && !listProbes(facts).some(isGeneralId) && !listUnits(facts).includes(unit)
}

/** @param setup the lines that the controller has at the place of the finding */
const bearsOn = ({ place, lines }: Finding, line: FoundLine, fact: string, setup: readonly string[]): boolean => {
  const texts = [formatWithContext(line), line.replaces ?? '']
  if (place === 'units') {
    const wrong = line.isMissing ? fact.endsWith('.enabled') && 'enabled' : 'masked'
    return listUnits([fact]).some((unit) => line.text === `${unit}.service ${wrong}`)
  }
  // An option such as `server` decides a fact only in one block of HAProxy's file.
  const [heading = ''] = formatWithContext(line).split(': ')
  const block = [...setup, ...lines.map(formatWithContext)].filter((other) => other.startsWith(`${heading}: `))
  const inBlock = [heading, ...block.map((other) => other.slice(heading.length + 2))]
  return texts.some((text) => decidesFact(text, [fact], inBlock) || placesService(text, fact))
}

export const addDecidedFacts = (
  finding: Finding,
  { failedFacts = [] }: Failed,
  setup: readonly string[] = []
): Finding => {
  const factsOf = (line: FoundLine): readonly string[] =>
    failedFacts.filter((fact) =>
      finding.source === 'error-output' ? stopsDependency(line.text, failedFacts) : bearsOn(finding, line, fact, setup)
    )
  const lines = finding.lines.map(
    (line): FoundLine => (factsOf(line).length > 0 ? { ...line, isDeciding: true } : line)
  )
  return { ...finding, lines, facts: [...new Set(finding.lines.flatMap(factsOf))] }
}
