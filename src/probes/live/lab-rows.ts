// A lab can add these rows to the live view, for systems without a probe.

import { stripControl } from '../../base/text/control.ts'
import { type SectionOutput, timedOut } from '../probe.ts'
import { quote } from '../shell.ts'
import { limit } from './limits.ts'
import { bad, type Cell, good, warning } from './live-system.ts'

/** The row is in the learner's language, and has the learner's values. */
export interface LabRow {
  readonly title: string
  readonly run: string
  readonly args: readonly string[]
}

/** A cell is the answer of one controller, and is undefined if the script has printed nothing. */
export type LabCell = Cell<string> | 'silent' | undefined

const maxText = 60

/** `tail` is within the time limit, too: it would wait for a process that the script leaves behind. */
export const queryLabRow = ({ run, args }: LabRow): string =>
  `${limit} bash -o pipefail -c 'bash -c "$0" live "$@" 2>&1 | tail -c 4000' ${[run, ...args].map(quote).join(' ')} </dev/null`

/** The exit codes have the same meaning as in monitoring plugins. */
export const readLabCell = ({ output, exitCode }: SectionOutput): LabCell => {
  if (timedOut.includes(exitCode)) return 'silent'
  const line = stripControl(output).trim().split('\n').at(-1) ?? ''
  const text = [...line.trim().replace(/\s+/g, ' ')].slice(0, maxText).join('')
  return text === '' ? undefined : ([good, warning][exitCode] ?? bad)(text)
}
