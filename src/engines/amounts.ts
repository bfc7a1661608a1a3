import type { ProgressEvent } from '../base/job.ts'
import type { Messages } from '../i18n/messages.ts'
import type { DoctorFinding } from './engine.ts'

export const megabyte = 1_000_000
export const gibibyte = 1024 ** 3

export const formatGiB = (bytes: number): string => `${(bytes / gibibyte).toFixed(1)} GiB`

/** Rates free space or memory. Below `error`, a course does not fit. Below `warn`, a course may not fit. */
export const rateSpace = (bytes: number, { error, warn }: { error: number; warn: number }): DoctorFinding['level'] =>
  bytes < error ? 'error' : bytes < warn ? 'warn' : 'ok'

/** Returns the name of a step, with the size of its download or the services that the step waits for. */
export const formatStep = (
  { step, detail, subject, megabytes, awaited = [], waits }: ProgressEvent,
  messages: Messages
): string =>
  waits
    ? messages.accidents.waiting(waits)
    : (detail ?? messages.engine.steps[step]) +
      (subject === undefined ? '' : ` (${subject})`) +
      (megabytes === undefined ? '' : ` (${megabytes} MB)`) +
      (awaited.length === 0 ? '' : ` (${awaited.join(', ')})`)
