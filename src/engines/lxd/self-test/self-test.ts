// The template is tested on this host before controllers are copied from it (docs/decisions/027-self-test.md).

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import type { ErrorParameters } from '../../../base/errors.ts'
import { rootFolder } from '../../../base/root.ts'
import { listTroubledUnits, toShownLines, unitStatusScript } from '../../unit-trouble.ts'
import { areSignalsDenied, signalTrial, stackedRules } from '../apparmor.ts'

const parts = ['boot', 'journal', 'network', 'sandbox', 'filter', 'frames'] as const

const selfTestSchema = z.object({
  /** This flag is true if containers need `stackedRules` on this host. */
  isStacked: z.boolean(),
  /** This host denies these options of systemd's sandbox. */
  switchedOff: z.array(z.string()),
  failures: z.array(z.object({ part: z.enum(parts), detail: z.string() })),
  /** These units have failed or are still starting. Labs work without them, unless there are failures. */
  units: z.array(z.string()),
  /** The denials come from AppArmor. They are missing if the kernel's log could not be read. */
  denials: z.array(z.string()).optional()
})

export type SelfTest = z.infer<typeof selfTestSchema>

/** Reads a result that is stored with a template. Templates of earlier versions have no result. */
export const parseSelfTest = (stored: string | undefined): SelfTest | undefined => {
  try {
    return selfTestSchema.parse(JSON.parse(stored ?? ''))
  } catch {
    return undefined
  }
}

/** Returns the step that is most likely to fix a failed self-test. */
export const suggestFix = ({
  isStacked,
  failures,
  units
}: SelfTest): ErrorParameters<'template-not-working'>['mend'] => {
  const says = (part: (typeof parts)[number], words: RegExp): boolean =>
    failures.some((one) => one.part === part && words.test(one.detail))
  if (says('filter', /not supported|No such file/)) return 'nf_tables'
  if (says('frames', /not supported|No such file/)) return 'kernel'
  if (says('network', /Unknown device type|not supported/)) return 'veth'
  const isOnlyLate = says('boot', /^(?:starting|initializing)$/) && units.every((one) => one.endsWith(' activating'))
  if (isStacked) return 'apparmor'
  return isOnlyLate ? 'wait' : 'unknown'
}

/** The subject of the self-test is the running template. */
export interface Subject {
  /** Runs a bash script. @returns its standard output */
  run(script: string, ...args: readonly string[]): Promise<string>
  /** @param config settings of the engine for the rest of the test */
  restart(config?: Readonly<Record<string, string>>): Promise<void>
  denials(): Promise<string[] | undefined>
}

const scriptOf = (name: string): Promise<string> =>
  readFile(join(rootFolder, 'src/engines/lxd/self-test', name), 'utf8')

/** A script that did not reach its last line has shown nothing, which counts as a failed boot. */
const failuresIn = (printed: string): SelfTest['failures'] => {
  const lines = toShownLines(printed)
  const failures = parts.flatMap((part) =>
    lines.filter((line) => line.startsWith(`${part} `)).map((line) => ({ part, detail: line.slice(part.length + 1) }))
  )
  return lines.at(-1) === 'end' || failures.length > 0 ? failures : [{ part: 'boot', detail: lines.join(' ') }]
}

/** Adapts a newly started template to the host, and tries what labs need. @param seconds the limit of each wait */
export const runSelfTest = async (subject: Subject, seconds: number): Promise<SelfTest> => {
  const limit = String(Math.ceil(seconds))
  const isStacked = areSignalsDenied(await subject.run(signalTrial))
  if (isStacked) await subject.restart(stackedRules)
  const switchedOff = toShownLines(await subject.run(await scriptOf('sandbox.sh'), limit)).flatMap((line) =>
    line.split(' ')
  )
  if (switchedOff.length > 0) await subject.restart()
  const failures = failuresIn(await subject.run(await scriptOf('self-test.sh'), limit))
  const units = listTroubledUnits(await subject.run(unitStatusScript))
  const denials = failures.length + units.length > 0 ? await subject.denials() : []
  return { isStacked, switchedOff, failures, units, ...(denials && { denials }) }
}
