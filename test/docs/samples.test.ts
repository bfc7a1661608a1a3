// A sample of output is a `console` block with its command, or a block after a comment with the command. `…` stands for left-out lines.

import { expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'
import { isChinese, pages, read } from './pages.ts'

const sample = /^(?:```console\n\$ (?:quorate|npm start --) (.*)|<!-- quorate (.*) -->\n```text)\n([^`]*)```/gm

const samples = pages.flatMap((page) =>
  [...read(page).matchAll(sample)].map(([, typed, hidden, output = '']) => ({
    page,
    call: typed ?? hidden ?? '',
    output
  }))
)

const withoutIndent = (text: string): string => text.replace(/^ +/gm, '')

it.each(samples)('$page shows what $call prints', async ({ page, call, output }) => {
  const { stdout } = await quorate(['--lang', isChinese(page) ? 'zh-CN' : 'en', ...call.split(' ')], {
    QUORATE_HOME: folderWith({})
  })
  for (const part of withoutIndent(output).split('…\n'))
    expect(withoutIndent(stdout).replaceAll('npm start --', 'quorate')).toContain(part)
})

it('every block of output is such a sample, apart from the drawings of folders', () => {
  const blocks = pages
    .filter((page) => !/architecture|lab-format/.test(page))
    .flatMap(
      (page) =>
        read(page)
          .match(/^```(?:console|text)$/gm)
          ?.map(() => page) ?? []
    )
  expect(samples.map(({ page }) => page)).toEqual(blocks)
})
