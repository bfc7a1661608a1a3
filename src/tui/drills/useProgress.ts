import { useEffect, useRef, useState } from 'react'
import { pause } from '../../base/pause.ts'
import type { DrillAnswer } from '../../checks/outages/log.ts'
import type { Timeline } from '../../checks/outages/timeline.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import type { LiveDrill } from '../../testbed/drills/live.ts'
import { useUi } from '../frame/ui.ts'

/** The progress of the running drill comes from its log. */
export interface DrillProgress {
  readonly timeline: Timeline
  readonly answer: DrillAnswer
  readonly slowness: number
}

/** The periods are in ms. A screen reader gets a longer period, as it would read the numbers at each change. */
const readEvery = { drawn: 1000, spoken: 10_000 } as const

/** Follows the running drill. `onOver` is called when the drill has ended. */
export const useProgress = ({ read, current }: LiveDrill, onOver: () => void): DrillProgress | undefined => {
  const { home, paint, sayProblem } = useUi()
  const [progress, setProgress] = useState<DrillProgress>()
  const latest = useRef({ onOver, sayProblem })
  latest.current = { onOver, sayProblem }
  useEffect(() => {
    const stop = new AbortController()
    const follow = async (): Promise<void> => {
      const slowness = (await readManifest(home))?.slowness ?? 1
      while ((await readLiveDrill(home))?.run === current.run) {
        const { timeline, answer } = await read()
        setProgress({ timeline, answer, slowness })
        await pause(readEvery[paint.spoken ? 'spoken' : 'drawn'], stop.signal)
      }
      if (!stop.signal.aborted) latest.current.onOver()
    }
    follow().catch((error: unknown) => stop.signal.aborted || latest.current.sayProblem(error))
    return () => stop.abort()
  }, [home, read, current.run, paint.spoken])
  return progress
}
