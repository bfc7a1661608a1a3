// A controller also differs from the two others if both have the same mistake, or if the learner has done a step only
// on this controller so far. Such a controller must not be shown as wrong.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import { type Finding, listAbsentLines, listPresentLines } from '../judge/finding.ts'
import { pairLines } from './pairs.ts'

/**
 * @param deviationsOn tells how a controller differs from a right setup, or from its own passed setup
 * @param isExpected whether that setup has the file, too
 */
export const isOfRightController = (
  node: NodeName,
  difference: Finding,
  deviationsOn: (node: NodeName) => readonly Finding[],
  isExpected: boolean
): boolean => {
  if (!difference.place.startsWith('/')) return false
  const deviationOn = (name: NodeName): { readonly wrong: readonly string[]; readonly missing: number } => {
    // The settings of a missing file are listed under its folder.
    const lines = deviationsOn(name).flatMap((found) => (difference.place.startsWith(found.place) ? found.lines : []))
    return { wrong: listPresentLines({ lines }), missing: listAbsentLines({ lines }).length }
  }
  const own = deviationOn(node)
  if (listPresentLines(difference).some((line) => own.wrong.includes(line))) return false
  if (isExpected && own.wrong.length + listAbsentLines(difference).length === 0) return true
  const isWorse = ({ wrong, missing }: typeof own): boolean => {
    const further = wrong.filter((line) => !own.wrong.includes(line))
    return (
      missing > own.missing || (missing === own.missing && pairLines(further, listAbsentLines(difference)).size > 0)
    )
  }
  return nodeNames.every((name) => name === node || isWorse(deviationOn(name)))
}
