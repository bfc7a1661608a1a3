#!/usr/bin/env node
// This script is the command `quorate` of an installed package or a linked clone.

import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const program = new URL('../../dist/bin.js', import.meta.url)

if (existsSync(program)) {
  // Background processes are started from this file, and recognized by it.
  process.argv[1] = fileURLToPath(program)
  await import(program.href)
} else {
  const { chooseMessages } = await import('./messages.js')
  process.stderr.write(`${chooseMessages(process.env).notBuilt}\n`)
  process.exitCode = 3
}
