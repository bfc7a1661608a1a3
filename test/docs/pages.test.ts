import { existsSync, globSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadDrills } from '../../src/course/drills/read.ts'
import { loadSharedCourse } from '../support/shared-course.ts'
import { isChinese, pages, read, tokensIn } from './pages.ts'

/** As GitHub makes it. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

describe('the docs', () => {
  it.each(pages)('%s links only to files and headings that exist', (file) => {
    const broken = tokensIn(file)
      .links.filter((link) => !/^\w+:/.test(link))
      .filter((link) => {
        const [path, anchor] = decodeURI(link).split('#')
        const target = path ? join(dirname(file), path) : file
        return (
          !existsSync(target) || (anchor !== undefined && !tokensIn(target).headings.map(anchorOf).includes(anchor))
        )
      })
    expect(broken).toEqual([])
  })

  it.each(pages)('%s names only source files that exist', (file) => {
    const paths = tokensIn(file).code.filter((code) => /^(?:src|test)\/[\w./-]+$/.test(code))
    expect(paths.filter((path) => !existsSync(path))).toEqual([])
  })

  it('have every page that the program and its comments name', () => {
    const named = globSync('src/**/*.{js,ts,tsx}').flatMap(
      (file) => read(file).match(/(?<![\w/])docs\/[\w./-]+\.md/g) ?? []
    )
    expect(named).toContain('docs/classes.md')
    expect(named.filter((page) => !existsSync(page))).toEqual([])
  })

  it.each(pages.filter((file) => isChinese(file) && !file.includes('glossary')))(
    '%s has as many sections as the English page',
    (file) => {
      expect(tokensIn(file).headings).toHaveLength(tokensIn(file.replace('.zh-CN', '')).headings.length)
    }
  )

  it.each([
    ['docs/reference/labs-and-weeks.md', 'yes', 'no'],
    ['docs/reference/labs-and-weeks.zh-CN.md', '是', '否']
  ])('%s lists the labs as the course has them', async (page, yes, no) => {
    const { labs, file } = await loadSharedCourse('labs')
    const rows = labs.map(
      ({ id, minutes, points, needs }) =>
        `| \`${id}\` | ${minutes} | ${points} | ${needs.join(', ') || '-'} | ${file.ungraded?.includes(id) ? no : yes} |`
    )
    expect(read(page).match(/^\| `[\w-]+` \| \d.*/gm)).toEqual(rows)
  })

  it('count labs, checks, questions, mistakes and faults as the course has them', async () => {
    const course = await loadSharedCourse('labs')
    const count = (key: 'tasks' | 'checks' | 'quiz' | 'mistakes') =>
      course.labs.reduce((sum, lab) => sum + lab[key].length, 0)
    const drills = (await loadDrills(course)).all
    const faults = drills.flatMap(({ causes }) => causes.filter(({ kind }) => kind === 'fault')).length
    for (const text of [
      `${course.labs.length} labs, ${Math.round(course.labs.reduce((sum, { minutes }) => sum + minutes, 0) / 60)} hours`,
      `${count('checks')} checks and ${count('quiz')} questions`,
      `${count('mistakes')} named mistakes`,
      `${drills.length} drills with ${faults} faults`
    ])
      expect(read('README.md')).toContain(text)
    const numbersIn = (file: string) =>
      read(file)
        .match(/^\* \d+ .*/gm)
        ?.map((line) => line.match(/\d{2,}/g))
    expect(numbersIn('README.zh-CN.md')).toEqual(numbersIn('README.md'))
  })
})
