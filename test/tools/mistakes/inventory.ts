// This module finds what mistakes have changed, by comparing the controllers with a run without mistakes.

import { readFile } from 'node:fs/promises'
import { forEachNode, type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { readDescription } from '../../../src/checks/causes/description.ts'
import { getSubject } from '../../../src/checks/causes/subject.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import { isState } from '../../../src/probes/setup/state.ts'
import { configurationFile } from '../../../src/probes/systems/pacemaker/sections.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { describeNode } from '../../../src/testbed/explaining/differences.ts'
import { harmlessLines } from './harmless.ts'

/** An inventory has each controller's state of each file, unit, and thing that a service stores. */
export type Inventory = Readonly<Record<NodeName, Readonly<Record<string, string>>>>

export interface Change {
  readonly node: NodeName
  readonly place: string
}

/** Each resource of Pacemaker is a place of its own. Constraints and properties are under `resource` without a name. */
const placeInCib = (line: string): string => `resource ${/^(?:primitive|group|clone) ([\w-]+)/.exec(line)?.[1] ?? ''}`

export const takeInventory = async (open: Testbed, lab: CourseLab): Promise<Inventory> => {
  const script = await readFile(new URL('inventory.sh', import.meta.url), 'utf8')
  return forEachNode(async (node) => {
    const { stdout } = await open.controllers.exec(node, ['bash', '-c', script, 'inventory', harmlessLines.join('\n')])
    const lines = Map.groupBy(stdout.trim().split('\n'), (line) => line.split(' ')[0] ?? '')
    const described = readDescription(
      await describeNode(open, node, getSubject([lab]), false, { isQuick: true }),
      String
    )
    const states = Object.entries(described).filter(([place]) => isState(place))
    const resources = Map.groupBy(described[configurationFile]?.slice(1) ?? [], placeInCib)
    const places = [...lines, ...states, ...resources]
    return Object.fromEntries(places.map(([place, all]) => [place, all.toSorted().join('\n')]))
  })
}

/** These keys differ in every run. It only counts which controllers share a key. */
const isDrawn = (place: string): boolean => /authkey|cookie/.test(place)

const stateOf = (inventory: Inventory, node: NodeName, place: string): string | undefined => {
  const state = inventory[node][place]
  return state !== undefined && isDrawn(place) ? nodeNames.find((other) => inventory[other][place] === state) : state
}

export interface BeforeAndAfter {
  readonly before: Inventory
  readonly after: Inventory
}

const differs = (one: Inventory, other: Inventory, { node, place }: Change): boolean =>
  stateOf(one, node, place) !== stateOf(other, node, place)

/** A run with mistakes begins with a boot, which changes some units. A place counts only if a run has changed it. */
export const findChanges = (right: BeforeAndAfter, mistaken: BeforeAndAfter): readonly Change[] =>
  nodeNames
    .flatMap((node) => Object.keys({ ...right.after[node], ...mistaken.after[node] }).map((place) => ({ node, place })))
    .filter((change) => differs(right.after, mistaken.after, change))
    .filter((change) => [right, mistaken].some(({ before, after }) => differs(before, after, change)))
