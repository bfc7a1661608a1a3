// Loaded before the program: the computer has as many GB free as the file `free-disk` of the stand-in says, or else 100.

import { existsSync, promises, readFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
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
syncBuiltinESMExports()
