import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { marked } from 'marked'
import { describe, expect, it } from 'vitest'
import { loadDrills } from '../src/course/drills/read.ts'
import { loadCourse } from '../src/course/loader.ts'

const read = (file: string): string => readFileSync(file, 'utf8')

const tokensIn = (file: string) => {
  const found: { links: string[]; headings: string[] } = { links: [], headings: [] }
  void marked.walkTokens(marked.lexer(read(file)), (token) => {
    if (token.type === 'link' || token.type === 'image') found.links.push(token.href)
    if (token.type === 'heading') found.headings.push(token.text)
  })
  return found
}

/** As GitHub makes it. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

describe('the docs', () => {
  it.each(globSync(['*.md', 'docs/**/*.md']))('%s links only to files and headings that exist', (file) => {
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

  it('count labs, checks, questions, mistakes and faults as the course has them', async () => {
    const course = await loadCourse('labs')
    const count = (key: 'tasks' | 'checks' | 'quiz' | 'mistakes') =>
      course.labs.reduce((sum, lab) => sum + lab[key].length, 0)
    const drills = (await loadDrills(course)).all
    const faults = drills.flatMap(({ causes }) => causes.filter(({ kind }) => kind === 'fault')).length
    for (const text of [
      `${course.labs.length} labs`,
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
