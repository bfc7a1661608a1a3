import { useCallback, useEffect, useState } from 'react'
import { environmentError } from '../../base/errors.ts'
import type { Timeline } from '../../progress/snapshots/timeline.ts'
import type { Home } from '../../progress/store/home.ts'
import type { TestbedManifest } from '../../progress/store/manifest.ts'
import type { Pending } from '../../progress/store/pending.ts'
import { readUnfinishedAction } from '../../progress/store/unfinished.ts'
import { readOpenTimeline } from '../../progress/study/study.ts'
import { useUi } from '../frame/ui.ts'

/** The result has the snapshots of the testbed, or says why they cannot be read. */
export type LoadedTimeline =
  | { readonly kind: 'loading' }
  | {
      readonly kind: 'timeline'
      readonly timeline: Timeline
      readonly manifest: TestbedManifest
      /** This command was interrupted. The next command that changes the controllers finishes or undoes it. */
      readonly unfinished: Pending['action'] | undefined
    }
  | { readonly kind: 'problem'; readonly error: unknown }

const readTimeline = async (home: Home): Promise<LoadedTimeline> => {
  const [{ manifest, timeline }, unfinished] = await Promise.all([readOpenTimeline(home), readUnfinishedAction(home)])
  if (manifest === undefined) throw environmentError('lab-absent', {})
  return { kind: 'timeline', timeline, manifest, unfinished }
}

/** Reads the snapshots of the testbed. The returned function reads them again. */
export const useTimeline = (): readonly [LoadedTimeline, () => void] => {
  const { home } = useUi()
  const [loaded, setLoaded] = useState<LoadedTimeline>({ kind: 'loading' })
  const read = useCallback((): void => {
    readTimeline(home).then(setLoaded, (error: unknown) => setLoaded({ kind: 'problem', error }))
  }, [home])
  useEffect(read, [read])
  return [loaded, read]
}
