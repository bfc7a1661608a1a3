import type { ProgressEvent, ProgressStep } from '../../base/job.ts'
import type { Messages } from '../../i18n/messages.ts'
import { drawBar } from '../../render/terminal/bar.ts'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { cursorSign, type Icon, outcomeIcons } from '../frame/theme.ts'

/** A seen step belongs to a long operation. Times are in milliseconds since 1970. */
export interface SeenStep {
  readonly step: ProgressStep
  /** The progress goes from 0 to 1, if it is known. */
  readonly done: number | undefined
  readonly waits?: ProgressEvent['waits']
  readonly began: number
  readonly ended: number | undefined
}

export const endSteps = (steps: readonly SeenStep[], at: number): readonly SeenStep[] =>
  steps.map((seen) => (seen.ended === undefined ? { ...seen, ended: at } : seen))

/** A report on another step than the last step ends the last step, and begins the new step. */
export const addReport = (
  steps: readonly SeenStep[],
  { step, done, waits }: ProgressEvent,
  at: number
): readonly SeenStep[] => {
  const last = steps.at(-1)
  if (last?.step === step) return [...steps.slice(0, -1), { ...last, done, waits }]
  return [...endSteps(steps, at), { step, done, began: at, ended: undefined }]
}

const running: Icon = { sign: cursorSign, tone: 'accent' }

/** Formats the duration at the end of a row, from one second on. */
const secondsOf = ({ began, ended }: SeenStep, now: number): string => {
  const seconds = Math.floor(((ended ?? now) - began) / 1000)
  return seconds > 0 ? ` ${seconds} s` : ''
}

/** A step may go on after all that it counts is done. A full bar would then look as if Quorate hung. */
const isMeasured = (done: number | undefined): done is number => done !== undefined && Math.round(done * 100) < 100

/** Words a step for screen readers, without sign and bar. */
const spokenStep = (
  { step, done }: SeenStep,
  state: keyof Messages['tui']['spoken']['steps'],
  { engine, tui }: Messages
): string => {
  const percent = state === 'now' && isMeasured(done) ? [`${Math.round(done * 100)}%`] : []
  return tui.spoken.list([engine.steps[step], tui.spoken.steps[state], ...percent])
}

/** Draws each step with its time, and the last step's progress. @param outcome says whether the last step failed */
export const drawSteps = (
  steps: readonly SeenStep[],
  outcome: 'running' | 'failed',
  now: number,
  columns: number,
  messages: Messages,
  paint: Paint
): readonly string[] =>
  steps.flatMap((seen, index) => {
    const isLast = index === steps.length - 1
    if (paint.spoken) {
      const state = !isLast ? 'done' : outcome === 'running' ? 'now' : 'failed'
      return wrapText(spokenStep(seen, state, messages), columns)
    }
    const icon = !isLast ? outcomeIcons.pass : outcome === 'running' ? running : outcomeIcons.fail
    const seconds = secondsOf(seen, now)
    const bar = isLast && isMeasured(seen.done) ? ` ${drawBar(seen.done, paint)}` : ''
    const words = fitText(messages.engine.steps[seen.step], columns - 2 - measureWidth(seconds))
    const text = isLast ? words : paint('quiet', words)
    const row = `${paint(icon.tone, icon.sign)} ${text}${bar}${paint('quiet', seconds)}`
    return measureWidth(row) <= columns ? row : `${paint(icon.tone, icon.sign)} ${text}${paint('quiet', seconds)}`
  })
