import type { RecordingFault, StatusCounts } from '../../../i18n/subjects/proofs.ts'

/** This map has a recording's differences from today's course. `evidence` is output that the recording lacks. */
export type Changes = Map<string, 'own' | 'below' | 'evidence'>

/** The description of the controllers explains a failure, and decides no verdict. */
const isOfDescription = (name: string): boolean => name.startsWith('description')

/** Lists the changes without the description and the newer versions of checks, which make no recording stale. */
export const listChangedScripts = (changes: Changes): readonly string[] =>
  [...changes.keys()].filter((name) => !isOfDescription(name) && !name.startsWith('newer check'))

/**
 * - `fresh` proves today's course.
 * - `old-explanation` counts as fresh: only its description of the controllers was made with an earlier script.
 * - `carried` is still replayed.
 * - `awaits-solved` is stale, but needs no new recording: it is carried once the solved state of its lab has passed.
 */
export type RecordingStatus = 'fresh' | 'old-explanation' | 'carried' | 'awaits-solved' | 'stale'

export const isReplayed = (status: RecordingStatus): boolean => status !== 'stale' && status !== 'awaits-solved'

/**
 * @param holds is true if the replay has the required result
 * @param hasSolvedPassed is true if the solved state has passed with today's scripts
 */
export const rateRecording = (changes: Changes, holds: boolean, hasSolvedPassed: boolean): RecordingStatus => {
  const kinds = new Set(changes.values())
  if (kinds.size === 0) return 'fresh'
  if ([...changes.keys()].every(isOfDescription)) return 'old-explanation'
  if (kinds.has('own')) return 'stale'
  // Without the output of a section, a wrong result says nothing about the checks.
  if (!holds && [...changes.keys()].some((name) => name.startsWith('section '))) return 'stale'
  return kinds.has('below') && !hasSolvedPassed ? 'awaits-solved' : 'carried'
}

export const countStatuses = (statuses: readonly RecordingStatus[]): StatusCounts => {
  const count = (...wanted: readonly RecordingStatus[]): number =>
    statuses.filter((status) => wanted.includes(status)).length
  return {
    fresh: count('fresh', 'old-explanation'),
    oldExplanations: count('old-explanation'),
    carried: count('carried'),
    stale: count('stale', 'awaits-solved')
  }
}

export const makeStaleFault = (status: RecordingStatus, changes: Changes): RecordingFault => ({
  kind: 'stale',
  changed: listChangedScripts(changes),
  ...(status === 'awaits-solved' && { awaitsSolved: true })
})
