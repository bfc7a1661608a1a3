import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { recipeFolder } from '../../../src/engines/image/recipe.ts'
import { CommandReader, type SeenCommand } from '../../../src/render/terminal/command-reader.ts'
import { buildShellVariables } from '../../../src/render/terminal/shell-integration.ts'
import { openLocalShell, shows, textOf, type } from './pty.ts'

const block = { lab: 'ntp', id: 'first' }

/** The start-up file of the controllers decides what bash keeps in its history. */
const command = ['bash', '--rcfile', join(recipeFolder, 'rootfs/root/.bashrc')] as const
const environment = { ...buildShellVariables('Stopped at:'), HISTFILE: '/dev/null' }

const atPrompt = async (rows = 24) => {
  const { shell, seen } = openLocalShell({ size: { columns: 80, rows }, command, environment })
  await vi.waitFor(() => expect(shell.takesLines).toBe(true), { timeout: 10_000 })
  /** All that was seen before one more command, which shows that nothing else is to come. */
  const listSeen = async (): Promise<readonly SeenCommand[]> => {
    await shows(shell, /:\S+[$#]$/)
    type(shell, ': end\r')
    await vi.waitFor(() => expect(seen.at(-1)?.text).toBe(': end'), { timeout: 10_000 })
    return seen.splice(0).slice(0, -1)
  }
  return { shell, listSeen }
}

describe('what is seen of a command in bash', () => {
  it('is the command at which a block has stopped, with its error', async () => {
    const { shell, listSeen } = await atPrompt()
    shell.typeBlock('true\nls \\\n  /absent\necho after', false, block)
    type(shell, '\r')
    expect(await listSeen()).toMatchObject([
      { block },
      { block, failure: { command: 'ls --color=auto /absent', output: expect.stringContaining('No such file') } }
    ])
    expect(textOf(shell)).not.toContain('633')
  })

  it('is the success of a failed block that is repeated with Up and Enter', async () => {
    const { shell, listSeen } = await atPrompt()
    const folder = mkdtempSync(join(tmpdir(), 'quorate-seen-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const text = `cat ${folder}/ready`
    shell.typeBlock(text, false, block)
    type(shell, '\r')
    await shows(shell, /cat: [\s\S]*[$#]$/)
    writeFileSync(join(folder, 'ready'), 'it is there\n')
    type(shell, '\u001b[A\r')
    await shows(shell, 'it is there')
    const seen = await listSeen()
    expect(seen.at(-2)).toMatchObject({ block, failure: { command: text } })
    expect(seen.at(-1)).toEqual({ text: expect.stringContaining(text), block: expect.objectContaining(block) })
  })

  it('is also a command that begins with a space', async () => {
    const { shell, listSeen } = await atPrompt()
    type(shell, ' ls /absent\r')
    await shows(shell, 'ls: ')
    expect(await listSeen()).toMatchObject([{ failure: { command: 'ls /absent' } }])
  })

  it('has only the last state of a line of progress, which apt ends with two carriage returns', async () => {
    const { shell, listSeen } = await atPrompt()
    type(shell, "printf '\\rRead 0%%\\r\\rRead 50%%\\r\\rRead done\\r\\nE: no\\n'; false\r")
    await shows(shell, /^E: no\n/m)
    expect((await listSeen()).at(-1)?.failure?.output.trim()).toBe('Read done\nE: no')
  })

  it('is the failure of a block with one line, and of one that is taller than the screen', async () => {
    const { shell, listSeen } = await atPrompt(6)
    for (const text of ['ls /absent', `cat >/dev/null <<'END'\n${'word\n'.repeat(9)}END\nls /absent`]) {
      shell.typeBlock(text, false, block)
      type(shell, '\r')
      expect((await listSeen()).at(-1)).toMatchObject({
        block,
        failure: { command: expect.stringMatching(/^ls .*absent$/) }
      })
    }
  })

  it('is no failure where a block goes on after errors, or ends with a test', async () => {
    const { shell, listSeen } = await atPrompt()
    for (const [text, keepsGoing] of [
      ['false\nls /absent /nowhere', true],
      ['true\nfalse && true', false]
    ] as const) {
      shell.typeBlock(text, keepsGoing, block)
      type(shell, '\r')
      expect(await listSeen()).toEqual([{ text: expect.any(String), block: { ...block, text, keepsGoing } }])
    }
  })

  it('is no failure after Ctrl-C, whatever the program makes of it', async () => {
    const { shell, listSeen } = await atPrompt()
    shell.typeBlock(`true\nsh -c 'trap "exit 1" INT; echo waits $((1 + 1)); sleep 100'`, false, block)
    type(shell, '\r')
    await shows(shell, 'waits 2')
    type(shell, '\u0003')
    expect((await listSeen()).map(({ failure }) => failure)).toEqual([undefined])
  })

  it('is a syntax error, although bash begins nothing', async () => {
    const { shell, listSeen } = await atPrompt()
    shell.typeBlock('echo a (b)', false, block)
    type(shell, '\r')
    expect(await listSeen()).toMatchObject([
      { block, failure: { command: 'echo a (b)', output: "bash: syntax error near unexpected token `('" } }
    ])
  })

  it('is all of a paste, and the failure of its last command', async () => {
    const { shell, listSeen } = await atPrompt()
    shell.paste('echo first\nls /absent')
    type(shell, '\r')
    expect(await listSeen()).toEqual([
      { text: 'echo first\nls /absent', failure: { command: 'ls /absent', output: expect.stringContaining('ls: ') } }
    ])
  })

  it('is no block if the learner has erased it', async () => {
    const { shell, listSeen } = await atPrompt()
    shell.typeBlock('echo one two three', false, block)
    type(shell, '\u0015ls /absent\r')
    expect(await listSeen()).toEqual([
      { text: 'ls /absent', failure: { command: 'ls /absent', output: expect.stringContaining('No such file') } }
    ])
  })

  it('is the same block if the learner takes it from the history', async () => {
    const { shell, listSeen } = await atPrompt()
    shell.typeBlock('test -n "$ready"\nready=', false, block)
    type(shell, '\r')
    await listSeen()
    type(shell, 'ready=1\r')
    await listSeen()
    type(shell, `${'\u0010'.repeat(4)}\r`)
    expect(await listSeen()).toEqual([{ text: expect.any(String), block: expect.objectContaining(block) }])
  })

  it('does not depend on where the output is cut into pieces', () => {
    const seen: SeenCommand[] = []
    const reader = new CommandReader((command) => seen.push(command))
    const output = '\u001b]633;E;\u0007$ \u001b]633;E; 1  rm ä\u0007\u001b]133;C\u000750%\rnö\r\n\u001b]133;D;1\u0007'
    for (const byte of Buffer.from(output)) reader.read(Buffer.of(byte))
    expect(seen).toEqual([{ text: 'rm ä', failure: { command: 'rm ä', output: 'nö\n' } }])
  })
})
