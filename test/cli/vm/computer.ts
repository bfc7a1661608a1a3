// A computer with Windows, macOS or a Linux without apt, as far as the launcher sees it.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { begin } from '../../support/program.ts'

/** For root in the machine. Node for Windows has a script `npm`, which WSL finds, and which cannot install anything there. */
export const addWindowsNpm = `folder='/mnt/c/Program Files/nodejs'; mkdir -p "$folder"
printf '#!/bin/sh\\necho Could not determine Node.js install directory >&2; exit 1\\n' >"$folder/npm"; chmod 755 "$folder/npm"`

/** @param inside the program that runs a command in the machine. It gets `root` or `user`, and the command */
export const computerWith = (kind: 'lima' | 'wsl', folder: string, inside: readonly string[]) => {
  const file = (name: string): string => join(folder, name)
  const addProgram = (name: string, script: string): void => {
    mkdirSync(dirname(file(name)), { recursive: true })
    writeFileSync(file(name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  }
  const standIn = `NODE_OPTIONS= exec '${process.execPath}' '${join(import.meta.dirname, 'stand-in.js')}'`
  if (kind === 'lima') addProgram('bin/limactl', `${standIn} lima "$@"`)
  else {
    addProgram('bin/wsl.exe', `${standIn} wsl-starter "$@"`)
    addProgram('Program Files/WSL/wsl.exe', `${standIn} wsl "$@"`)
  }
  writeFileSync(file('inside.json'), JSON.stringify(inside))
  writeFileSync(file('calls'), '')
  const environment: NodeJS.ProcessEnv = {
    QUORATE_VM: kind,
    QUORATE_HOME: file('home'),
    STAND_IN: folder,
    PATH: `${file('bin')}:${process.env['PATH']}`,
    ProgramFiles: file('Program Files'),
    NODE_OPTIONS: `--import=${import.meta.resolve('./free-disk.js')}`,
    // A command that stays on the computer by mistake must not find the real engine.
    LXD_SOCKET: file('no-engine'),
    INCUS_SOCKET: file('no-engine')
  }
  return {
    file,
    addProgram,
    /** A test may change it. */
    environment,
    quorate: (...args: readonly string[]) => begin(args, environment).done,
    /** The calls since this was asked last. */
    calls: (): string[] => {
      const calls = readFileSync(file('calls'), 'utf8').split('\n').filter(Boolean)
      writeFileSync(file('calls'), '')
      return calls
    }
  }
}
