import { type ReactElement, useEffect, useMemo } from 'react'
import type { LiveSnapshot } from '../../lab/live/live-snapshot.ts'
import type { Size } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { clusterRows } from './cluster.ts'
import { spokenCluster } from './spoken-cluster.ts'
import { useWatching } from './useLive.ts'

export interface ClusterPaneProps {
  readonly snapshot: LiveSnapshot
  readonly size: Size
}

/** The live view. Ages of events count from the time of the snapshot. */
export const ClusterPane = ({ snapshot, size }: ClusterPaneProps): ReactElement => {
  const ui = useUi()
  useWatching(ui)
  const { paint, language, sayProblem } = ui
  const { defect } = snapshot
  useEffect(() => {
    if (defect !== undefined) sayProblem(defect)
  }, [defect, sayProblem])
  const { columns, rows } = size
  const shown = useMemo(
    () =>
      paint.spoken
        ? spokenCluster(snapshot, { columns, rows }, language)
        : clusterRows(snapshot, snapshot.at, { columns, rows }, language, paint),
    [snapshot, columns, rows, language, paint]
  )
  return <Rows size={size} rows={shown} />
}
