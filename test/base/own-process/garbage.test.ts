import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { programFile } from '../../tools/program.ts'

const module = JSON.stringify(new URL('../../../src/base/own-process/garbage.ts', import.meta.url).href)

/** Leaves V8 with functions still to compile, and with more in its heap than it allows until the next collection. */
const busyWithFullHeap = `
process.getBuiltinModule('node:v8').setFlagsFromString('--optimize-for-size')
const body = Array.from({ length: 100 }, (_, line) => 'sum += point.x * ' + line + ' + read(point)').join(';')
const functions = Array.from({ length: 40 }, (_, first) => new Function('point', 'read', 'let sum = ' + first + ';' + body))
const [point, read] = [{ x: 1 }, ({ x }) => x]
gc()
gc()
for (let round = 0; round < 20000 && !%ActiveTierIsMaglev(functions[0]); round += 1) {
  for (const one of functions) one(point, read)
}
globalThis.kept = new Array(1e6)
gc({ type: 'minor' })
`

const run = (script: string, ...options: readonly string[]) => {
  const guarded = `(await import(${module})).preventDeadlockAtExit();${script}`
  const flags = ['--expose-gc', '--allow-natives-syntax', '--input-type=module']
  return spawnSync(process.execPath, [...flags, ...options, '--eval', guarded], {
    encoding: 'utf8',
    timeout: 20_000,
    killSignal: 'SIGKILL'
  })
}

describe('a program that is kept from a deadlock at exit', () => {
  it('ends although its heap is full while V8 compiles', () => {
    expect(run(`${busyWithFullHeap};process.exit(3)`)).toMatchObject({ status: 3, signal: null })
  })

  // V8 gives "testing" as the cause of a collection by gc().
  it('collects garbage after an uncaught error too, and still prints the error', () => {
    const { status, stdout, stderr } = run("setImmediate(() => { throw new Error('as a test wants') })", '--trace-gc')
    expect(status).toBe(1)
    expect(stdout).toContain('testing')
    expect(stderr).toContain('Error: as a test wants')
  })

  it('spends no time on it when it runs to its end', () => {
    const { status, stdout } = run('', '--trace-gc')
    expect(status).toBe(0)
    expect(stdout).not.toContain('testing')
  })
})

describe('the built program', () => {
  it('collects garbage before an early exit', () => {
    const exitEarly = "data:text/javascript,process.once('beforeExit', () => process.exit(7))"
    const argv = ['--trace-gc', '--import', exitEarly, programFile, '--version']
    const { status, stdout } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
    expect(status).toBe(7)
    expect(stdout).toContain('testing')
  })
})
