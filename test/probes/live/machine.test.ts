import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../../support/folder.ts'

/** Starts a program named `lab-daemon`, and searches for it. */
const search = (): string => {
  const daemon = `${folderWith({})}/lab-daemon`
  return `ln -s "$(command -v cat)" ${daemon}; mkfifo ${daemon}.in; ${daemon} ${daemon}.in & exec 3>${daemon}.in
    sh src/probes/live/machine.sh '' lab-daemon ''`
}

describe.runIf(process.platform === 'linux')('the search for daemons', () => {
  it('leaves out a program that a check runs, such as `haproxy -c`', () => {
    const output = execFileSync('setsid', ['--wait', 'sh', '-c', search()], { encoding: 'utf8' })
    expect(output).toMatch(/^init /m)
    expect(output).not.toContain('(lab-daemon)')
  })

  it('finds one that a learner runs in a terminal', () => {
    expect(execFileSync('script', ['-qec', search(), '/dev/null'], { encoding: 'utf8' })).toContain('(lab-daemon)')
  })
})
