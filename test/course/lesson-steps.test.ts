import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fillGaps, hideAnswers } from '../../src/course/lesson/gaps.ts'
import { findCodeBlocks, parseLesson, readLesson, readLessonText } from '../../src/course/lesson/lesson.ts'
import { parseSteps, readPages } from '../../src/course/lesson/lesson-steps.ts'
import { lintInstructions } from '../../src/course/lint/lint-code.ts'
import { renderDocument } from '../../src/render/markdown/render.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const block = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n`

const lesson = [
  '# Cache\n\n## Listen {#listen}\n\nEdit the file:\n\n',
  block('file', '-l [?{{controller1}}?]'),
  '<!-- verify run each:\necho "$BLOCK" >> /etc/cache.conf\n## no heading\n-->\n\n',
  '<!-- verify on: test -e /leader -->\n<!-- verify fails: refused -->\n',
  block('output', 'refused'),
  block('sh keep-going', 'nc localhost 1'),
  '<!-- verify later: running, port -->\n\n## More\n\n<!-- verify skip: optional -->\n',
  block('host', 'quorate goto cache')
].join('')

describe('the steps of a lesson', () => {
  it('are its blocks and instructions, page by page', () => {
    expect(parseSteps(lesson)).toMatchObject({
      malformed: [],
      withoutBlock: [],
      pages: [
        { steps: [] },
        {
          task: 'listen',
          later: ['running', 'port'],
          steps: [
            { kind: 'run', nodes: ['controller1', 'controller2', 'controller3'], file: '-l [?{{controller1}}?]' },
            { kind: 'block', nodes: [], on: 'test -e /leader', fails: 'refused', keepsGoing: true, line: 20 }
          ]
        },
        { heading: 'More', steps: [{ kind: 'skip', reason: 'optional' }] }
      ]
    })
  })

  it('hide their instructions from learners, also in the copy for an exam', () => {
    const shown = [...parseLesson(lesson).map(({ markdown }) => markdown), hideAnswers(lesson)].join('')
    expect(shown).toContain('nc localhost 1')
    expect(shown).not.toMatch(/verify|BLOCK|no heading|-->/)
  })

  it('keep a comment inside a block as its text', () => {
    const text = '<!-- verify skip: no -->'
    expect(parseSteps(block('sh', text)).pages[0]?.steps).toMatchObject([{ kind: 'block', text }])
  })

  it('include every block of commands, whatever instructions stand between them', async () => {
    const lines = fc.constantFrom(...lesson.split('\n'), '<!-- verify', '<!-- verify run nobody: x -->')
    await fc.assert(
      fc.property(fc.array(lines, { maxLength: 30 }), (all) => {
        const text = all.join('\n')
        const blocks = parseSteps(text).pages.flatMap(({ steps }) =>
          steps.filter(({ kind }) => /block|host|skip/.test(kind))
        )
        expect(blocks.map(({ line }) => line)).toEqual(
          findCodeBlocks(text).flatMap(({ info, line }) => (/^(?:sh|host)\b/.test(info) ? line : []))
        )
      }),
      { seed: 7 }
    )
  })
})

describe('lint', () => {
  const problemsOf = (text: string, file = 'lesson.en.md') => {
    const found: string[] = []
    lintInstructions({ file, text }, 'lesson.en.md', ({ line }, { code }) => found.push(`${line} ${code}`))
    return found
  }

  it.each([
    'run: true',
    'run controller4: true',
    'wait each',
    'skip',
    'sleep each: 5',
    'background: yes',
    'on each: true'
  ])('refuses the instruction «%s»', (form) =>
    expect(problemsOf(`Text\n<!-- verify ${form} -->\n${block('sh', 'ls')}`)).toEqual(['2 instruction'])
  )

  it('refuses an instruction without an end, which would hide the rest of the lesson', () =>
    expect(problemsOf('<!-- verify run each: true\n\nText\n')).toEqual(['1 instruction']))

  it('refuses an instruction for a block on the next page', () =>
    expect(problemsOf(`<!-- verify background -->\n## Next\n${block('sh', 'ls')}`)).toEqual([
      '1 instruction-without-block'
    ]))

  it('refuses an instruction in a translation, where nothing would read it', () =>
    expect(problemsOf('<!-- verify run each: true -->', 'lesson.zh-CN.md')).toEqual(['1 instruction-in-translation']))
})

describe.each((await loadSharedCourse('labs')).labs.map((lab) => [lab.id, lab] as const))(
  'the lesson of %s',
  (_, lab) => {
    it('is run with the text that the UI types', async () => {
      const page = { columns: 80, paint: createPaint(false, true) }
      const typed = (await readLesson(lab, 'en')).flatMap(({ markdown }) =>
        renderDocument(fillGaps(markdown), page).code.flatMap(({ kind, text }) => (kind === 'sh' ? text : []))
      )
      const steps = (await readPages(lab)).flatMap(({ steps }) => steps)
      expect(typed).toEqual(
        expect.arrayContaining(steps.flatMap((step) => (step.kind === 'block' ? fillGaps(step.text) : [])))
      )
    })

    it('has no block that goes on after a failed test of a file', async () => {
      const test = /^(?:haproxy -c|promtool check|amtool check|corosync -t|nft -c)\b/
      for (const { info, text } of findCodeBlocks(await readLessonText(lab, 'en'))) {
        for (const line of text.split('\n').filter((one) => test.test(one))) {
          // Bash does not stop a block at a failure before && or ||.
          expect(line).not.toMatch(/&&|\|\||;/)
          expect(info, line).not.toContain('keep-going')
        }
      }
    })
  }
)
