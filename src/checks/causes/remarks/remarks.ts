// This module finds the learner's settings that no check has judged, as a colleague reviews a change that passes its
// tests.

import { hash } from 'node:crypto'
import { stripControl } from '../../../base/text/control.ts'
import {
  type ByNode,
  buildTopology,
  mapNodes,
  type NodeName,
  nodeNames,
  type Topology
} from '../../../base/topology.ts'
import type { ConfigurationFile } from '../../../probes/setup/setup.ts'
import { isCutOff } from '../../../probes/setup/setup.ts'
import { isState } from '../../../probes/setup/state.ts'
import { type Remark, remarkKinds } from '../../judge/outcome.ts'
import { compareWithOthers, maskOwnNames } from '../differences.ts'
import { createLineLocator, formatConfigLine } from '../lines.ts'
import { isReadByCheck } from '../option-lines.ts'
import {
  createLessonMatcher,
  type Entry,
  isHeading,
  isKnown,
  Reference,
  type RightSetup,
  toEntry
} from '../reference.ts'
import type { Setting } from '../settings.ts'
import { isMode } from './reviewed.ts'

/** These right setups, lesson lines and package defaults cause no remark. */
export interface Accepted {
  readonly setups: readonly RightSetup[]
  /** Returns the lines that the lessons tell the learner to write, with placeholders. */
  readonly lessonLines: (node: NodeName) => readonly string[]
  /** The packages bring some files with these settings. */
  readonly originals?: readonly Setting[]
}

export interface Review {
  readonly setup: RightSetup
  readonly files: ByNode<readonly ConfigurationFile[]>
  /** The checks of the lab expect these facts. */
  readonly facts: readonly string[]
}

interface RemarkCandidate {
  readonly kind: Remark['kind']
  readonly node: NodeName
  readonly setting: Setting
}

const topologyIn = ({ values }: RightSetup): Topology => buildTopology(String(values['prefix']))

const nameOf = (setting: Setting): string => {
  const { block, words } = toEntry(setting)
  return isMode(setting) ? setting.place : `${block} ${words[0]}`
}

/** Finds the settings that only one controller has, or lacks. */
const findUnequal = (setup: RightSetup): readonly RemarkCandidate[] => {
  const { nodes } = setup
  const describe = (node: NodeName): Record<string, string[]> =>
    Object.fromEntries(
      [...Map.groupBy(nodes[node], ({ place }) => place)].map(([at, all]) => [at, all.map(formatConfigLine)])
    )
  const all = mapNodes(describe)
  // All controllers read the same database.
  const isOwn = (place: string): boolean => !isState(place) && !place.endsWith('.xml')
  // A filter without rules has no lines, but is described.
  for (const description of Object.values(all)) description['firewall'] ??= []
  return nodeNames.flatMap((node) =>
    compareWithOthers(node, all, isOwn, topologyIn(setup)).flatMap(({ place, here, there }) => {
      const find = (among: readonly Setting[], lines: readonly string[]): readonly Setting[] =>
        lines.flatMap(
          (line) => among.find((setting) => setting.place === place && formatConfigLine(setting) === line) ?? []
        )
      const own = find(nodes[node], here)
      // A line that the controller has with another value is listed once.
      const lacking = find(Object.values(nodes).flat(), there).filter(
        (setting) => !isMode(setting) && !own.some((other) => nameOf(other) === nameOf(setting))
      )
      return [
        ...own.map((setting): RemarkCandidate => ({ kind: 'differs', node, setting })),
        ...lacking.map((setting): RemarkCandidate => ({ kind: 'lacks', node, setting }))
      ]
    })
  )
}

/** A line with several values may set more than a check reads. */
const isJudged = ({ setting, words }: Entry, facts: readonly string[]): boolean =>
  words.length <= 3 && !setting.text.includes(';') && isReadByCheck(setting.text, facts)

/** Tells whether a lesson explains a setting in another way than by a line for that controller. */
const followsFromLesson = ({ nodes, values }: RightSetup, { lessonLines }: Accepted): ((entry: Entry) => boolean) => {
  const lines = [...new Set(nodeNames.flatMap((node) => lessonLines(node)))]
  const isWritten = createLessonMatcher(lines, values)
  return (entry) => {
    const { place, text } = entry.setting
    if (text === '(644 root:root)') return lines.some((line) => line.includes(`> ${place} `))
    // A lesson may write a file on one controller, and copy it to other controllers.
    const copies = nodeNames.filter((node) => nodes[node].some((other) => other.place === place))
    const has = (node: NodeName): boolean => nodes[node].some((other) => other.place === place && other.text === text)
    return isWritten(entry) && copies.length > 1 && copies.every(has)
  }
}

