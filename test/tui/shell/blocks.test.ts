import { describe, expect, it, vi } from 'vitest'
import { typeWhenWaiting } from '../../../src/tui/shell/deck.ts'
import { openLocalShell, shows, textOf, type } from './pty.ts'

const atPrompt = async (rows = 24) => {
  const { shell } = openLocalShell({ size: { columns: 80, rows } })
  await vi.waitFor(() => expect(shell.takesLines).toBe(true), { timeout: 10_000 })
  return shell
}

describe('a block of a lesson in bash', () => {
  it('stops at the first command that fails, names it, and keeps its variables', async () => {
    const shell = await atPrompt()
    shell.typeBlock('kept=$((6 * 7))\nfalse || true\ntest -e /absent\necho after $kept')
    type(shell, '\r')
    await shows(shell, 'Stopped at:\ntest -e /absent\n$')
    type(shell, 'false; echo later $kept\r')
    await shows(shell, 'later 42')
    expect(textOf(shell)).not.toContain('after 42')
  })

  it('ends as a whole at Ctrl-C', async () => {
    const shell = await atPrompt()
    shell.typeBlock('sh -c "echo waits $((1 + 1)); exec sleep 100"\necho after $((6 * 7))')
    type(shell, '\r')
    await shows(shell, 'waits 2')
    type(shell, '\u0003')
    await shows(shell, /\n\$$/)
    expect(textOf(shell)).not.toContain('after 42')
  })

  it('goes on after a failure if it says so', async () => {
    const shell = await atPrompt()
    shell.typeBlock('false\necho after $((6 * 7))', true)
    type(shell, '\r')
    await shows(shell, 'after 42')
  })

  it('is input that has not run, until Enter or Ctrl-C', async () => {
    const shell = await atPrompt()
    for (const key of ['\r', '\u0003']) {
      expect(shell.hasInput).toBe(false)
      shell.typeBlock('true\ntrue')
      expect(shell.hasInput).toBe(true)
      await shows(shell, /\n\}$/)
      type(shell, key)
      await shows(shell, /\n\$$/)
    }
    expect(shell.hasInput).toBe(false)
  })

  it('would be joined to typed text and to an unfinished command, but not to erased text', async () => {
    const shell = await atPrompt()
    type(shell, 'ls')
    await shows(shell, '$ ls')
    expect(shell.hasInput).toBe(true)
    type(shell, '\u0015')
    await shows(shell, /^\$$/)
    expect(shell.hasInput).toBe(false)
    type(shell, 'echo "open\r')
    await shows(shell, /\n>$/)
    expect(shell.hasInput).toBe(true)
  })

  it('comes before an Enter that is pressed while the shell is still opening', async () => {
    const { shell } = openLocalShell()
    typeWhenWaiting(shell, { text: 'first=40\necho sum $((first + 2))' }, () => undefined)
    expect(shell.hasInput).toBe(true)
    type(shell, '\r')
    await shows(shell, 'sum 42')
  })

  it('is drawn once, line by line, if it is taller than the screen', async () => {
    const shell = await atPrompt(6)
    const lines = Array.from({ length: 12 }, (_, at) => `: ${String(at).repeat(30 - 2 * at)}`)
    shell.typeBlock([...lines, 'echo end $((6 * 7))'].join('\n'))
    await shows(shell, /> \}$/)
    type(shell, '\r')
    await shows(shell, 'end 42\n$')
    shell.resize({ columns: 80, rows: 30 })
    const continued = [...lines, 'echo end $((6 * 7))', '}'].map((line) => `> ${line}`)
    expect(textOf(shell)).toBe(['$ { stop_on_error', ...continued, 'end 42', '$'].join('\n'))
  })
})
