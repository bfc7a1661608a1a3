import { type ReactElement, useEffect, useMemo, useState } from 'react'
import { QuorateError } from '../../base/errors.ts'
import { isUndoPoint } from '../../progress/snapshots/snapshot-names.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import { readManifest, type TestbedManifest } from '../../progress/store/manifest.ts'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { Size } from '../frame/layout.ts'
import { formatError } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { horizontal } from '../frame/theme.ts'
import { type Ui, useUi } from '../frame/ui.ts'
import { drawCluster } from './cluster.ts'
import { speakCluster } from './spoken-cluster.ts'
import { useLive } from './useLive.ts'

/** Two tries are this many milliseconds apart while another command has the testbed. */
const retryPause = 1000

/** With this many rows, the services show, too. */
const rowsForTable = 5

/** Lists the latest snapshots that fit in a row, newest first. */
const snapshotRow = ({ snapshots }: TestbedManifest, { language }: Ui, columns: number): string => {
  const time = new Intl.DateTimeFormat(language.locale, { dateStyle: 'short', timeStyle: 'short' })
  const names = snapshots
    .filter((snapshot) => !isUndoPoint(snapshot))
    .toReversed()
    .map(({ name, createdAt }) => `${name} (${time.format(new Date(createdAt))})`)
  let row = language.messages.tui.home.snapshots
  for (const [index, name] of names.entries()) {
    const next = `${row}${index === 0 ? '' : ' · '}${name}`
    if (measureWidth(next) > columns) break
    row = next
  }
  return row
}

/** Shows the machines and the latest snapshots on the course's page. They are read after the page is drawn. */
export const HomeState = ({ size }: { readonly size: Size }): ReactElement => {
  const ui = useUi()
  const { home, machines, paint, language } = ui
  const { columns, rows } = size
  const [manifest, setManifest] = useState<TestbedManifest | 'none'>()
  const [isInDrill, setInDrill] = useState(false)
  const [problem, setProblem] = useState<unknown>()
  useEffect(() => {
    let isWanted = true
    const read = async (): Promise<void> => {
      const found = await readManifest(home)
      const drill = await readLiveDrill(home)
      if (isWanted) setInDrill(drill !== undefined)
      if (isWanted) setManifest(found ?? 'none')
      if (isWanted && found !== undefined) await machines.get()
    }
    let timer: NodeJS.Timeout | undefined
    const onProblem = (error: unknown): void => {
      if (!isWanted) return
      setProblem(error)
      // The next `get` must not return the same failure.
      void machines.drop().catch(() => undefined)
      if (error instanceof QuorateError && error.code === 'lab-busy') timer = setTimeout(tryToRead, retryPause)
    }
    const tryToRead = (): void => void read().then(() => isWanted && setProblem(undefined), onProblem)
    tryToRead()
    return () => {
      clearTimeout(timer)
      isWanted = false
    }
  }, [home, machines])
  const live = useLive(ui)

  const shown = useMemo((): readonly string[] => {
    const words = language.messages.tui.home
    const quietly = (text: string): readonly string[] => wrapText(text, columns).map((row) => paint('quiet', row))
    if (problem !== undefined) return quietly(formatError(problem, language.messages))
    if (manifest === undefined) return []
    if (manifest === 'none') return quietly(words.noMachines)
    // The state of the cluster would give the fault away.
    if (isInDrill) return wrapText(words.drill, columns).map((row) => paint('accent', row))
    if (ui.study.challenge?.kind === 'repair' && !ui.study.challenge.passedAt) return []
    const isOff = Object.values(live.nodes).every((node) => node.kind === 'silent' && node.machine === 'stopped')
    const warning = isOff ? words.stopped : live.isOverloaded && language.messages.lab.overloaded
    const snapshots = warning
      ? paint('accent', fitText(warning, columns))
      : paint('quiet', fitText(snapshotRow(manifest, ui, columns), columns))
    const room = { columns: Math.min(columns, 100), rows: rows < rowsForTable ? 2 : rows - 2 }
    const table = paint.spoken ? speakCluster(live, room, language) : drawCluster(live, live.at, room, language, paint)
    const few = paint.spoken ? table.slice(0, 1) : table.slice(0, 2)
    const line = paint.spoken ? [] : [paint('quiet', horizontal.repeat(columns))]
    return rows < rowsForTable ? [...few, snapshots] : [...line, ...table, snapshots]
  }, [language, paint, problem, manifest, isInDrill, live, columns, rows, ui])
  return <Rows size={size} rows={shown} />
}