/** Finds the settings of a controller that neither a right setup, nor a lesson, nor a package has. */
const findOwn = (node: NodeName, { setup, facts }: Review, accepted: Accepted): readonly RemarkCandidate[] => {
  const { values } = setup
  const references = accepted.setups.map((right) => new Reference(right, node, values))
  const isOfLesson = createLessonMatcher(accepted.lessonLines(node), values)
  const originals = new Set(accepted.originals?.map((setting) => `${setting.place} ${setting.text}`))
  const places = new Set(references.flatMap(({ entries }) => entries.map(({ setting }) => setting.place)))
  const own = setup.nodes[node].map(toEntry)
  return own.flatMap((entry): readonly RemarkCandidate[] => {
    const { setting, block } = entry
    // The right setups have no usual values for a new file, or for a system that was silent during their recording.
    if ((isMode(setting) || isState(setting.place)) && !places.has(setting.place)) return []
    if (isKnown(entry, references) || isOfLesson(entry) || originals.has(`${setting.place} ${setting.text}`)) return []
    if (isHeading(entry, own) || isJudged(entry, facts)) return []
    const isChanged =
      isMode(setting) ||
      references.some((reference) => reference.in(block).some((right) => reference.isNamedAlike(right, entry)))
    return [{ kind: isChanged ? 'changed' : 'added', node, setting }]
  })
}

const contextOf = ({ section, heading }: Setting): string =>
  stripControl([section, heading].join(' ').trim()).slice(0, maxLength)

/** A constraint of Pacemaker's is one line in no block. Its kind and its resource stand for the block. */
const findBlock = (context: string | undefined, line: string): string | undefined =>
  context || /^rsc_\w+ .*?rsc=\S+/.exec(line)?.[0]

/** Tells whether some right setups have the section or block in which the line of a remark stands. */
export const hasBlock = (setups: readonly RightSetup[], { place, context, line }: Remark): boolean => {
  const block = findBlock(context, line)
  const isInBlock = (setting: Setting): boolean =>
    setting.place === place && findBlock(contextOf(setting), setting.text) === block
  return (
    block !== undefined && setups.some(({ nodes }) => Object.values(nodes).some((settings) => settings.some(isInBlock)))
  )
}

/** A line, such as a grant with many privileges, is cut at this length. */
const maxLength = 300

/** @returns first the differences between controllers, then changed values, then added settings */
export const findRemarks = (review: Review, accepted: Accepted): readonly Remark[] => {
  const unknown = nodeNames.flatMap((node) => findOwn(node, review, accepted))
  const isExplained = unknown.length === 0 ? undefined : followsFromLesson(review.setup, accepted)
  const own = unknown.filter(({ setting }) => !isExplained?.(toEntry(setting)))
  // A line may stand in the part of a file that was not read.
  const cutFiles = Object.values(review.files).flat().filter(isCutOff)
  const unequal = findUnequal(review.setup).filter(
    ({ setting }) => !cutFiles.some(({ path }) => path === setting.place)
  )
  const meant = new Set(
    unequal.length === 0 ? [] : accepted.setups.flatMap(findUnequal).map(({ setting }) => nameOf(setting))
  )
  const isSame = (first: RemarkCandidate, second: RemarkCandidate): boolean =>
    first.node === second.node && first.setting === second.setting
  const differing = unequal.filter(
    (found) => !meant.has(nameOf(found.setting)) || own.some((other) => isSame(found, other))
  )
  const all = [...differing, ...own.filter((found) => !differing.some((other) => isSame(found, other)))]
  // A line is the same on all controllers if it differs only in their names and addresses.
  const idOf = ({ kind, node, setting }: RemarkCandidate): string => {
    const line = maskOwnNames(formatConfigLine(setting), node, topologyIn(review.setup))
    const isPersonal =
      kind !== 'lacks' &&
      !all.some((found) => found.node !== node && formatConfigLine(found.setting) === formatConfigLine(setting))
    return hash(
      'sha256',
      JSON.stringify([kind === 'lacks', setting.place, isPersonal ? line : formatConfigLine(setting)])
    ).slice(0, 5)
  }
  const findNumber = ({ kind, node, setting }: RemarkCandidate): number | undefined =>
    kind === 'lacks'
      ? undefined
      : createLineLocator(setting.place, review.files[node])({ text: formatConfigLine(setting) }).number
  const remarks = [...Map.groupBy(all, idOf)].flatMap(([id, same]): readonly Remark[] => {
    const [first] = same
    if (first === undefined) return []
    const { kind, setting } = first
    const [number, ...otherNumbers] = new Set(same.map((found) => findNumber(found)))
    const context = contextOf(setting)
    return [
      {
        id,
        kind,
        nodes: [...new Set(same.map(({ node }) => node))],
        place: stripControl(setting.place),
        ...(number !== undefined && otherNumbers.length === 0 && { number }),
        ...(context !== '' && { context }),
        line: stripControl(setting.text).slice(0, maxLength)
      }
    ]
  })
  return remarks.toSorted((first, second) => remarkKinds.indexOf(first.kind) - remarkKinds.indexOf(second.kind))
}
