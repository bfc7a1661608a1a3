// This module stores what a hand-in has found out, so that the hand-in can go on after an interruption.

import { hash } from 'node:crypto'
import { version } from '../../base/version.ts'
import type { RunProgress } from '../../checks/judge/plan/parts.ts'
import { type Course, isExperiment } from '../../course/course.ts'
import { computeCourseDigest } from '../../course/load/loader.ts'
import { type BegunHandIn, findInterruptedHandIn, writeHandIn } from '../../progress/store/hand-in.ts'
import type { Home } from '../../progress/store/home.ts'
import { findWorkspaceSnapshots, listAllSnapshots, readManifest } from '../../progress/store/manifest.ts'
import type { CheckedFacts } from './check-facts.ts'
import type { Examined } from './examine.ts'
import type { Stop } from './plan.ts'

export interface ResultsSoFar {
  readonly facts?: CheckedFacts
  readonly progress?: RunProgress
  /** This result is set when the workspace is done. */
  readonly examined?: Examined
}

/** A hand-in grades this state of a workspace. */
export interface GradedState {
  readonly workspace: string
  /** The snapshot with this key is graded. */
  readonly key: string
  /** The results are missing after an update of Quorate or of the course. The hand-in then repeats all checks. */
  readonly results?: ResultsSoFar | undefined
}

export interface HandIn extends Pick<BegunHandIn, 'labs' | 'startedAt' | 'announcedAt' | 'savedAt'> {
  /** Only a resumed hand-in has saved states, and only if it was interrupted after it had saved the controllers. */
  readonly graded?: readonly GradedState[] | undefined
}

const checksumOf = (digest: string, results: unknown): string =>
  hash('sha256', JSON.stringify([version, digest, results]))

/** Stores the graded states. @returns the function that adds the results of one workspace */
export const createResultStore = async (
  home: Home,
  course: Course,
  handIn: HandIn,
  states: readonly GradedState[]
): Promise<(workspace: string, results: ResultsSoFar) => Promise<void>> => {
  const digest = await computeCourseDigest(course.folder)
  const withChecksum = (state: GradedState) => ({ ...state, checksum: checksumOf(digest, state.results) })
  let graded = states.map(withChecksum)
  await writeHandIn(home, { ...handIn, graded })
  return (workspace, results) => {
    graded = graded.map((state) => (state.workspace === workspace ? withChecksum({ ...state, results }) : state))
    return writeHandIn(home, { ...handIn, graded })
  }
}

/** Finds the interrupted hand-in, unless its snapshots are gone. A workspace that was deleted since is left out. */
export const findResumableHandIn = async (home: Home, course: Course): Promise<HandIn | undefined> => {
  const [interrupted, manifest] = await Promise.all([findInterruptedHandIn(home), readManifest(home)])
  if (interrupted === undefined || manifest === undefined) return undefined
  const { hasStopped: _, graded: saved, ...handIn } = interrupted
  if (saved === undefined) return handIn
  const states = saved.filter(({ workspace }) => findWorkspaceSnapshots(manifest, workspace))
  const keys = listAllSnapshots(manifest).map(({ key }) => key)
  if (states.length === 0 || !states.every(({ key }) => keys.includes(key))) return undefined
  const digest = await computeCourseDigest(course.folder)
  // The checksum shows that this version has written the results.
  const graded = states.map(({ workspace, key, checksum, results }) => ({
    workspace,
    key,
    results: checksum === checksumOf(digest, results) ? (results as ResultsSoFar | undefined) : undefined
  }))
  return { ...handIn, graded }
}

/**
 * Tells whether the checks show that the work on a stop's labs is younger than a time: a check has first passed since
 * then, or an experiment has failed. A result that went red and green again shows nothing, because a restart does that.
 */
export const showsWorkSince = ({ study: { workspace }, labs }: Stop, time: string): boolean =>
  labs.some(({ id: lab, checks }) => {
    const { reached = {} } = workspace.timeline.present.labs[lab] ?? {}
    const hasFailed = (id: string): boolean =>
      workspace.lines.some(
        (line) => line.event === 'checked' && line.lab === lab && line.at > time && line.checks[id] === 'fail'
      )
    return checks.some((check) => (isExperiment(check) ? hasFailed(check.id) : (reached[check.id] ?? '') > time))
  })
