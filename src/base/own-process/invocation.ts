import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'
import { rootFolder } from '../root.ts'

/** The caller says where and with which environment Quorate was started. */
export interface Caller {
  readonly environment: NodeJS.ProcessEnv
  readonly folder: string
  readonly platform: NodeJS.Platform
}

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

export const listPathFolders = (environment: NodeJS.ProcessEnv): readonly string[] =>
  (environment['PATH'] ?? environment['Path'] ?? '').split(delimiter).filter(Boolean)

export const isInPath = (name: string, environment: NodeJS.ProcessEnv): boolean =>
  listPathFolders(environment).some((folder) => isExecutable(join(folder, name)))

/**
 * Finds the command that runs Quorate here:
 * - in the virtual machine, the command that its launcher names
 * - `quorate` if the shell finds it, which in a clone takes `add-command` or `npm link`
 * - `npm start --` in the clone
 * - `node …/dist/bin.js` elsewhere, because npm would change to the clone, where relative paths mean other files
 */
export const findInvocation = ({ environment, folder, platform }: Caller, root = rootFolder): string => {
  const outside = environment['QUORATE_LAUNCHER']
  if (outside) return outside
  // Without the ending, PowerShell takes the script `.ps1`, and Windows forbids such scripts by default.
  const ending = platform === 'win32' ? '.cmd' : ''
  if (isInPath(`quorate${ending}`, environment)) return `quorate${ending}`
  // npm has changed the folder already. INIT_CWD is the previous folder.
  if (join(environment['INIT_CWD'] ?? folder, '.') === join(root, '.')) return `npm${ending} start --`
  const program = join(root, 'dist', 'bin.js')
  return `node ${/^[\w./:\\+-]+$/.test(program) ? program : `"${program}"`}`
}

let found: string | undefined

/** Returns the command to type in the terminal of this process. The command is looked up once. */
export const getInvocation = (): string => {
  found ??= findInvocation({ environment: process.env, folder: process.cwd(), platform: process.platform })
  return found
}

/** A process that has just made the command `quorate` has to look the command up again. */
export const forgetInvocation = (): void => {
  found = undefined
}
