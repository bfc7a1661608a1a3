// This module stores what a hand-in has found out, so that the hand-in can go on after an interruption.

import { hash } from 'node:crypto'
import type { RunProgress } from '../../check/plan/parts.ts'
import { version } from '../../common/version.ts'
import type { Course } from '../../course/course.ts'
import { computeCourseDigest } from '../../course/load/loader.ts'
import { type BegunHandIn, findInterruptedHandIn, writeHandIn } from '../../lab/store/hand-in.ts'
import type { Home } from '../../lab/store/home.ts'
import { findWorkspaceSnapshots, listAllSnapshots, readManifest } from '../../lab/store/manifest.ts'
import type { CheckedFacts } from './check-facts.ts'
import type { Examined } from './examine.ts'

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

export interface ResumableHandIn extends Pick<BegunHandIn, 'labs' | 'startedAt'> {
  readonly graded: readonly GradedState[]
}

export interface HandIn extends Pick<BegunHandIn, 'labs' | 'startedAt'> {
  readonly resumed?: ResumableHandIn | undefined
}

const checksumOf = (digest: string, results: unknown): string =>
  hash('sha256', JSON.stringify([version, digest, results]))

/** Makes the function that stores the results of one workspace, beside the results of the other workspaces. */
export const createResultStore = async (
  home: Home,
  course: Course,
  handIn: BegunHandIn,
  states: readonly GradedState[]
): Promise<(workspace: string, results: ResultsSoFar) => Promise<void>> => {
  const digest = await computeCourseDigest(course.folder)
  const withChecksum = (state: GradedState) => ({ ...state, checksum: checksumOf(digest, state.results) })
  let graded = states.map(withChecksum)
  return (workspace, results) => {
    graded = graded.map((state) => (state.workspace === workspace ? withChecksum({ ...state, results }) : state))
    return writeHandIn(home, { ...handIn, graded })
  }
}

/** Finds the interrupted hand-in, if its snapshots still exist. A workspace that was deleted since is left out. */
export const findResumableHandIn = async (home: Home, course: Course): Promise<ResumableHandIn | undefined> => {
  const [handIn, manifest] = await Promise.all([findInterruptedHandIn(home), readManifest(home)])
  if (handIn?.graded === undefined || manifest === undefined) return undefined
  const states = handIn.graded.filter(({ workspace }) => findWorkspaceSnapshots(manifest, workspace))
  const keys = listAllSnapshots(manifest).map(({ key }) => key)
  if (states.length === 0 || !states.every(({ key }) => keys.includes(key))) return undefined
  const digest = await computeCourseDigest(course.folder)
  // The checksum shows that this version has written the results.
  const graded = states.map(({ workspace, key, checksum, results }) => ({
    workspace,
    key,
    results: checksum === checksumOf(digest, results) ? (results as ResultsSoFar | undefined) : undefined
  }))
  return { labs: handIn.labs, startedAt: handIn.startedAt, graded }
}
