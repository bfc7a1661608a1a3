import type { Outcome } from '../../check/outcome.ts'
import type { TaskState } from '../../check/task-state.ts'
import type { ShownState } from '../../score/progress.ts'
import type { Tone } from '../../terminal/paint.ts'

/** A sign and its colour. The sign is enough to tell them apart where there is no colour. */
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

/** Of a check that has no result yet. */
export const unknownIcon: Icon = { sign: ' ', tone: 'quiet' }

/** Of a check that has passed, but fails while the machine is overloaded. */
export const doubtfulIcon: Icon = { sign: '?', tone: 'warning' }

/** Stands before the title of the task that the lesson is open at. */
export const inHandIcon: Icon = { sign: '▸', tone: 'accent' }

/** The steps of an experiment that is under way. */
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

/** The chosen item of the list that has the focus. */
export const cursorSign = '›'
/** The chosen item of a list without the focus. */
export const chosenSign = '-'
/** Behind the chosen block of code. */
export const codeSign = '←'
/** Lines between panes. */
export const horizontal = '─'
export const vertical = '│'
/** The same around the pane that has the keyboard. */
export const heavyHorizontal = '━'
export const heavyVertical = '┃'
/** On the timeline: a snapshot that led to the present state, one that a restore left behind, and the present state. */
export const milestoneIcons = {
  passed: { sign: '●', tone: 'good' },
  left: { sign: '○', tone: 'quiet' },
  now: { sign: '◆', tone: 'accent' }
} as const satisfies Readonly<Record<string, Icon>>

/** Findings about this machine. */
export const findingIcons: Readonly<Record<'ok' | 'planned' | 'warn' | 'error', Icon>> = {
  planned: { sign: '○', tone: 'accent' },
  ok: { sign: '✔', tone: 'good' },
  warn: { sign: '!', tone: 'warning' },
  error: { sign: '✖', tone: 'bad' }
}
