import { describe, expect, it } from 'vitest'
import { prepareShownSection } from '../../src/course/lesson/gaps.ts'
import { findNextHint } from '../../src/course/lesson/hints.ts'
import { findCodeBlocks, parseLesson, readLesson } from '../../src/course/lesson/lesson.ts'
import { lintGaps } from '../../src/course/lint/lint-markers.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const text = (en: string) => ({ en, 'zh-CN': en })
const task = { id: 'one', title: text('One'), hints: [text('What'), text('Where'), text('Idea')] }
const lesson = parseLesson(
  [
    '## One {#one}',
    'Prose keeps [?this?].',
    '~~~sh each\nls file[?]\nport=[?{{port}}?] # [?two?]\n~~~',
    '~~~sh controller1 keep-going hint\nreboot\n~~~',
    'The end.'
  ].join('\n\n')
)
const shownAfter = (hints: number) =>
  lesson.map((one) => prepareShownSection(one, [task], { one: hints }).markdown).join('')

describe('what a lesson leaves to the learner', () => {
  it('is hidden until the last hint', () => {
    expect(shownAfter(2)).toBe(
      '## One\n\nProse keeps [?this?].\n\n~~~sh each\nls file[?]\nport=____ # ____\n~~~\n\nThe end.\n'
    )
    expect(findNextHint(task, 1, { port: 80 }, lesson, 'en')?.text).toBe('Where')
  })

  it('is in the last hint, and then in the lesson too', () => {
    expect(findNextHint(task, 2, { port: 80 }, lesson, 'en')?.text).toBe(
      'Idea\n\n```sh each\nport=80 # two\n```\n\n```sh controller1\nreboot\n```'
    )
    expect(shownAfter(3)).toMatch(/port=\{\{port\}\} # two\n.*reboot/s)
  })

  it.each([
    ['url = [?http://{{vip}}/v3?]\nother = http://{{vip}}/v3', [2]],
    ['url = [?http://{{vip}}/v3?]\nother = [?http://{{vip}}/v3?]', []],
    ['one={{controller1}} two={{controller2}}\nfirst=[?{{controller1}}?]', []],
    ['ip -4 address\nweight [?4?]', []]
  ])('is reported by lint only if a longer answer stands in its block: %j', (code, lines) => {
    const found: unknown[] = []
    lintGaps(`~~~sh\n${code}\n~~~`, 'lesson.en.md', ({ line }) => found.push(line))
    expect(found).toEqual(lines)
  })

  it('is something in every task from galera on, and a whole block in the last task of each lab', async () => {
    const { labs } = await loadSharedCourse('labs')
    for (const lab of labs.slice(labs.findIndex(({ id }) => id === 'galera')).filter((one) => !one.standalone)) {
      const sections = (await readLesson(lab, 'en')).filter((one) => one.task !== undefined)
      const complete = sections.filter((one) => prepareShownSection(one, lab.tasks).markdown === one.markdown)
      expect(complete.map((one) => `${lab.id} ${one.task}`)).toEqual([])
      expect(
        findCodeBlocks(sections.at(-1)?.markdown ?? '')
          .map(({ info }) => info)
          .join(),
        lab.id
      ).toContain('hint')
    }
  })
})
