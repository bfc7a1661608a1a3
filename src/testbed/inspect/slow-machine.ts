import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../base/root.ts'

/** The path is relative to the root of the project. */
const slowMachineFile = 'src/testbed/inspect/slow-machine.bash'

/** `slow-machine.bash` cannot reach these time limits. Each entry matches a part of a script, and its numbers. */
const writtenLimits: readonly { readonly part: RegExp; readonly seconds: RegExp }[] = [
  // This part is a health check that a solution installs, or the options of its database client.
  { part: /<<'(\w+)'\n(?:#!|\[client\])[\s\S]*?\n\1$/gm, seconds: /(?<=\btimeout(?: ?= ?| ))\d+\b/g },
  // A client in Python would report a late message as lost.
  { part: /<<'?PY\b[\s\S]*?\nPY$/gm, seconds: /(?<=_timeout=|\balarm\()\d+(?=[,)])/g },
  // This part has the operations of resources in Pacemaker.
  { part: /<<'?CRM\b[\s\S]*?\nCRM$/gm, seconds: /(?<=[ _]timeout=)\d+/g },
  // This part names a moment that all controllers have to be ready for.
  { part: /\$\(date \+%s\) \+ \d+/g, seconds: /\d+/g }
]

/** Writes out Pacemaker's default for the start of a fence device, so that it can grow, too. */
const withStartLimit = (script: string): string =>
  script.replace(/^primitive \S+ stonith:(?:.*\\\n)*.*/gm, (device) =>
    device.includes('op start') ? device : `${device} op start timeout=20s interval=0s`
  )

const scaleWrittenLimits = (script: string, factor: number): string =>
  writtenLimits.reduce(
    (text, { part, seconds }) =>
      text.replace(part, (found) => found.replace(seconds, (limit) => String(Number(limit) * factor))),
    withStartLimit(script)
  )

/** Multiplies the time limits of a bash script by the slowness. At the usual speed, the script stays as it is. */
export const extendTimeLimits = (script: string, slowness: number): string => {
  const factor = Math.round(slowness)
  if (factor < 2) return script
  return `export QUORATE_SLOWNESS=${factor}\n${readFileSync(join(rootFolder, slowMachineFile), 'utf8')}${scaleWrittenLimits(script, factor)}`
}
