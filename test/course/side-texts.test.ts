import { describe, expect, it } from 'vitest'
import { parseLesson } from '../../src/course/lesson/lesson.ts'
import { dropOptionalTopics } from '../../src/course/lesson/optional.ts'
import { findVariantChoice, labelAllVariants, selectVariant } from '../../src/course/lesson/variants.ts'
import { lintSideTexts, outlinePredictions } from '../../src/course/lint/lint-markers.ts'

const [first, second, end] = ['<!-- variant a -->', '<!-- variant b -->', '<!-- end variants -->']
const optional = '<!-- optional -->'
const lesson = parseLesson(['Both', first, 'A', second, 'B', end, 'Then', second, 'B2', end].join('\n'))
const listWords = (pages: typeof lesson): readonly string[] =>
  pages.flatMap(({ markdown }) => markdown.match(/\S+/g) ?? [])

describe('the variants of a lesson', () => {
  it('follow the newest choice that the lesson has, or else its first name', () =>
    expect([[], ['c', 'b', 'a']].map((chosen) => findVariantChoice(lesson, chosen).shown)).toEqual(['a', 'b']))

  it('leave one variant, with one note on the page', () =>
    expect(listWords(selectVariant(lesson, 'b', 'note'))).toEqual(['Both', 'note', 'B', 'Then', 'B2']))

  it('all have labels on paper', () =>
    expect(listWords(labelAllVariants(lesson, (name) => `${name}:`, '.')).join(' ')).toBe(
      'Both a: A b: B . Then b: B2 .'
    ))
})

describe('an optional topic', () => {
  it('ends at the next heading of its own level, and not at a deeper heading or a comment in code', () =>
    expect(
      dropOptionalTopics(['### Side', optional, '#### Deep', '~~~sh', '## x', '~~~', '### Main', 'M'].join('\n'))
    ).toBe('### Side\n### Main\nM'))
})

describe('the markers of variants and optional topics', () => {
  it.each([[[first, second, end]], [['### Side', optional]]])('have to be in both languages: %j', (lines) =>
    expect(outlinePredictions(lines.join('\n'))).not.toBe(outlinePredictions(''))
  )

  it.each([
    [[first, second, end, '## Side', '', optional], []],
    [[first, second], ['2 prediction-marker']],
    [
      [first, second, '## Next', end],
      ['2 prediction-marker', '4 prediction-marker']
    ],
    [['<!--variant a-->'], ['1 prediction-marker']],
    [['Text', second, end], ['2 single-variant']],
    [['## Side', 'Text', optional], ['3 optional-marker']],
    [['## Side', '<!-- optional: yes -->'], ['2 optional-marker']]
  ])('are checked by lint: %j', (lines, problems) => {
    const found: string[] = []
    lintSideTexts(lines.join('\n'), '', ({ line }, { code }) => found.push(`${line} ${code}`))
    expect(found).toEqual(problems)
  })
})
