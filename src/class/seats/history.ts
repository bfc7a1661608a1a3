// This module reads what a learner has typed on one machine.

import { stripControl } from '../../base/text/control.ts'
import { commandLogFolder, parseRuns } from '../../testbed/explaining/command-log.ts'

export interface ShellHistory {
  readonly commands: readonly string[]
  /** Each command was entered at this time. An entry is null if bash has not noted the time. */
  readonly times: readonly (string | null)[]
  /** These commands failed last in the UI. Each has the end of its output. */
  readonly failures: readonly {
    readonly at: string | null
    readonly command: string
    readonly output: readonly string[]
  }[]
}

const most = { commands: 40, failures: 3 } as const

/** The script prints the failures in the command log, an empty line, and the end of bash's history. */
export const historyScript = `grep -hs '"failure"' ${commandLogFolder}/blocks ${commandLogFolder}/typed | cut -c 1-4000 | tail -n 200
echo; tail -n ${2 * most.commands} /root/.bash_history 2>/dev/null | cut -c 1-500`

const timeOf = (milliseconds: number): string | null => new Date(milliseconds).toJSON()

/** The learner is root, so the text may be anything. */
export const parseHistory = (text: string): ShellHistory => {
  const lines = text.split('\n')
  const gap = lines.indexOf('')
  const typed = lines
    .slice(gap + 1)
    .map(stripControl)
    .filter(Boolean)
  // bash writes the time on a line of its own, before the command.
  const secondsIn = (line = ''): string | undefined => /^#(\d{9,11})$/.exec(line)?.[1]
  const entries = typed
    .flatMap((command, index) => {
      const seconds = secondsIn(typed[index - 1])
      return secondsIn(command) ? [] : { command, at: seconds ? timeOf(Number(seconds) * 1000) : null }
    })
    .slice(-most.commands)
  const failures = parseRuns(lines.slice(0, gap).join('\n')).flatMap(({ at, failure }) =>
    failure ? { at: timeOf(at), command: failure.command, output: failure.errorOutput } : []
  )
  return {
    commands: entries.map(({ command }) => command),
    times: entries.map(({ at }) => at),
    failures: failures.slice(-most.failures)
  }
}
