// Asks whether the tests may install what they need on this machine. Exit code 0 means yes.

import { createInterface } from 'node:readline/promises'
import { findEngineNeeds } from './engine-needs.ts'

const { obstacles, installs, isUsable } = await findEngineNeeds()
if (obstacles.length > 0 || isUsable) process.exit(1)

const plan = ['The tests on real controllers need these changes to your machine:', ...installs]
process.stdout.write(`${plan.join('\n  - ')}\n`)
const terminal = createInterface({ input: process.stdin, output: process.stdout })
terminal.on('SIGINT', () => process.exit(130))
// Ctrl-D is a no.
const answer = await terminal.question('Make them? Without them, the other tests run. [y/N] ').catch(() => '')
process.exit(/^y(?:es)?$/i.test(answer.trim()) ? 0 : 1)
