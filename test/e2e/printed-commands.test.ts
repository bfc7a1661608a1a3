// A learner in a clone, who has no `quorate` on the PATH, types what the lesson lab-tour prints for the lab host.

import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { rootFolder } from '../../src/base/root.ts'
import { findCodeBlocks } from '../../src/course/lesson/lesson.ts'
import { environment, pathWithoutQuorate, program, quorate, upUntouched } from '../support/program.ts'
import { openTerminal } from '../tools/terminal.ts'

const timeout = 180_000
const inClone = { PATH: pathWithoutQuorate, INIT_CWD: rootFolder }

const open = (argv: readonly string[], file?: string) => {
  const terminal = openTerminal(argv, { columns: 120, rows: 40 }, { ...environment, ...inClone, PS1: '$ ' }, file)
  onTestFinished(() => terminal.kill('SIGKILL'))
  return { ...terminal, shows: (wanted: RegExp) => terminal.until((text) => wanted.test(text), timeout) }
}

beforeAll(upUntouched)

it('each command of the lesson works in a shell, as it is printed', async () => {
  // The lesson's blocks for the controllers would have made these.
  for (const task of ['machines', 'latency', 'names'])
    expect(await quorate(['solve', 'lab-tour', task, '--yes'])).toMatchObject({ code: 0 })
  const { stdout: lesson } = await quorate(['read', 'lab-tour'], inClone)
  const lines = findCodeBlocks(lesson).flatMap(({ info, text }) => (info === 'host' ? text.split('\n') : []))
  expect(lines.length).toBeGreaterThan(20)
  const shell = open(['--norc', '--noprofile', '-i'], 'bash')
  const failed: string[] = []
  for (const [index, line] of lines.entries()) {
    const end = new RegExp(`ended ${index} with (\\d+)`)
    shell.press(`${line}; echo ended ${index} with $?\r`)
    if (line.includes(' shell ')) {
      await shell.shows(/controller1:~#/)
      shell.press('exit\r')
    }
    await shell.shows(new RegExp(`${end.source}|\\[y/N\\] *$`, 'm'))
    if (!end.test(shell.text())) shell.press('y\r')
    await shell.shows(end)
    if (end.exec(shell.text())?.[1] !== '0') failed.push(line)
    shell.press('clear\r')
    await shell.until((text) => text.trim() === '$', timeout)
  }
  // The lesson runs this check while the lab is not done.
  expect(failed).toEqual(['npm start -- check lab-tour'])
}, 900_000)

it('t runs a block for the lab host after Enter, and Ctrl-C ends only that command', async () => {
  const ui = open([program, 'learn', 'lab-tour'])
  await ui.shows(/page 1\/5/)
  ui.press('n')
  await ui.shows(/t run it on the lab host/)
  ui.press('c', 'c', 't')
  await ui.shows(/npm start -- exec all -- uptime\s+Enter runs this/)
  ui.press('\r')
  await ui.shows(/controller3 \|.*load average[\s\S]*Enter returns/)
  ui.press('\r')
  await ui.shows(/page 2\/5/)
  ui.press('n', 'n', 'n')
  await ui.shows(/page 5\/5/)
  ui.press('t')
  await ui.shows(/snapshot list\s+Enter runs this[^\n]*\s*$/)
  ui.press('\r')
  await ui.shows(/Saved: before-drill[\s\S]*Enter returns/)
  ui.press('\r')
  await ui.shows(/page 5\/5/)
  ui.press('G', 'c', 't')
  await ui.shows(/snapshot delete before-drill\s+Enter runs this/)
  ui.press('\r')
  await ui.shows(/\[y\/N\]\s*$/)
  ui.press('\u0003')
  await ui.shows(/Interrupted[\s\S]*Enter returns/)
  ui.press('\r')
  await ui.shows(/page 5\/5/)
  expect(await quorate(['snapshot', 'delete', 'before-drill', '--yes'])).toMatchObject({ code: 0 })
}, 600_000)

it('a long output opens no pager in a shell', async () => {
  const shell = open([program, 'shell', 'controller1'])
  await shell.shows(/controller1:~#/)
  shell.press('systemctl list-unit-files; echo ended-$((6 * 7))\r')
  await shell.shows(/ended-42/)
  expect(shell.text()).toContain('unit files listed')
})
