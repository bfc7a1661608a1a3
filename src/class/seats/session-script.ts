import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../base/root.ts'
import { quote } from '../../probes/shell.ts'

/** Builds a script about a desk's screen. The text is sent with each call, as the desk may have an older release. */
export const buildSessionScript = (name: 'watch' | 'tell', ...args: readonly string[]): string =>
  `set -- ${args.map(quote).join(' ')}\n${readFileSync(join(rootFolder, `src/class/seats/session.${name}.sh`), 'utf8')}`
