// This module hashes Quorate's own image and scripts. `inputs.ts` has the scripts of a course.

import { hash } from 'node:crypto'
import type { Release } from '../../../base/release.ts'
import { nodeNames, type Topology } from '../../../base/topology.ts'
import { buildDescriptionScript, buildDetailsScript, buildSystemsScript } from '../../../checks/causes/description.ts'
import { getSubject, listComparedProbes } from '../../../checks/causes/subject.ts'
import type { CourseLab } from '../../../course/course.ts'
import { hashRecipe, recipeFolder } from '../../../engines/image/recipe.ts'
import { getProbe, listSections, type NamedSection, nameSection } from '../../../probes/registry.ts'
import { buildScript } from '../../../probes/script.ts'

export const hashValue = (sent: unknown): string => hash('sha256', JSON.stringify(sent)).slice(0, 12)

const imageDigests = new Map<Release, Promise<string>>()

/** The digest uses one fixed architecture, so that a recording is valid on every machine. */
export const hashImage = (release: Release): Promise<string> => {
  const target = { architecture: { debian: 'amd64', engine: 'x86_64' }, release } as const
  return imageDigests.getOrInsertComputed(release, () => hashRecipe(recipeFolder, target))
}

/** Building the scripts anew for each recording would take most of the time of a replay. */
const sectionDigests = new Map<string, string>()

/** Hashes a section's script with the program that runs it, and with the sections that decide whether it runs. */
export const hashSection = (section: NamedSection, topology: Topology): string => {
  const key = `${topology.prefix} ${nameSection(section)}`
  return sectionDigests.getOrInsertComputed(key, () => {
    const deciding = getProbe(section.probe).absentWithout ?? []
    const sections = listSections([section.probe]).filter(
      ({ name }) => name === section.name || deciding.includes(name)
    )
    return hashValue(nodeNames.map((node) => buildScript(sections, { node, topology }, 'nonce', 1).text))
  })
}

export const hashDescription = (lab: CourseLab): string => hashValue(buildDescriptionScript(getSubject([lab])))

export const hashSystems = (lab: CourseLab): string => hashValue(buildSystemsScript(listComparedProbes(lab), true))

export const hashDetails = (lab: CourseLab): string => hashValue(buildDetailsScript(getSubject([lab]), true))
