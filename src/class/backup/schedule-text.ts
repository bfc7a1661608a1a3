// This module writes a periodic command in the languages of cron and systemd.

import { quoteShellWord } from '../../base/text/shell-word.ts'
import { fetchPeriod } from './fetch.ts'

export interface PeriodicCommand {
  /** The name marks the line of the crontab, and names the units of systemd. */
  readonly name: string
  readonly words: readonly string[]
  /** This file has the output of the last run. */
  readonly log: string
}

const toShell = ({ words, log }: PeriodicCommand): string =>
  `${words.map(quoteShellWord).join(' ')} >${quoteShellWord(log)} 2>&1`

/** cron takes a percent sign for a line break. After a sleep, cron runs the line again within one period. */
export const formatCronLine = (command: PeriodicCommand): string =>
  `*/${fetchPeriod} * * * * ${toShell(command).replaceAll('%', '\\%')} # ${command.name}`

/** Replaces the line of a name in a crontab, or removes that line. The user's other lines stay as they are. */
export const replaceCronLine = (crontab: string, name: string, line?: string): string => {
  const others = crontab.split(/(?<=\n)/).filter((old) => old !== '' && !old.trimEnd().endsWith(` # ${name}`))
  return [...others, ...(line === undefined ? [] : [line])].map((kept) => kept.replace(/\n?$/, '\n')).join('')
}

const quoteUnitWord = (word: string): string => `"${word.replace(/["\\]/g, '\\$&').replace(/[%$]/g, '$&$&')}"`

/** A timer with a calendar and `Persistent` runs at once if the machine has slept or was off at its last time. */
export const formatUnits = (command: PeriodicCommand): Readonly<Record<string, string>> => ({
  [`${command.name}.service`]: `[Unit]
Description=Copies the progress of a class of Quorate to this machine
[Service]
Type=oneshot
ExecStart=/bin/sh -c ${quoteUnitWord(toShell(command))}
`,
  [`${command.name}.timer`]: `[Unit]
Description=Copies the progress of a class of Quorate to this machine
[Timer]
OnCalendar=*:0/${fetchPeriod}
Persistent=true
[Install]
WantedBy=timers.target
`
})
