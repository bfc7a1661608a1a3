import { type ReactElement, useEffect, useMemo } from 'react'
import type { LiveState } from '../../testbed/live/live-state.ts'
import type { Size } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { drawCluster } from './cluster.ts'
import { drawLivePicture } from './picture-rows.ts'
import { speakCluster } from './spoken-cluster.ts'
import { useWatching } from './useLive.ts'

export interface ClusterPaneProps {
  readonly liveState: LiveState
  readonly size: Size
  /** The picture of the cluster stands above the table, and takes the room of the events. */
  readonly hasPicture?: boolean
}

/** The table needs its head, and one row. */
const leastTableRows = 2

/** Shows the live view. The ages of events count from the time of its state. */
export const ClusterPane = ({ liveState, size, hasPicture }: ClusterPaneProps): ReactElement => {
  const ui = useUi()
  useWatching(ui)
  const { paint, language, sayProblem } = ui
  const { defect } = liveState
  useEffect(() => {
    if (defect !== undefined) sayProblem(defect)
  }, [defect, sayProblem])
  const { columns, rows } = size
  const shown = useMemo(() => {
    const picture = hasPicture ? drawLivePicture(liveState, columns, language, paint) : []
    const rest = { columns, rows: rows - picture.length }
    if (paint.spoken) return [...picture, ...speakCluster(liveState, rest, language)].slice(0, rows)
    const table =
      rest.rows < leastTableRows
        ? []
        : drawCluster(liveState, liveState.at, rest, language, paint, picture.length === 0)
    return [...picture, ...table].slice(0, rows)
  }, [liveState, columns, rows, language, paint, hasPicture])
  return <Rows size={size} rows={shown} />
}
