// This module enters the periodic fetch of a class in the scheduler of the instructor's machine, and removes it.

import { existsSync } from 'node:fs'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { environmentError } from '../../base/errors.ts'
import { type ProgramOptions, runProgram } from '../../base/programs/run.ts'
import type { Home } from '../../progress/store/home.ts'
import type { ClassRegister, OpenClass, Schedule } from '../store.ts'
import { formatCronLine, formatUnits, type PeriodicCommand, replaceCronLine } from './schedule-text.ts'

/** The instructor reads these changes before they are made. */
export type ScheduleChange =
  | { readonly kind: 'cron'; readonly line: string }
  | { readonly kind: 'timer'; readonly file: string }
  | { readonly kind: 'linger' }

const nameSchedule = ({ id }: ClassRegister): string => `quorate-class-${id}`

export const getFetchLog = (home: Home): string => join(home.folder, 'class', 'fetch.log')

const getUnitFolder = (): string =>
  join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'systemd', 'user')

/** @returns the output, or undefined if the program is missing or fails */
const ask = async (file: string, ...args: readonly string[]): Promise<string | undefined> => {
  const result = await runProgram(file, args, { limit: 30_000 })
  return result.kind === 'ended' && result.exitCode === 0 ? result.stdout : undefined
}

/** @throws environment error `class-schedule-failed` */
const demand = async (file: string, args: readonly string[], options?: ProgramOptions): Promise<string> => {
  const result = await runProgram(file, args, { limit: 30_000, environment: { LC_ALL: 'C' }, ...options })
  if (result.kind === 'ended' && (result.exitCode === 0 || /^no crontab for/.test(result.stderr))) return result.stdout
  const detail = result.kind === 'ended' ? result.stderr.trim() : result.kind
  throw environmentError('class-schedule-failed', { command: [file, ...args].join(' '), detail })
}

const changeCrontab = async (name: string, line?: string, announce?: () => void): Promise<void> => {
  const crontab = await demand('crontab', ['-l'])
  if (line === undefined ? !crontab.includes(name) : crontab.split('\n').includes(line)) return
  announce?.()
  await demand('crontab', ['-'], { stdin: replaceCronLine(crontab, name, line) })
}

/** cron comes first, because it runs while the instructor is logged out, and needs no further change for that. */
const chooseScheduler = async (): Promise<Schedule['kind'] | undefined> => {
  const cronId = (await readFile('/run/crond.pid', 'utf8').catch(() => '')).trim()
  if (cronId !== '' && existsSync(`/proc/${cronId}`)) return 'cron'
  return (await ask('systemctl', '--user', 'show-environment')) === undefined ? undefined : 'systemd'
}

const enableTimer = async (
  open: OpenClass,
  command: PeriodicCommand,
  announce: (changes: readonly ScheduleChange[]) => void
): Promise<void> => {
  const [folder, timer] = [getUnitFolder(), `${command.name}.timer`]
  const units = Object.entries(formatUnits(command)).map(([name, text]) => ({ file: join(folder, name), text }))
  const present = await Promise.all(units.map(({ file }) => readFile(file, 'utf8').catch(() => undefined)))
  const lingers = (await ask('loginctl', 'show-user', `${process.getuid?.()}`, '--value', '-p', 'Linger')) === 'yes'
  announce([
    ...(units.some(({ text }, index) => text !== present[index])
      ? [{ kind: 'timer', file: join(folder, timer) } as const]
      : []),
    ...(lingers ? [] : [{ kind: 'linger' } as const])
  ])
  await mkdir(folder, { recursive: true })
  for (const { file, text } of units) await writeFile(file, text)
  await demand('systemctl', ['--user', 'daemon-reload'])
  await demand('systemctl', ['--user', 'enable', '--now', timer])
  if (lingers) return
  // Without lingering, systemd stops the timers of a user who logs out.
  await open.change({ schedule: { kind: 'systemd', hasEnabledLinger: true } })
  await demand('loginctl', ['--no-ask-password', 'enable-linger'])
}

/** Takes the periodic fetch out of the scheduler. @throws environment error `class-schedule-failed` */
export const removeSchedule = async (open: OpenClass): Promise<void> => {
  const [{ schedule }, name] = [open.register, nameSchedule(open.register)]
  if (schedule?.kind === 'cron') await changeCrontab(name)
  if (schedule?.kind === 'systemd') {
    const folder = getUnitFolder()
    await ask('systemctl', '--user', 'disable', '--now', `${name}.timer`)
    for (const unit of [`${name}.timer`, `${name}.service`]) await rm(join(folder, unit), { force: true })
    await ask('systemctl', '--user', 'daemon-reload')
    // The timer of another class needs the lingering, too.
    const others = await ask('systemctl', '--user', 'list-timers', '--no-legend', 'quorate-class-*')
    if (schedule.hasEnabledLinger && !others) await demand('loginctl', ['--no-ask-password', 'disable-linger'])
  }
  await open.change({ schedule: undefined })
}

/**
 * Lets the scheduler fetch the progress of the class. A second call only renews what has changed, such as Node's path.
 * @param program is the file that starts Quorate
 * @throws environment errors `class-no-scheduler` and `class-schedule-failed`
 */
export const ensureSchedule = async (
  open: OpenClass,
  program: string,
  announce: (changes: readonly ScheduleChange[]) => void
): Promise<void> => {
  const kind = await chooseScheduler()
  if (kind === undefined) throw environmentError('class-no-scheduler', {})
  const command: PeriodicCommand = {
    name: nameSchedule(open.register),
    words: ['env', `QUORATE_HOME=${open.home.folder}`, process.execPath, program, 'class', 'back-up'],
    log: getFetchLog(open.home)
  }
  if (open.register.schedule?.kind !== kind) {
    await removeSchedule(open)
    // The note comes first, so that `class remove` also finds a change that was interrupted.
    await open.change({ schedule: { kind } })
  }
  if (kind === 'systemd') return enableTimer(open, command, announce)
  const line = formatCronLine(command)
  await changeCrontab(command.name, line, () => announce([{ kind, line }]))
}
