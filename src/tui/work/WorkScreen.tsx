import type { ReactElement } from 'react'
import { Frame } from '../frame/Frame.tsx'
import type { KeyScope } from '../frame/keys.ts'
import type { Size } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useClock } from '../frame/useClock.ts'
import { useEveryKey } from '../frame/useKeys.ts'
import type { StartedWork } from './useWork.ts'
import { drawWork } from './work-rows.ts'

export interface WorkScreenProps {
  readonly scope: KeyScope
  readonly title: string
  readonly heading: string
  readonly work: StartedWork
  /** Draws the running work, in place of the list of its steps. */
  readonly rowsOf?: ((elapsed: number, room: Size) => readonly string[]) | undefined
  /** These hints on keys are shown after a failure. */
  readonly failedKeys: string
  readonly onStop: () => void
  readonly onRetry: () => void
  readonly onGiveUp: () => void
}

/** Shows work in progress until it has succeeded, or somebody gives up after a failure. */
export const WorkScreen = (props: WorkScreenProps): ReactElement => {
  const { work } = props
  const { paint, language, size, keyTarget, leaveWork } = useUi()
  const { messages } = language
  const now = useClock(work.kind === 'running')
  useEveryKey((key) => {
    if (work.kind === 'running') {
      if (key !== 'ctrl+c') return
      if (work.isStopping) {
        leaveWork()
        keyTarget.current.shared.quit?.(0)
      } else props.onStop()
    } else if (key === 'return') props.onRetry()
    else if (key === 'escape' || key === 'q' || key === 'ctrl+c') props.onGiveUp()
  })
  const words = messages.tui.work
  const runningKeys = work.kind === 'running' && work.isStopping ? words.stoppingKeys : words.keys
  const room = { columns: size.columns, rows: size.rows - 3 }
  const ownRows = work.kind === 'running' ? props.rowsOf?.(now - work.began, room) : undefined
  return (
    <Frame scope={props.scope} title={props.title} keys={work.kind === 'failed' ? props.failedKeys : runningKeys}>
      <Rows size={room} rows={ownRows ?? drawWork(work, props.heading, now, room, messages, paint)} />
    </Frame>
  )
}
