import type { Outcome } from '../../checks/judge/outcome.ts'
import type { TaskState } from '../../checks/judge/task-state.ts'
import type { ShownState } from '../../progress/score/progress.ts'
import type { Tone } from '../../render/terminal/paint.ts'

/** The sign is enough to tell icons apart on a terminal without colour. */
export interface Icon {
  readonly sign: string
  readonly tone: Tone
}

export const outcomeIcons: Readonly<Record<Outcome, Icon>> = {
  pass: { sign: '✔', tone: 'good' },
  fail: { sign: '✖', tone: 'bad' },
  'not-yet': { sign: '○', tone: 'quiet' },
  blocked: { sign: '·', tone: 'quiet' },
  error: { sign: '!', tone: 'warning' }
}

export const taskIcons: Readonly<Record<TaskState, Icon>> = {
  'not-begun': outcomeIcons['not-yet'],
  'under-way': { sign: '◐', tone: 'accent' },
  'experiments-left': { sign: '◕', tone: 'good' },
  passed: outcomeIcons.pass,
  failed: outcomeIcons.fail
}

/** This icon is for a check that has no result yet. */
export const unknownIcon: Icon = { sign: ' ', tone: 'quiet' }

/** This icon is for a check that has passed, but fails while the machine is overloaded. */
export const doubtfulIcon: Icon = { sign: '?', tone: 'warning' }

/** This icon stands before the title of the task that the lesson is open at. */
export const inHandIcon: Icon = { sign: '▸', tone: 'accent' }

/** These icons are for the steps of an experiment that is under way. */
export const stepIcons = {
  done: { sign: '✔', tone: 'good' },
  now: { sign: '›', tone: 'accent' },
  later: { sign: '·', tone: 'quiet' }
} as const satisfies Readonly<Record<string, Icon>>

export const labIcons: Readonly<Record<ShownState, Icon>> = {
  'passed-before': { sign: '!', tone: 'warning' },
  passed: { sign: '✔', tone: 'good' },
  begun: inHandIcon,
  open: { sign: '○', tone: 'accent' },
  locked: { sign: '·', tone: 'quiet' }
}

/** This sign marks the chosen item of the list that has the focus. */
export const cursorSign = '›'
/** This sign marks the chosen item of a list without the focus. */
export const chosenSign = '-'
/** This sign stands behind the chosen block of code. */
export const codeSign = '←'
/** These lines separate the panes. */
export const horizontal = '─'
export const vertical = '│'
/** These lines surround the pane that has the keyboard. */
export const heavyHorizontal = '━'
export const heavyVertical = '┃'
/** `passed` marks a snapshot that led to the present state, and `left` a snapshot that a restore left behind. */
export const milestoneIcons = {
  passed: { sign: '●', tone: 'good' },
  left: { sign: '○', tone: 'quiet' },
  now: { sign: '◆', tone: 'accent' }
} as const satisfies Readonly<Record<string, Icon>>

/** These icons are for findings about this machine. */
export const findingIcons: Readonly<Record<'ok' | 'planned' | 'warn' | 'error', Icon>> = {
  planned: { sign: '○', tone: 'accent' },
  ok: { sign: '✔', tone: 'good' },
  warn: { sign: '!', tone: 'warning' },
  error: { sign: '✖', tone: 'bad' }
}
