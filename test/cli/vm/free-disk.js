// Loaded before the program: the computer has as many GB free as the file `free-disk` of the stand-in says, or else 100.
// Likewise it has the GB of memory in the file `memory`, or else 16.

import { existsSync, promises, readFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import os from 'node:os'
import { join } from 'node:path'

const file = join(process.env.STAND_IN ?? '', 'free-disk')
const { statfs } = promises

Object.assign(promises, {
  /** @param {string} path */
  statfs: async (path) => {
    const real = await statfs(path)
    return { ...real, bavail: ((existsSync(file) ? Number(readFileSync(file, 'utf8')) : 100) * 2 ** 30) / real.bsize }
  }
})
const memory = join(process.env.STAND_IN ?? '', 'memory')
os.totalmem = () => (existsSync(memory) ? Number(readFileSync(memory, 'utf8')) : 16) * 2 ** 30
syncBuiltinESMExports()
