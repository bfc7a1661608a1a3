import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compareSubmissions } from '../../../src/grading/gradebook/compare.ts'
import { buildGradebook } from '../../../src/grading/gradebook/gradebook.ts'
import { renderClassPage } from '../../../src/grading/report/class-page.ts'
import { buildDocument } from '../../../src/grading/report/document.ts'
import { toHtml } from '../../../src/grading/report/html.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { listTitledParts } from '../../../src/progress/score/parts.ts'
import { needs } from '../../support/programs.ts'
import { honest, ownGradingContext, regraded } from '../handed-in.ts'
import { browserProgram, lookAt } from './browser.ts'

const evil =
  "<script>document.title='ran'</script><img src=x onerror=\"document.title='ran'\"><svg onload=alert(1)>" +
  '"><b onmouseover=alert(1)></title></style><iframe src=javascript:alert(1)></iframe>'

const { course } = await ownGradingContext()
const one = await regraded(await honest('s-1'))

let folder = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-pages-'))
  const at = '2026-03-02T10:00:00Z'
  const graded = { file: `${evil}.quorate`, kind: 'graded', regraded: { ...one, student: evil } } as const
  const parts = listTitledParts(course, { locale: 'en', messages: en })
  const gradebook = buildGradebook(compareSubmissions([graded]), [{ student: evil, name: evil }], {
    parts,
    adjustments: []
  })
  const early = { ...gradebook, rows: gradebook.rows.map((row) => ({ ...row, graded: ['memcached'] })) }
  await writeFile(
    join(folder, 'early.html'),
    renderClassPage({ gradebook: early, course, parts, messages: en, locale: 'en', at })
  )
  const page = renderClassPage({ gradebook, course, parts, messages: en, locale: 'en', at })
  await writeFile(join(folder, 'class.html'), page)
  const roster = [{ student: evil, name: `${'a'.repeat(68)}@example.org` }]
  const named = buildGradebook(compareSubmissions([graded]), roster, { parts, adjustments: [] })
  await writeFile(
    join(folder, 'long.html'),
    renderClassPage({ gradebook: named, course, parts, messages: en, locale: 'en', at })
  )
  const findings = one.report.labs
    .flatMap(({ checks }) => checks)
    .map(({ id }) => ({ code: 'outcome', check: id, claimed: 'fail', found: 'pass' }) as const)
  const doubtful = compareSubmissions([{ file: 's-1.quorate', kind: 'graded', regraded: { ...one, findings } }])
  const held = buildGradebook(doubtful, [{ student: 's-1' }], { parts, adjustments: [] })
  await writeFile(
    join(folder, 'held.html'),
    renderClassPage({ gradebook: held, course, parts, messages: en, locale: 'en', at })
  )
  const { grade, report, values } = one
  const document = buildDocument({ grade, report, course, values, locale: 'en', messages: en, student: evil, at })
  const labs = document.labs.map((lab) => ({
    ...lab,
    items: lab.items.map((item) => ({
      ...item,
      title: evil,
      expected: evil,
      observed: evil,
      evidence: [{ node: 'controller1', command: evil, excerpt: `${evil}\n${'x'.repeat(400)}` } as const]
    }))
  }))
  await writeFile(join(folder, 'grade.html'), toHtml({ ...document, labs }, en, 'en'))
})
afterAll(() => rm(folder, { recursive: true }))

/** Everything open; what came in as an element, whether it ran, how wide it is, and whether it shows as text. */
const expression = `(document.querySelectorAll('details').forEach((one) => { one.open = true }), {
  injected: document.querySelectorAll('script, img, svg, b, iframe, [onerror], [onload], [onmouseover]').length,
  ran: document.title === 'ran',
  width: document.documentElement.scrollWidth,
  shown: document.body.innerText.includes('<img src=x onerror=')
})`

/** Whether the last sign of a student in the first lab stands under the name of its check, and no sign is left over. */
const alignment = `(() => {
  document.querySelectorAll('details').forEach((one) => { one.open = true })
  const names = [...document.querySelector('.signs th + th').querySelectorAll('i')]
  const cell = document.querySelector('.signs td + td')
  const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT)
  while (texts.nextNode());
  const sign = document.createRange()
  sign.setStart(texts.currentNode, texts.currentNode.length - 1)
  sign.setEnd(texts.currentNode, texts.currentNode.length)
  return { left: cell.textContent.trim().length - names.length, isAligned: Math.abs(sign.getBoundingClientRect().left - names.at(-1).getBoundingClientRect().left) < 4 }
})()`

describe('in a real browser', needs('chromium'), () => {
  it.each(['class.html', 'grade.html'])('%s runs nothing, loads nothing, and fits on a phone', async (name) => {
    const url = pathToFileURL(join(folder, name)).href
    const seen = await lookAt(browserProgram ?? '', url, 360, expression)
    expect(seen).toEqual({
      value: { injected: 0, ran: false, width: 360, shown: true },
      requests: [url],
      dialogs: 0
    })
  })

  it.each([
    [390, 'the grade', 1],
    [1280, 'the first check that fails', 3]
  ])('at %i pixels, a long name stays in its cell, and %s is in sight', async (width, _, column) => {
    const measure = `(({ cells }) => ({ overflow: cells[0].scrollWidth - cells[0].clientWidth, isInSight: cells[${column}].getBoundingClientRect().right <= innerWidth }))(document.querySelector('.credits tbody tr'))`
    const seen = await lookAt(browserProgram ?? '', pathToFileURL(join(folder, 'long.html')).href, width, measure)
    expect(seen.value).toEqual({ overflow: 0, isInSight: true })
  })

  it.each([
    ['class.html', 390, 16],
    ['early.html', 1280, 1]
  ])('%s at %i pixels shows the signs of its students in the %i labs with results', async (name, width, labs) => {
    const measure = `(() => {
      document.querySelectorAll('details').forEach((one) => { one.open = true })
      const cell = document.querySelector('.signs td')
      cell.scrollIntoView({ block: 'end' })
      const { left, bottom } = cell.getBoundingClientRect()
      return { isInSight: cell.contains(document.elementFromPoint(left + 4, bottom - 4)), labs: cell.parentNode.cells.length - 1 }
    })()`
    const seen = await lookAt(browserProgram ?? '', pathToFileURL(join(folder, name)).href, width, measure)
    expect(seen.value).toEqual({ isInSight: true, labs })
  })

  it('a file that is held back takes a few lines above the students, and no heading stands over an empty list', async () => {
    const measure = `({ isShort: document.querySelector('.items').offsetHeight < 150, emptyLists: document.querySelectorAll('ul:empty').length })`
    const seen = await lookAt(browserProgram ?? '', pathToFileURL(join(folder, 'held.html')).href, 1280, measure)
    expect(seen.value).toEqual({ isShort: true, emptyLists: 0 })
  })

  it('each sign of a class stands under the name of its check', async () => {
    const seen = await lookAt(browserProgram ?? '', pathToFileURL(join(folder, 'class.html')).href, 360, alignment)
    expect(seen.value).toEqual({ left: 0, isAligned: true })
  })
})
