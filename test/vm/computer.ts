// A computer with Windows or macOS, as far as the launcher sees it.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { begin } from '../dev/program.ts'

/** @param inside the program that runs a command in the machine. It gets `root` or `user`, and the command */
export const computerWith = (kind: 'lima' | 'wsl', folder: string, inside: readonly string[]) => {
  const file = (name: string): string => join(folder, name)
  mkdirSync(file('bin'), { recursive: true })
  const script = `#!/bin/sh\nexec '${process.execPath}' '${join(import.meta.dirname, 'stand-in.js')}' ${kind} "$@"\n`
  writeFileSync(file(kind === 'lima' ? 'bin/limactl' : 'bin/wsl.exe'), script, { mode: 0o755 })
  writeFileSync(file('inside.json'), JSON.stringify(inside))
  writeFileSync(file('calls'), '')
  const environment = {
    QUORATE_VM: kind,
    QUORATE_HOME: file('home'),
    STAND_IN: folder,
    PATH: `${file('bin')}:${process.env['PATH']}`
  }
  return {
    file,
    quorate: (...args: readonly string[]) => begin(args, environment).done,
    /** The calls since this was asked last. */
    calls: (): string[] => {
      const calls = readFileSync(file('calls'), 'utf8').split('\n').filter(Boolean)
      writeFileSync(file('calls'), '')
      return calls
    }
  }
}
