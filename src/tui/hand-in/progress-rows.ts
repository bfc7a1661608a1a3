import { formatElapsed } from '../../base/text/elapsed.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapIndented, wrapText } from '../../render/terminal/wrap.ts'
import type { Size } from '../frame/layout.ts'

export interface HandInProgress {
  /** The lines have the experiments and verdicts so far. */
  readonly lines: readonly string[]
  /** This step happens at the moment. */
  readonly step: string
  readonly estimate?: string | undefined
}

/** Draws a running hand-in: its time, the latest lines that fit, and the present step. */
export const drawHandIn = (
  { lines, step, estimate }: HandInProgress,
  elapsed: number,
  { columns, rows }: Size,
  messages: Messages,
  paint: Paint
): readonly string[] => {
  // A screen reader would read the time out each second.
  const time = paint.spoken ? '' : `  ${formatElapsed(elapsed)}`
  const present = wrapText(step, columns).slice(0, 2)
  const duration = estimate === undefined ? [] : wrapText(estimate, columns).map((row) => paint('quiet', row))
  const log = lines.slice(-rows).flatMap((line) => wrapIndented(line, columns))
  return [
    paint('strong', messages.handIn.working) + time,
    ...duration,
    '',
    ...log.slice(-Math.max(1, rows - 5 - duration.length)),
    '',
    ...present.map((row) => paint('accent', row))
  ]
}
