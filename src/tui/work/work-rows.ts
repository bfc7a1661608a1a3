import { Interrupted } from '../../base/errors.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitText } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { Size } from '../frame/layout.ts'
import { formatError } from '../frame/notice.ts'
import { drawSteps } from './steps.ts'
import type { StartedWork } from './useWork.ts'

/** Draws the details of the current step, or the reason for the failure. */
const remarkRows = (
  work: StartedWork,
  now: number,
  columns: number,
  messages: Messages,
  paint: Paint
): readonly string[] => {
  const words = messages.tui.work
  const quietly = (text: string): readonly string[] => wrapText(text, columns).map((row) => paint('quiet', row))
  if (work.kind === 'failed') {
    const isInterrupted = work.error instanceof Interrupted
    const text = isInterrupted ? messages.cli.interrupted : formatError(work.error, messages)
    return ['', ...wrapText(text, columns).map((row) => paint(isInterrupted ? 'warning' : 'bad', row))]
  }
  const last = work.steps.at(-1)
  if (work.isStopping) return ['', ...quietly(words.stopping)]
  // The prompt can come only in these steps, and later steps have remarks of their own.
  if (work.cardChange !== undefined && (last?.step === 'create-controllers' || last?.step === 'remove'))
    return [
      '',
      ...wrapText(messages.engine.administratorPrompt[work.cardChange], columns).map((row) => paint('warning', row))
    ]
  if (last === undefined) return quietly(words.beginning(Math.floor(Math.max(0, now - work.began) / 1000)))
  const remarks: Readonly<Partial<Record<typeof last.step, string>>> = words.doing
  const text = last.waits ? messages.accidents.waiting(last.waits) : remarks[last.step]
  return text === undefined ? [] : ['', ...quietly(text)]
}

/** Draws work in progress: its heading, a remark, and the latest steps that fit. */
export const drawWork = (
  work: StartedWork,
  heading: string,
  now: number,
  { columns, rows }: Size,
  messages: Messages,
  paint: Paint
): readonly string[] => {
  const steps = drawSteps(work.steps, work.kind, now, columns, messages, paint)
  const remark = remarkRows(work, now, columns, messages, paint).slice(0, Math.max(1, rows - 3))
  const room = Math.max(1, rows - 2 - remark.length)
  return [paint('strong', fitText(heading, columns)), '', ...steps.slice(-room), ...remark]
}
