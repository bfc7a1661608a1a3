import type { ProgressEvent, Report } from '../../base/job.ts'
import { formatStep } from '../../engines/amounts.ts'
import type { Messages } from '../../i18n/messages.ts'
import { drawBar } from '../../render/terminal/bar.ts'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'

export interface ProgressTarget {
  readonly write: (text: string) => void
  readonly columns: number
  /** This flag is true if a line can be redrawn. Otherwise, each step gets its own line. */
  readonly live: boolean
}

export interface Progress {
  readonly report: Report
  /** Removes the drawn line, before something else is written. */
  readonly clear: () => void
}

/** This sequence returns to the beginning of the line and clears the line. */
const startOver = '\r\u001b[2K'

/** In a pipe, a long step is named again each time after this many milliseconds. */
const longestSilence = 60_000

export const createProgress = (target: ProgressTarget, messages: Messages, paint: Paint): Progress => {
  let last: ProgressEvent | undefined
  let began = Date.now()
  let drawn = false

  const line = (event: ProgressEvent): string => {
    const seconds = Math.floor((Date.now() - began) / 1000)
    const texts = formatStep(event, messages) + (event.node === undefined ? '' : ` ${event.node}`)
    const bar = event.done === undefined ? '' : ` ${drawBar(event.done, paint)}`
    const text = `${texts}${bar}${seconds > 0 ? paint('quiet', ` ${seconds} s`) : ''}`
    return measureWidth(text) < target.columns ? text : fitText(texts, target.columns - 1)
  }
  const clear = (): void => {
    if (drawn) target.write(startOver)
    drawn = false
  }
  const draw = (event: ProgressEvent): void => {
    target.write(`${startOver}${line(event)}`)
    drawn = true
  }
  const repeat = (): void => {
    const minutes = Math.round((Date.now() - began) / 60_000)
    if (last !== undefined) target.write(`${formatStep(last, messages)}${minutes > 0 ? ` (${minutes} min)` : ''}\n`)
  }
  let timer: NodeJS.Timeout | undefined
  return {
    report: (event) => {
      const isNew = event.step !== last?.step || event.subject !== last.subject || event.detail !== last.detail
      if (isNew) began = Date.now()
      const hasFirstNames = Boolean(event.awaited?.length) && last?.awaited === undefined
      const hasNewWaits = event.waits !== undefined && JSON.stringify(event.waits) !== JSON.stringify(last?.waits)
      last = event
      if (target.live) {
        draw(event)
        // The seconds go on while a long step reports nothing.
        clearInterval(timer)
        timer = setInterval(() => draw(event), 1000).unref()
      } else if (event.detail === undefined && (isNew || hasFirstNames || hasNewWaits)) {
        target.write(`${formatStep(event, messages)}\n`)
        clearInterval(timer)
        timer = undefined
      }
      timer ??= setInterval(repeat, longestSilence).unref()
    },
    clear: () => {
      clearInterval(timer)
      timer = undefined
      clear()
    }
  }
}
