import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { rootFolder } from '../../base/root.ts'
import { quote } from '../../probes/shell.ts'
import { inside } from '../names.ts'

/** A call prints only this word if the desk lacks the script, or has it from another release. */
export const outdated = 'outdated'

/** Builds the call of a script about a desk's screen. `class add` gives the desks these scripts with the program. */
export const buildSessionCall = (
  name: 'watch' | 'tell',
  args: readonly string[],
  folder: string = posix.dirname(inside.session)
): string => {
  const file = `session.${name}.sh`
  // The script of another release may read its arguments in another way.
  const digest = hash('sha256', readFileSync(join(rootFolder, 'src/class/seats', file)))
  const script = quote(`${folder}/${file}`)
  return `sha256sum ${script} 2>/dev/null | grep -q ^${digest} || { echo ${outdated}; exit; }
set -- ${args.map(quote).join(' ')}
. ${script}`
}
