// Tells whether lines of a controller's setup have to do with a failure.

import type { CheckResult, Unusual } from '../check/outcome.ts'
import { isGeneralId } from '../probe/general/general.ts'
import { probesOf } from '../probe/registry.ts'
import { systemsOf } from '../probe/setup/names.ts'
import { listManagers, listServices } from '../probe/setup/services.ts'
import { decidesFact } from './option-lines.ts'

/** The words that tell one line from another: names of options, paths and values, but no plain English. */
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

/** Whether a line sets an option that decides a failed fact, or shares a name with what was observed, logged or found unusual. */
export const isConfirmed = (
  lines: readonly string[],
  {
    failedFacts = [],
    observed = '',
    ownWords = [],
    unusual = []
  }: Pick<CheckResult, 'failedFacts' | 'observed' | 'ownWords' | 'unusual'>
): boolean =>
  lines.some((line) => decidesFact(line, failedFacts)) ||
  sharesName(lines, [observed, ...ownWords.flatMap((one) => one.lines), ...unusual.map(({ text }) => text)].join('\n'))

/** Such a fact only says that a file is newer than its process, which a comment makes it, too. Corosync's compares settings. */
export const isAboutFileTime = ({ fact }: Unusual): boolean =>
  /(?<!corosync)\.(?:restartNeeded|fileChanged|notLoaded)$/.test(fact)

type Failure = Pick<CheckResult, 'failedFacts'>

/** The units that some facts are about, without `.service`. */
export const listUnits = (facts: readonly string[]): readonly string[] =>
  probesOf(facts).flatMap(
    (id) => /^unit\(([\w@.-]+?)(?:\.service)?\)$/.exec(id)?.[1] ?? listServices(systemsOf(id)).map(({ unit }) => unit)
  )

/** Whether a line of the list of units says that a service of a failed fact is masked, so that nothing can start it. */
export const masksService = (line: string, { failedFacts = [] }: Failure): boolean =>
  listUnits(failedFacts).some((unit) => line === `${unit}.service masked`)

/** Whether a line of the list of units enables a service that does not start at boot. */
export const enablesService = (line: string, { failedFacts = [] }: Failure): boolean =>
  listUnits(failedFacts.filter((fact) => fact.endsWith('.enabled'))).some((unit) => line === `${unit}.service enabled`)

/** Whether a line of Pacemaker's configuration decides on which controllers a service runs that is not active. */
export const placesService = (line: string, { failedFacts = [] }: Failure): boolean => {
  const inactive = failedFacts.filter((fact) => fact.endsWith('.active') && listManagers(probesOf([fact])).length > 0)
  return (
    /^<?(?:clone|rsc_location|rsc_colocation) |target-role.*Stopped/.test(line) &&
    listUnits(inactive).some((unit) => line.includes(unit))
  )
}

/** Whether a line of the journal says that somebody has stopped a unit that the failed system needs. */
export const stopsDependency = (line: string, { failedFacts = [] }: Failure): boolean => {
  const unit = /^Stopped (\S+)\.service/.exec(line)?.[1]
  // Nothing tells what a script needs: a lab may have asked to stop the unit.
  return unit !== undefined && !probesOf(failedFacts).some(isGeneralId) && !listUnits(failedFacts).includes(unit)
}
