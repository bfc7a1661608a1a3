import * as z from 'zod'
import { keepLines, type ProbeSection, type SectionOutput, splitLines } from '../probe.ts'
import { readStat } from './processes.ts'

/** Every probe of a service reads these properties. */
const usualProperties =
  'ActiveState,SubState,Result,UnitFileState,NRestarts,MainPID,NeedDaemonReload,StateChangeTimestampMonotonic'

/**
 * Prints the time by the clock of process starts, which is the start time of the section's shell: `/proc/uptime` counts
 * from the start of the container, and the wall clock can be set.
 */
export const printNow = 'read -r now </proc/self/stat; echo "now $now"'

export const showUnit = (unit: string, ...properties: readonly string[]): string =>
  `systemctl show ${unit} -p ${[usualProperties, ...properties].join()}`

/** Prints the usual properties of a unit, and further ones. */
export const unitSection = (unit: string, ...properties: readonly string[]): ProbeSection => ({
  before: printNow,
  command: showUnit(unit, ...properties),
  excerpt: keepLines(/^(?!MainPID=|\w+Monotonic=|ExecStart=|NeedDaemonReload=no)./)
})

export interface Unit {
  /** The time is in seconds since boot, on the clock of `changedAt` and of the start of processes. */
  readonly now: number
  readonly activeState: string
  /** The state is `absent` if there is no unit file. */
  readonly enabledState: string
  /** The id is 0 if the unit has no process. */
  readonly mainProcess: number
  readonly restarts: number
  readonly changedAt: number
  readonly properties: ReadonlyMap<string, string>
}

/** The result is undefined if systemctl failed. */
export const readUnit = ({ output, exitCode }: SectionOutput): Unit | undefined => {
  const lines = splitLines(output)
  const now = readStat(lines.find((line) => line.startsWith('now '))?.slice(4) ?? '')
  const properties = new Map(
    lines.flatMap((line) => {
      const at = line.indexOf('=')
      return at < 0 ? [] : [[line.slice(0, at), line.slice(at + 1)] as const]
    })
  )
  const number = (name: string): number => Number(properties.get(name) ?? Number.NaN)
  const activeState = properties.get('ActiveState')
  const enabledState = properties.get('UnitFileState')
  const changed = number('StateChangeTimestampMonotonic')
  if (exitCode !== 0 || now === undefined || activeState === undefined || enabledState === undefined) return undefined
  if (![changed, number('MainPID'), number('NRestarts')].every(Number.isFinite)) return undefined
  const hasFailed = !['success', 'exec-condition'].includes(properties.get('Result') ?? 'success')
  return {
    now: now.startedAt,
    // Between two automatic restarts, a unit that has failed is `inactive` for a moment.
    activeState: activeState === 'inactive' && hasFailed ? 'failed' : activeState,
    enabledState: enabledState === '' ? 'absent' : enabledState,
    mainProcess: number('MainPID'),
    restarts: number('NRestarts'),
    changedAt: changed / 1_000_000,
    properties
  }
}

/** Every probe of a service has these facts. */
export const unitFacts = {
  /** A unit is not active while it is `activating`, for example because the daemon waits for other nodes. */
  active: z.boolean(),
  /** The state is in systemd's words, such as active, activating, inactive or failed. */
  activeState: z.string(),
  enabled: z.boolean()
}

export const getUnitFacts = ({ activeState, enabledState }: Unit) => ({
  active: activeState === 'active',
  activeState,
  enabled: enabledState === 'enabled'
})
