import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../root.ts'

/** From the root of the project. */
export const slowMachineFile = 'src/lab/inspect/slow-machine.bash'

/** A here-document with a script or with the options of a database client. */
const installedFile = /<<'(\w+)'\n(?:#!|\[client\])[\s\S]*?\n\1$/gm

/** A health check that a solution installs runs without the functions of `slow-machine.bash`, and would fail on a healthy node. */
const scaleInstalledLimits = (script: string, factor: number): string =>
  script.replace(installedFile, (file) =>
    file.replace(/(?<=\btimeout(?: ?= ?| ))\d+\b/g, (seconds) => String(Number(seconds) * factor))
  )

/** A script of bash whose time limits follow the slowness. On a machine of the usual speed it stays as it is. */
export const withLongerLimits = (script: string, slowness: number): string => {
  const factor = Math.round(slowness)
  if (factor < 2) return script
  return `export QUORATE_SLOWNESS=${factor}\n${readFileSync(join(rootFolder, slowMachineFile), 'utf8')}${scaleInstalledLimits(script, factor)}`
}
