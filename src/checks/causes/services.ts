// This module explains a failed check by its services: the errors of their units, and the files that have no effect.

import type { NodeName } from '../../base/topology.ts'
import { isContainerNoise } from '../../probes/debian/journal.ts'
import { splitLines } from '../../probes/probe.ts'
import { findSystems } from '../../probes/setup/names.ts'
import { listReadPatterns, listServices, reloadsItself } from '../../probes/setup/services.ts'
import type { RawSetup } from '../../probes/setup/setup.ts'
import { type Finding, fileProblems, listErrorOutput } from '../judge/finding.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { toOneLine } from '../judge/text.ts'
import type { Link } from './link.ts'
import { readXmlLines } from './pacemaker-lines.ts'

/** A finding has at most this many lines of one unit's errors, and a controller at most this many files. */
const [maxLines, maxFiles] = [3, 6]

const soundsLikeError =
  /error|fatal|\balert\b|emerg|denied|cannot|can't|could not|unable|invalid|fail|not found|no such/i

/** A message of this level is no error, whatever words it has. */
const harmlessLevel = /\b(?:INFO|DEBUG)\b|\[(?:Note|info|debug)\]|\blevel=(?:info|debug)\b/

/** Picks the first errors of the last start or reload that has any. Later errors are mostly their effects. */
export const pickErrors = (unit: string, journal: string): readonly string[] => {
  const isOfSystemd = (line: string): boolean => line.includes(`${unit}.service`)
  // If a process was killed, or logs into a file, only the way it has ended is known.
  const tellsEnd = (line: string): boolean =>
    /process exited|timed out|Failed (?:at step|to (?:locate|load))/i.test(line)
  const tries = journal.split(/^(?=(?:Starting|Reloading) \S+\.service\b)/m).map((attempt) => {
    const lines = splitLines(attempt).filter((line) => !isContainerNoise(line))
    const own = lines.filter((line) => !isOfSystemd(line) && !harmlessLevel.test(line.slice(0, 60)))
    const errors = own.filter((line) => soundsLikeError.test(line))
    if (errors.length > 0) return errors
    const ends = lines.filter((line) => isOfSystemd(line) && tellsEnd(line))
    // A program that exits by itself has usually said why in its last line, whatever words that line has.
    const exit = lines.findIndex((line) => ends.includes(line) && line.includes('code=exited'))
    return [...own.filter((line) => line === lines[exit - 1]), ...ends]
  })
  return [...new Set(tries.findLast((lines) => lines.length > 0))].slice(0, maxLines)
}

/** Picks the line with which systemd has stopped a unit that should run. */
const pickStop = (unit: string, journal: string): readonly string[] =>
  splitLines(journal)
    .filter((line) => line.startsWith(`Stopped ${unit}.service`))
    .slice(-1)

/** People and packages give such names to files that are not meant to be read. */
const isSetAside = (path: string): boolean =>
  /(?:~|\/(?:README|notes?|todo)(?!.*\.(?:cnf|conf))(?:[._-][^/]*)?|\.md|[._-](?:bak|backup|orig|old|save|swp|tmp|disabled|off|dist|sample|example|(?:dpkg|ucf)-\w+)(?:[._-]?[\d-]+)?)$/i.test(
    path
  )

/** Picks from `namei --long` the file, and the folders on the way to it that not everybody may enter. */
const pickModes = (listing: string): readonly string[] => {
  const rows = splitLines(listing).filter((row) => /^[d-]/.test(row))
  return rows.filter((row, at) => at === rows.length - 1 || !/^d.{8}[xt]/.test(row)).map((row) => toOneLine(row))
}

/** Finds the resource with which Pacemaker runs a unit, or the same service through an agent. */
const findResource = (unit: string, raw: RawSetup): string | undefined => {
  const [, path = '', , text = ''] = raw.find(([word, name]) => word === 'file' && name?.endsWith('/cib.xml')) ?? []
  const runsUnit = (type: string): boolean =>
    type.replace(/\.service$/, '') === unit || listServices(findSystems(type))[0]?.unit === unit
  const line = readXmlLines(path, text)?.find(
    (setting) => setting.text.startsWith('type=') && runsUnit(setting.text.slice(5))
  )
  // The name becomes part of a command that the learner pastes.
  return /^primitive (\w[\w.-]*):$/.exec(line?.heading ?? '')?.[1]
}

/** Reads the output of `buildServicesScript`, as the next function does. Other lines are skipped. */
export const findFileProblems = (node: NodeName, raw: RawSetup, { systems, hasUnit }: Link): readonly Finding[] =>
  raw
    .flatMap(([word, path = '', about = '', listing = '']): readonly Finding[] => {
      const problem = fileProblems.find((known) => known === word)
      if (problem === undefined) return []
      const file = {
        source: 'file',
        problem,
        nodes: [node],
        place: toOneLine(path, 200),
        lines: [],
        facts: []
      } as const
      if (problem === 'ignored')
        return isSetAside(path) || !listReadPatterns(systems).includes(about)
          ? []
          : [{ ...file, units: [], pattern: about }]
      if (!hasUnit(about) || (problem === 'newer' && reloadsItself(about))) return []
      if (problem === 'misplaced') return [{ ...file, units: [about], pattern: toOneLine(listing, 300) }]
      const resource = problem === 'untried' ? findResource(about, raw) : undefined
      return [
        { ...file, units: [about], lines: pickModes(listing).map((text) => ({ text })), ...(resource && { resource }) }
      ]
    })
    .slice(0, maxFiles)

export const findUnitErrors = (
  node: NodeName,
  raw: RawSetup,
  check: CheckResult,
  { hasUnit, disabled }: Link,
  withoutSecrets: (text: string) => string
): readonly Finding[] =>
  raw.flatMap(([word, unit = '', journal = '']): readonly Finding[] => {
    const isWanted = word === 'journal' || (word === 'stopped' && !disabled.includes(unit))
    // The name becomes part of a command that the learner pastes.
    if (!isWanted || !hasUnit(unit) || !/^\w[\w@.:-]*$/.test(unit)) return []
    // A probe that has read the log of its system knows better which lines matter.
    if (listErrorOutput(check).some(({ nodes, place }) => nodes.includes(node) && place.includes(`-u ${unit} `)))
      return []
    const lines = (word === 'stopped' ? pickStop : pickErrors)(unit, journal).map((line) => ({
      text: toOneLine(withoutSecrets(line), 400)
    }))
    const place = `journalctl -u ${unit} -n 40 --no-pager`
    return lines.length === 0 ? [] : [{ source: 'error-output', nodes: [node], place, lines, facts: [] }]
  })
