import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../root.ts'

/** From the root of the project. */
export const slowMachineFile = 'src/lab/inspect/slow-machine.bash'

/** A script of bash whose time limits follow the slowness. On a machine of the usual speed it stays as it is. */
export const withLongerLimits = (script: string, slowness: number): string => {
  const factor = Math.round(slowness)
  if (factor < 2) return script
  return `export QUORATE_SLOWNESS=${factor}\n${readFileSync(join(rootFolder, slowMachineFile), 'utf8')}${script}`
}
