import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { listGradedParts } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { read } from './pages.ts'

const folder = 'docs/samples/term'
const course = await loadCourse(folder)
const parts = listGradedParts(course)
const sumOf = (some: typeof parts): number => some.reduce((sum, { points }) => sum + points, 0)
const ofKind = (...kinds: string[]) => parts.filter(({ kind }) => kinds.includes(kind))

describe('the sample course', () => {
  it('has no mistake, and gets no warning', async () => {
    expect(await lintCourse(folder)).toEqual([])
  })

  it('gives at least half of the grade to two exams, one of which has repairs', () => {
    expect(
      course.file.grading?.exams?.map(({ challenges }) => challenges?.every((name) => name.endsWith('.repair')))
    ).toEqual([false, true])
    expect(sumOf(ofKind('exam')) / sumOf(parts)).toBeGreaterThanOrEqual(0.5)
  })

  it.each(['docs/teaching.md', 'docs/teaching.zh-CN.md'])('has the points and shares that %s states', (page) => {
    const rows = [ofKind('lab'), ofKind('build', 'repair'), ofKind('drill'), ...ofKind('exam').map((exam) => [exam])]
    expect(read(page).match(/\d+ \| \d+%/g)).toEqual(
      rows.map((own) => `${sumOf(own)} | ${Math.round((100 * sumOf(own)) / sumOf(parts))}%`)
    )
  })

  it("has each part of the homework due at the end of the last week in which the manual's plan has that part", () => {
    const weeks = [...read('docs/reference/labs-and-weeks.md').matchAll(/^\| (\d+) \|(.*)\|(.*)\|.*\|(.*)\|$/gm)]
    for (const { id, kind, source, due } of ofKind('lab', 'build', 'repair', 'drill')) {
      const column = kind === 'lab' ? 2 : kind === 'drill' ? 4 : 3
      const week = Number(weeks.findLast((cells) => cells[column]?.includes(`\`${source}\``))?.[1])
      const sunday = Temporal.PlainDate.from('2027-02-28').add({ weeks: week })
      expect([id, due?.slice(0, 19)]).toEqual([id, `${sunday}T23:59:59`])
    }
  })
})
