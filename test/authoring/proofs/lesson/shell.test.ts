import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { judgeEnd } from '../../../../src/authoring/proofs/lesson/lesson-runner.ts'
import { LessonShell, stoppedMessage } from '../../../../src/authoring/proofs/lesson/shell.ts'
import { readPages } from '../../../../src/course/lesson/lesson-steps.ts'
import { requireCourseLab } from '../../../../src/progress/study/study.ts'
import { buildShellVariables } from '../../../../src/render/terminal/shell-integration.ts'
import { localShell } from '../../../tui/shell/pty.ts'
import { original } from '../copy.ts'

const type = async (text: string, keepsGoing = false) => {
  const size = { columns: 400, rows: 400, term: 'xterm' }
  const shell = new LessonShell(localShell(size, undefined, buildShellVariables(stoppedMessage)))
  onTestFinished(() => shell.close())
  const untilPrompt = () => vi.waitUntil(() => shell.exitCode !== undefined, { timeout: 30_000 })
  await untilPrompt()
  shell.enter(text, keepsGoing)
  await untilPrompt()
  return { exitCode: Number(shell.exitCode), output: shell.output }
}

describe('a block of a lesson in bash', () => {
  it('has its output without the echo of its text', async () => {
    const end = await type('word=ty\necho ${word}ped')
    expect(end.output).toContain('typed')
    expect(end.output).not.toContain('word=')
    expect(judgeEnd({}, end)).toBeUndefined()
  })

  it('is a fault if a command in its middle fails', async () => {
    const end = await type('false\necho went-$((1 + 1))')
    expect(end.output).not.toContain('went-2')
    expect(judgeEnd({}, end)).toBe('failed')
  })

  it('is a fault if it has a syntax error', async () => expect(judgeEnd({}, await type('echo )'))).toBe('failed'))

  it('may fail with keep-going, but not by an unknown command', async () => {
    const options = { keepsGoing: true }
    expect(judgeEnd(options, await type('false\nfalse', true))).toBeUndefined()
    expect(judgeEnd(options, await type('sytemctl start x\ntrue', true))).toBe('failed')
  })

  it('has to fail in the way that the lesson announces', async () => {
    const options = { fails: 'No such file' }
    expect(judgeEnd(options, await type('ls /absent'))).toBeUndefined()
    expect(judgeEnd(options, await type('false'))).toBe('not-seen')
    expect(judgeEnd(options, await type('echo No such file'))).toBe('did-not-fail')
    expect(judgeEnd(options, await type('true\nls /absent'))).toBe('stopped')
  })
})

describe('the lesson on concepts, which needs no controllers', async () => {
  const steps = (await readPages(requireCourseLab(original, 'concepts'))).flatMap((page) => page.steps)

  it.each(steps.filter((step) => step.kind === 'block'))(
    'has a block in line $line that any bash runs',
    async ({ text }) => expect(judgeEnd({}, await type(text))).toBeUndefined()
  )
})
