// This module makes `quorate` a command of one user without root, by a link in the user's own folder of programs.

import { existsSync } from 'node:fs'
import { appendFile, lstat, mkdir, readFile, realpath, rm, symlink } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { rootFolder } from '../root.ts'
import { type Caller, listPathFolders } from './invocation.ts'

export interface CommandPlan {
  readonly link: string
  readonly isOnPath: boolean
  /** New shells get the link's folder from this file, unless they have the folder already or the shell is unknown. */
  readonly startFile?: { readonly path: string; readonly line: string } | undefined
}

/** `npm link` links to this file too. */
const program = join(rootFolder, 'src', 'launch', 'command.js')

const findStartFile = (home: string, { environment, platform }: Omit<Caller, 'folder'>): CommandPlan['startFile'] => {
  const line = 'export PATH="$PATH:$HOME/.local/bin"'
  const inHome = (...names: readonly string[]): readonly string[] => names.map((name) => join(home, name))
  switch (basename(environment['SHELL'] ?? '')) {
    case 'bash': {
      // Terminals of macOS start login shells, which read only the first of these files that exists.
      const files = platform === 'darwin' ? inHome('.bash_profile', '.bash_login', '.profile') : inHome('.bashrc')
      return { path: files.find(existsSync) ?? files[0] ?? '', line }
    }
    case 'zsh':
      return { path: join(environment['ZDOTDIR'] || home, '.zshrc'), line }
    case 'fish':
      return {
        path: join(environment['XDG_CONFIG_HOME'] || join(home, '.config'), 'fish', 'config.fish'),
        line: 'set -gx PATH $PATH $HOME/.local/bin'
      }
    default:
      return undefined
  }
}

export const planCommand = (home: string, caller: Omit<Caller, 'folder'>): CommandPlan => {
  const usual = join(home, '.local', 'bin')
  const onPath = listPathFolders(caller.environment).map((folder) => resolve(folder))
  const found = [usual, join(home, 'bin')].find((folder) => onPath.includes(folder))
  return {
    link: join(found ?? usual, 'quorate'),
    isOnPath: found !== undefined,
    startFile: found === undefined ? findStartFile(home, caller) : undefined
  }
}

/** Tests whether another program has the place of the link. A broken link is left from a clone that was moved. */
export const isTaken = async ({ link }: CommandPlan): Promise<boolean> =>
  existsSync(link) && (await realpath(link)) !== (await realpath(program))

/** The call can be repeated. */
export const addCommand = async ({ link, startFile }: CommandPlan): Promise<void> => {
  await mkdir(dirname(link), { recursive: true })
  if ((await lstat(link).catch(() => undefined))?.isSymbolicLink()) await rm(link)
  await symlink(program, link)
  if (startFile === undefined) return
  const { path, line } = startFile
  if ((await readFile(path, 'utf8').catch(() => '')).split('\n').includes(line)) return
  await mkdir(dirname(path), { recursive: true })
  await appendFile(path, `\n# For the command quorate\n${line}\n`)
}
