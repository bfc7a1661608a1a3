// This module reads the setups that are known to be right from the recorded proofs of a lab.

import { join } from 'node:path'
import * as z from 'zod'
import { readText } from '../../base/files/read-text.ts'
import type { Release } from '../../base/release.ts'
import { remember } from '../../base/remember.ts'
import { redact } from '../../base/secrets/redact.ts'
import { buildTopology, forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { matchesPattern, readDescription } from '../../checks/causes/description.ts'
import { findOddLines } from '../../checks/causes/differences.ts'
import { listLessonLines } from '../../checks/causes/lesson-lines.ts'
import type { RightSetup } from '../../checks/causes/reference.ts'
import type { RightSetups } from '../../checks/causes/right-setups.ts'
import { listSettings } from '../../checks/causes/settings.ts'
import { type Course, type CourseLab, isStandalone, listNeededLabs } from '../../course/course.ts'
import { hideAnswers } from '../../course/lesson/gaps.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { getLabRecordingsFolder, isOfRightSetup, listRecordingNames, readRecording } from '../../course/recordings.ts'
import { drawValues, findPlaceholders } from '../../course/variables.ts'

/** Only this part of a recording is needed here. */
const schema = z.object({
  seed: z.string(),
  prefix: z.string(),
  description: z.object({ isRight: z.literal(true), nodes: z.record(z.enum(nodeNames), z.array(z.array(z.string()))) })
})

const wordsIn = (text: string): ReadonlySet<string> => new Set(text.match(/[\w.-]+/g))

/** Lists the variables that the solution of a lab uses. The desk of a class may lack the solution. */
const variablesOfSolution = async (lab: CourseLab): Promise<readonly string[]> => {
  const folder = join(lab.folder, 'solution')
  const scripts = listFolderNames(folder).filter((name) => name.endsWith('.sh'))
  return (await Promise.all(scripts.map((name) => readText(join(folder, name))))).flatMap(findPlaceholders)
}

export const readSetups = async (
  course: Course,
  lab: CourseLab,
  release: Release,
  { most, read = listSettings }: { readonly most?: number; readonly read?: typeof listSettings } = {}
): Promise<readonly RightSetup[]> => {
  const folder = getLabRecordingsFolder(course, release, lab.id)
  // The solution comes first, so that a missing setting is named as the lesson writes it.
  const names = (await listRecordingNames(folder)).filter(isOfRightSetup).sort().reverse().slice(0, most)
  const recordings = await Promise.all(names.map((name) => readRecording(folder, name, schema)))
  const { variables } = course.file
  const used = (await Promise.all([lab, ...listNeededLabs(course, lab)].map(variablesOfSolution))).flat()
  const setups = recordings
    .filter((one) => one !== undefined)
    .map(async ({ seed, prefix, description }) => {
      const values = drawValues(variables, seed, buildTopology(prefix))
      const mask = remember((text: string) => redact(text, variables, values), String)
      const isOwn = (place: string): boolean => matchesPattern(lab.files ?? [], place)
      const own = await forEachNode(async (node) =>
        readDescription(
          description.nodes[node].filter(([, path = '']) => isOwn(path)),
          mask
        )
      )
      const unequal = nodeNames
        .flatMap((node) => findOddLines(node, own, isOwn, buildTopology(prefix)))
        .map(({ place }) => place)
      // Other numbers, such as the values of questions, would make different settings look equal by chance.
      const inSetup = Object.entries(values).filter(([name, value]) => typeof value === 'string' || used.includes(name))
      return {
        values: Object.fromEntries(inSetup),
        unequal,
        nodes: await forEachNode(async (node) => read(description.nodes[node], mask))
      }
    })
  return Promise.all(setups)
}

export const readWholeLesson = async (lab: CourseLab): Promise<string> =>
  (await readLesson(lab, 'en')).map(({ markdown }) => markdown).join('\n')

/** Exams and labs with defects are not compared. A standalone lab leaves the design open, unless it names `files`. */
export const isCompared = (course: Course, lab: CourseLab): boolean =>
  !course.exam && (!isStandalone(course, lab) || (lab.files !== undefined && lab.defects === undefined))

export const readRightSetups = async (course: Course, lab: CourseLab, release: Release): Promise<RightSetups> => {
  const setups = isCompared(course, lab) ? await readSetups(course, lab, release) : []
  if (setups.length === 0) return { setups, isToFind: () => false }
  const lesson = await readWholeLesson(lab)
  // A recording has only the labs that its lab needs. A learner has done other labs on the same cluster, too.
  const recorded = [lab, ...listNeededLabs(course, lab)]
  const mayBeDone = (one: CourseLab): boolean =>
    course.labs.indexOf(one) < course.labs.indexOf(lab)
      ? !recorded.includes(one) && !isStandalone(course, one)
      : listNeededLabs(course, one).includes(lab)
  const otherLabs = course.labs.filter((one) => isCompared(course, one) && mayBeDone(one))
  const others = (await Promise.all(otherLabs.map((one) => readSetups(course, one, release, { most: 1 })))).flat()
  const [all, shown] = [wordsIn(lesson), wordsIn(hideAnswers(lesson))]
  const lessonLines = remember((node: NodeName) => listLessonLines(lesson, node), String)
  return { setups, others, lessonLines, isToFind: (word) => all.has(word) && !shown.has(word) }
}
