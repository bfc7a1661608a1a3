import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { printPaged } from '../../src/cli/output/paged.ts'
import { folderWith } from '../support/folder.ts'

it('a text goes to the pager of the user, and is printed where there is none', async () => {
  const file = join(folderWith({}), 'paged')
  const print = vi.fn<(text: string) => void>()
  await printPaged({ interactive: true, print }, 'first', { PAGER: `cat >${file}` })
  await printPaged({ interactive: true, print }, 'second', { PAGER: 'absent-pager 2>/dev/null' })
  await printPaged({ interactive: false, print }, 'third', { PAGER: `cat >${file}` })
  expect(readFileSync(file, 'utf8')).toBe('first\n')
  expect(print.mock.calls).toEqual([['second'], ['third']])
})

it('a text is printed on Windows, where a missing pager looks like one that has failed', async () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  const print = vi.fn<(text: string) => void>()
  await printPaged({ interactive: true, print }, 'lesson', { PAGER: 'exit 1' }).finally(() => platform.mockRestore())
  expect(print.mock.calls).toEqual([['lesson']])
})
