import { describe, expect, it } from 'vitest'
import { loadMessages } from '../../src/i18n/locale.ts'
import type { Locale } from '../../src/i18n/messages.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { listOwnParts } from '../../src/progress/study/own-parts.ts'
import { openStudy, type Study } from '../../src/progress/study/study.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { drawLabList } from '../../src/tui/course/course-rows.ts'
import { withKeys } from '../course/with-grading.ts'

const study = await openStudy(locateHome({ QUORATE_HOME: '/dev/null/home' }), 'labs')
const draw = async (shown: Study, columns: number, locale: Locale = 'en') =>
  drawLabList(
    { study: shown, parts: listOwnParts(shown), chosen: 0 },
    { messages: await loadMessages(locale), locale },
    columns,
    createPaint(false, true)
  ).rows.join('\n')

describe('the list of labs', () => {
  it.each(['en', 'zh-CN'] as const)('has whole titles and no empty bar at 80 columns, in %s', async (locale) => {
    const text = await draw(study, 80, locale)
    for (const { title } of study.course.labs) expect(text).toContain(title[locale])
    expect(text).not.toContain('░')
  })

  it.each([60, 80, 120])('marks the optional labs at %i columns, and ends with the last page', async (columns) => {
    const rows = (await draw(study, columns)).split('\n')
    expect(listOwnParts(study).flatMap(({ id }, at) => (rows[at]?.includes('optional') ? id : []))).toEqual(
      study.course.file.ungraded
    )
    expect(rows.at(-1)).toContain('From here to production')
  })

  it('shows the next date of an exam, and not the deadline of the homework', async () => {
    const exam = {
      id: 'quiz',
      labs: ['ntp'],
      minutes: 60,
      opens: '2087-02-02T09:00:00Z',
      closes: '2087-02-02T12:00:00Z',
      taught: true
    }
    const grading = {
      hintCost: 0,
      timeZone: 'UTC',
      exams: [exam],
      late: { due: '2027-03-01T23:59:00Z', labs: {}, perDay: 1, most: 1 }
    }
    const course = withKeys(study.course, { grading })
    const [row] = /Exam: .*/.exec(await draw({ ...study, course, whole: { ...study.whole, course } }, 80))!
    expect(row).toContain('opens Feb 2, 2087, 09:00 UTC')
    expect(row).not.toContain('Mar')
  })

  it('tells a lab with some points from one that is not begun', async () => {
    const progress = new Map(study.progress).set('ntp', { ...study.progress.get('ntp')!, state: 'open', pointsNow: 3 })
    expect(await draw({ ...study, progress }, 120)).toMatch(/▸ .* begun .* 3\/\d+ points/)
  })

  it('does not tick a passed lab whose checks fail at present', async () => {
    const progress = new Map(study.progress).set('memcached', { ...study.progress.get('memcached')!, state: 'passed' })
    expect(await draw({ ...study, progress }, 120)).toMatch(/! Memcached.* passed before /)
  })
})
