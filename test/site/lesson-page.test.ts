import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { en } from '../../src/i18n/en/index.ts'
import { lessonPage } from '../../src/site/lesson-page.ts'
import { folderWith } from '../dev/folder.ts'
import { quorate } from '../dev/program.ts'

it('the page of a lesson has no password and no answer, and a handout has no address either', async () => {
  const QUORATE_HOME = folderWith({})
  const write = async (...options: string[]) => {
    await quorate(['read', 'galera', '--html', join(QUORATE_HOME, 'page.html'), ...options], { QUORATE_HOME })
    return readFileSync(join(QUORATE_HOME, 'page.html'), 'utf8')
  }
  const pages = [await write(), await write('--handout')]
  for (const page of pages) expect(page).toMatch(/^(?=.*<mark>‹dbPassword›)(?=.*<pre[^<]*____)(?!.*\[\?)/s)
  expect(pages.map((page) => /10\.\d+\.1\.11/.test(page))).toEqual([true, false])
})

it('HTML in a lesson stays text', () => {
  const markdown =
    '<script>a</script>\n\nb <img src=x> [c](javascript:d) ![e](https://example.org/f)\n\n```sh\n</pre><script>\n```'
  expect(lessonPage({ id: 'a', title: '<script>' }, markdown, { locale: 'en', messages: en })).not.toMatch(
    /<script|<img|href/
  )
})

it('the page links to its parts, and keeps the columns of a Chinese diagram', () => {
  const markdown = '# A\n\n## B\n\n```diagram\n| 写集 |\n|  ->  |\n```\n\n## C'
  const page = lessonPage({ id: 'a', title: 'A' }, markdown, { locale: 'en', messages: en })
  expect(page).toMatch(/<a href="#part-2">C<.*<h2 id="part-2">C</s)
  expect(page).toContain('--columns: 8">| <i>写</i><i>集</i> |\n|  -&gt;  |')
})
