import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../common/root.ts'
import { quote } from '../../probe/shell.ts'

/** A script about the screen of a desk, with its arguments. It travels with the call, because the desk may have an older release. */
export const sessionScript = (name: 'watch' | 'tell', ...args: readonly string[]): string =>
  `set -- ${args.map(quote).join(' ')}\n${readFileSync(join(rootFolder, `src/class/seats/session.${name}.sh`), 'utf8')}`
