import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { renderLessonPage } from '../../../src/authoring/site/lesson-page.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { folderWith } from '../../support/folder.ts'
import { quorate } from '../../support/program.ts'

it('the page of a lesson has no password and no answer, and a handout has no address either', async () => {
  const QUORATE_HOME = folderWith({})
  const write = async (...options: string[]) => {
    await quorate(['read', 'galera', '--html', join(QUORATE_HOME, 'page.html'), ...options], { QUORATE_HOME })
    return readFileSync(join(QUORATE_HOME, 'page.html'), 'utf8')
  }
  const pages = [await write(), await write('--handout')]
  for (const page of pages) expect(page).toMatch(/^(?=.*<mark>‹dbPassword›)(?=.*<b class="gap">____)(?!.*\[\?)/s)
  expect(pages.map((page) => /10\.\d+\.1\.11/.test(page))).toEqual([true, false])
})

it('HTML in a lesson stays text', () => {
  const markdown = '<script>a</script>\n\nb <img src=x> [c](javascript:d) ![e](file:///f)\n\n```sh\n</pre><script>\n```'
  expect(renderLessonPage({ id: 'a', title: '<script>' }, markdown, { locale: 'en', messages: en })).not.toMatch(
    /<script|<img|href/
  )
})

it('the page links to its parts, and keeps the columns of a Chinese diagram', () => {
  const markdown = '# A\n\n## B\n\n```diagram\n| 写集 |\n|  ->  |\n```\n\n## C'
  const page = renderLessonPage({ id: 'a', title: 'A' }, markdown, { locale: 'en', messages: en })
  expect(page).toMatch(/<a href="#part-2">C<.*<h2 id="part-2">C</s)
  expect(page).toContain('--columns: 8">| <i>写</i><i>集</i> |\n|  -&gt;  |')
})

it("a page has the images of its lab's folder, links to an image on another host, and reads no other file", () => {
  const above = folderWith({ 'lab/images/a b.svg': '<svg/>', 'lab/notes.txt': 'private', 'other.png': 'private' })
  symlinkSync('../../other.png', join(above, 'lab/images/link.png'))
  const images = [
    'images/a%20b.svg',
    'https://example.org/b.png',
    '../other.png',
    'images/link.png',
    'notes.txt',
    'gone.png'
  ]
  const markdown = images.map((href, index) => `![${index}](${href})`).join(' ')
  expect(
    renderLessonPage({ id: 'a', folder: join(above, 'lab'), title: 'A' }, markdown, { locale: 'en', messages: en })
  ).toContain(
    `<p><img src="data:image/svg+xml;base64,${btoa('<svg/>')}" alt="0"> <a href="https://example.org/b.png">1</a> 2 3 4 5</p>`
  )
})
