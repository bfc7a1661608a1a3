// These inputs are the parts of a course that make a recorded state. A recording has a stamp for each input.

import { readText } from '../../../base/files/read-text.ts'
import type { Release } from '../../../base/release.ts'
import { type CourseLab, listNeededLabs } from '../../../course/course.ts'
import { drawDefects } from '../../../course/defects.ts'
import { fillClientSettings, listDrillLabs } from '../../../course/drills/drills.ts'
import type { DrillStep } from '../../../course/drills/schema.ts'
import { type Page, readPages } from '../../../course/lesson/lesson-steps.ts'
import type { ExperimentCheck } from '../../../course/schema/check.ts'
import { getMistakeScript, listSolutionScripts } from '../../../course/scripts.ts'
import { noteCommands } from '../../../testbed/drills/commands.ts'
import { readStepScript } from '../../../testbed/drills/steps.ts'
import type { Setting } from '../check-state.ts'
import type { Rehearsal } from '../prove-drills.ts'
import { findRoute, listMistakes, nameMistakeState } from '../states.ts'
import { hashImage, hashValue } from './digests.ts'

export interface StateInput {
  /** People see this name, such as `solution galera`. */
  readonly name: string
  /** An input of the kind `below` makes the cluster on which the state's own scripts run. */
  readonly kind: 'own' | 'below'
  /** @param textOf turns a script with placeholders into the text that is hashed */
  readonly stamp: (textOf: (script: string) => string) => string
  /** Earlier releases had one stamp for a route together with the scripts that it takes from the solution. */
  readonly earlier?: StateInput
}

const listSolution = async (lab: CourseLab, route?: string): Promise<readonly string[]> =>
  (await listSolutionScripts(lab, route)).map(({ file }) => file)

const readScripts = (files: readonly string[]): Promise<readonly string[]> =>
  Promise.all(files.map((file) => readText(file)))

const solutionOf = (lab: CourseLab, scripts: readonly string[]): StateInput => {
  const rebuilt = lab.tasks.flatMap(({ id, rebuilds }) => (rebuilds === undefined ? [] : [[id, rebuilds]]))
  return {
    name: `solution ${lab.id}`,
    kind: 'below',
    stamp: (textOf) => hashValue([lab.packages, scripts.map(textOf), ...rebuilt])
  }
}

export const readSolutionInput = async (lab: CourseLab): Promise<StateInput> =>
  solutionOf(lab, await readScripts(await listSolution(lab)))

const routeParts = async (lab: CourseLab, route: string): Promise<readonly StateInput[]> => {
  const [files, ofSolution] = await Promise.all([listSolution(lab, route), listSolution(lab)])
  const shared = await readScripts(files.filter((file) => ofSolution.includes(file)))
  const own = await readScripts(files.filter((file) => !ofSolution.includes(file)))
  const name = `route ${route}`
  const earlier = { ...solutionOf(lab, await readScripts(files)), name }
  return [
    { ...solutionOf(lab, shared), earlier },
    { name, kind: 'own', stamp: (textOf) => hashValue(own.map(textOf)), earlier }
  ]
}

/** The stamps of recordings have this option under its first name, so its new name makes no recording stale. */
const withFirstNames = (text: string): string => text.replaceAll('--experiments', '--behaviour')

/** The stamp ignores prose, line numbers and the ids of blocks. A comment in a block counts, because it is typed. */
const stampOfPages = (pages: readonly Page[]): string =>
  hashValue(
    pages.flatMap(({ task, steps, later }) => [
      ...steps.flatMap(({ line, ...step }) => {
        if (step.kind === 'skip') return []
        return { ...step, ...(step.kind === 'host' && { text: withFirstNames(step.text) }), id: undefined }
      }),
      ...(task === undefined ? [] : [{ task, later }])
    ])
  )

const lessonPart = async (lab: CourseLab): Promise<StateInput> => {
  const stamp = stampOfPages(await readPages(lab))
  return { name: 'lesson', kind: 'own', stamp: () => stamp }
}

const baseParts = async (solved: readonly CourseLab[], release: Release): Promise<readonly StateInput[]> => {
  const image = await hashImage(release)
  return [{ name: 'image', kind: 'below', stamp: () => image }, ...(await Promise.all(solved.map(readSolutionInput)))]
}

export const listStateInputs = async (
  { course, values }: Pick<Setting, 'course' | 'values'>,
  release: Release,
  lab: CourseLab,
  states: readonly string[]
): Promise<readonly StateInput[]> => {
  const route = findRoute(lab, states)
  const isSolved = route === undefined && !['start', 'start-again', 'lesson'].some((state) => states.includes(state))
  const mistakes = [...drawDefects(lab, values), ...listMistakes(lab, states)].map(
    async ({ name, on }): Promise<StateInput> => {
      const script = await readText(getMistakeScript(lab, name))
      const kind = states.includes(nameMistakeState(name)) ? 'own' : 'below'
      return { name: `mistake ${name}`, kind, stamp: (textOf) => hashValue([on, textOf(script)]) }
    }
  )
  return [
    ...(await baseParts([...listNeededLabs(course, lab), ...(isSolved ? [lab] : [])], release)),
    ...(route === undefined ? [] : await routeParts(lab, route)),
    ...(states.includes('lesson') ? [await lessonPart(lab)] : []),
    ...(await Promise.all(mistakes))
  ]
}

export const listRehearsalInputs = async (
  { course, values }: Pick<Setting, 'course' | 'values'>,
  release: Release,
  { drill, cause, repair }: Rehearsal
): Promise<readonly StateInput[]> => {
  const phases: readonly (readonly DrillStep[])[] = [
    [noteCommands, ...drill.prepare],
    ...(cause.kind === 'work' ? [cause.prepare, cause.done] : []),
    ...(cause.kind === 'fault' ? [cause.prepare, cause.inject, cause.after, cause.again?.steps ?? []] : [])
  ]
  const texts = new Map<DrillStep, string>()
  for (const step of [...phases.flat(), ...repair.steps]) {
    if (!('power' in step || 'bmc' in step)) texts.set(step, await readStepScript(course, step))
  }
  const sent = (steps: readonly DrillStep[], textOf: (script: string) => string): readonly unknown[] =>
    steps.map((step) =>
      'power' in step || 'bmc' in step ? step : [step.on, textOf(texts.get(step) ?? ''), step.within, step.keep]
    )
  const watched = cause.kind === 'fault' ? [cause.shows, cause.again?.watch] : []
  return [
    ...(await baseParts(listDrillLabs(course, drill), release)),
    {
      name: 'client',
      kind: 'own',
      stamp: () => hashValue([drill.operations, fillClientSettings(drill.common, values)])
    },
    {
      name: `cause ${cause.id}`,
      kind: 'own',
      stamp: (textOf) => hashValue([phases.map((steps) => sent(steps, textOf)), watched])
    },
    { name: `repair ${repair.name}`, kind: 'own', stamp: (textOf) => hashValue(sent(repair.steps, textOf)) }
  ]
}

export const getExperimentInput = ({ id, experiment }: ExperimentCheck): StateInput => ({
  name: `experiment ${id}`,
  kind: 'own',
  stamp: (textOf) =>
    hashValue(
      experiment.map(({ on, run, undo, within, keep, keepEach, client }) => [
        on,
        textOf(run),
        undo && textOf(undo),
        within,
        keep,
        ...(client === undefined ? [] : [client]),
        ...(keepEach === undefined ? [] : [keepEach])
      ])
    )
})
