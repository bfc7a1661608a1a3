import * as fc from 'fast-check'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { highlightForPage } from '../../src/authoring/site/highlight.ts'
import { type CodeKind, codeKinds } from '../../src/base/text/code-kind.ts'
import { removeControls } from '../../src/base/text/control.ts'
import { colorCode } from '../../src/render/code-colors.ts'
import { renderMarkdown } from '../../src/render/markdown/render.ts'
import { highlightForTerminal } from '../../src/render/markdown/styled-text.ts'
import { createPaint, type Tone } from '../../src/render/terminal/paint.ts'
import { mixedText } from './terminal/text.ts'

const inColor = createPaint(true, true)

// marked-terminal colours code only if the terminal shows colours.
beforeEach(() => void vi.stubEnv('FORCE_COLOR', '1'))

const highlighters = [
  ['in a terminal', highlightForTerminal],
  ['on a web page', highlightForPage]
] as const

describe.each(highlighters)('colours of code %s', (_, highlighter) => {
  const highlight = (code: string, kind: CodeKind | undefined, plain: readonly Tone[]) =>
    colorCode(code, kind, plain, highlighter)
  const tonesOf = (code: string, kind: CodeKind | undefined) =>
    highlight(code, kind, ['accent']).map(({ text, tones }) => [text, tones[0]])

  it('tell what is typed apart from its comments, its texts and what the shell itself reads', () => {
    for (const kind of ['sh', 'host'] as const) {
      expect(tonesOf('for node in a b; do\n  echo "$node is $(hostname)" # TODO: a\ndone', kind)).toEqual([
        ['for', 'keyword'],
        [' node ', 'accent'],
        ['in', 'keyword'],
        [' a b; ', 'accent'],
        ['do', 'keyword'],
        ['\n  echo ', 'accent'],
        ['"', 'literal'],
        ['$node', 'keyword'],
        [' is ', 'literal'],
        ['$(hostname)', 'accent'],
        ['"', 'literal'],
        [' ', 'accent'],
        ['# TODO: a', 'quiet'],
        ['\n', 'accent'],
        ['done', 'keyword']
      ])
    }
  })

  it('tell sections, options and comments of a file apart', () => {
    expect(tonesOf('[cache]\n# ours\nservers = "a" ; b\nplain 10.77.0.11', 'file')).toEqual([
      ['[cache]', 'strong'],
      ['\n', 'accent'],
      ['# ours', 'quiet'],
      ['\n', 'accent'],
      ['servers', 'accent'],
      [' = ', 'accent'],
      ['"a"', 'literal'],
      [' ', 'accent'],
      ['; b', 'quiet'],
      ['\nplain 10.77.0.11', 'accent']
    ])
  })

  it('are those of YAML where a file begins like it', () => {
    for (const code of ['# ours\n\nname: "a"', '---\nname: "a"']) {
      expect(highlight(code, 'file', []).at(-1)).toEqual({ text: '"a"', tones: ['literal'] })
      expect(highlight(code, 'file', [])).toContainEqual({ text: 'name:', tones: ['accent'] })
    }
    expect(highlight('url = a: b', 'file', [])[0]).toEqual({ text: 'url', tones: ['accent'] })
  })

  it('follow the language of a here-document, and those of the shell after it', () => {
    const pieces = highlight("cat > a.py <<'END'\nimport os # it's\nEND\nif a; then b; fi", 'sh', [])
    expect(pieces.filter(({ tones }) => tones[0] === 'keyword').map(({ text }) => text)).toEqual([
      'import',
      'if',
      'then',
      'fi'
    ])
  })

  it.each([
    ['sh', 'systemctl enable x; ip addr help; cd /'],
    ['sh', 'echo a#b 10.77.0.11 true'],
    ['file', 'online; 10.77.0.11 64MB no'],
    ['file', 'a;b']
  ] as const)('are none in %s where they would be wrong: %s', (kind, code) => {
    expect(highlight(code, kind, [])).toEqual([{ text: code, tones: [] }])
  })

  it.each(['output', 'diagram', undefined] as const)('are none of %s', (kind) => {
    expect(highlight('for a in "b"; do # c', kind, ['accent'])).toEqual([
      { text: 'for a in "b"; do # c', tones: ['accent'] }
    ])
  })

  it('are none of code that is too long to be read, which would take long', () => {
    const code = `[a]\n${'a'.repeat(1_000_000)}`
    expect(highlight(code, 'file', [])).toEqual([{ text: code, tones: [] }])
  })
})

/** Text with the syntax of the languages, and with pieces of terminal sequences, HTML and control characters. */
const codeText = fc
  .array(
    fc.oneof(
      mixedText,
      fc.string({ unit: 'binary', maxLength: 8 }),
      fc.constantFrom('"', "'", '# ', '\\', ' ', '\n', '\t', '$(', '${', '$x', '))', '=', '<<EOF\n', 'EOF', 'for '),
      fc.constantFrom('[a]\n', 'a = ', 'b: ', '- ', '---\n', '|\n  ', '!!x ', '&a\n', '<%= ', '{{', '}}', '{', 'f() {'),
      fc.constantFrom(
        '&lt;',
        '<span class="hljs-string">',
        '</span>',
        '<!--',
        '\u001b[31m',
        '\u0001string\u0002',
        '\u0003'
      )
    ),
    { maxLength: 24 }
  )
  .map((parts) => parts.join(''))

describe('whatever the code', () => {
  it.each(highlighters)('comes out as it went in %s', async (_, highlighter) => {
    await fc.assert(
      fc.property(codeText.map(removeControls), fc.constantFrom(undefined, ...codeKinds), (code, kind) => {
        const pieces = colorCode(code, kind, [], highlighter)
        expect(pieces.map(({ text }) => text).join('')).toBe(code)
      }),
      { numRuns: 2000 }
    )
  })

  it('shows as it does without colours, and with no other control sequences than ours', async () => {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences are what is looked for
    const ours = /\u001b\[(?:1|2|22|3[2369])m/g
    await fc.assert(
      fc.property(codeText, fc.constantFrom(...codeKinds), fc.integer({ min: 8, max: 100 }), (code, kind, columns) => {
        const markdown = `~~~${kind}\n${code}\n~~~`
        const rows = renderMarkdown(markdown, { columns, paint: inColor }).map((row) => row.replace(ours, ''))
        const withoutColors = renderMarkdown(markdown, { columns, paint: createPaint(false, true) })
        // Without colours, lines stand around the commands.
        const isNoLine = (row: string) => !/^─+$/.test(row)
        expect(rows.filter(isNoLine)).toEqual(withoutColors.filter(isNoLine))
        expect(rows.join('')).not.toMatch(/\p{Cc}/u)
      }),
      { numRuns: 1000 }
    )
  })
})
