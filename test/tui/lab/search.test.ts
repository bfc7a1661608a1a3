import { describe, expect, it } from 'vitest'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { markMatches, searchPassages, splitPassages } from '../../../src/tui/lab/search.ts'

const lesson = `## Transfers

A list exists. **Do.** Watch the IST, which takes
a second.

<!-- IST for authors -->

- **SST**: a full copy.
- **IST**, incremental state
  transfer: from the \`gcache\`.

\`\`\`sh
grep -c 'IST (.*' log
\`\`\`

集群需要**法定票数**（quorum，也叫“仲裁”）才能提供
服务。`

const linesWith = (term: string): readonly number[] =>
  searchPassages(splitPassages(lesson), term).map(({ passage }) => passage.line)

describe('a search', () => {
  it('finds the definition first, then the uses, and nothing in a comment', () => {
    expect(linesWith('ist')).toEqual([8, 2, 12])
    expect(searchPassages(splitPassages(lesson), 'IST')[0]).toMatchObject({
      isDefinition: true,
      passage: { text: 'IST, incremental state transfer: from the gcache.' }
    })
  })

  it('finds a whole word before a part of one', () => {
    const hits = searchPassages(splitPassages('memcached\n\na cache'), 'cache')
    expect(hits.map(({ passage }) => passage.text)).toEqual(['a cache', 'memcached'])
  })

  it('finds text across the end of a line, in both languages', () => {
    expect([linesWith('takes a second'), linesWith('提供服务')]).toEqual([[2], [15]])
  })

  it('finds a Chinese definition by its English term, too', () => {
    for (const term of ['法定票数', 'quorum'])
      expect(searchPassages(splitPassages(lesson), term)[0]?.isDefinition).toBe(true)
  })

  it('takes each character as it is typed', () => {
    expect([linesWith('(.*'), linesWith('['), linesWith('\\'), linesWith(' ')]).toEqual([[12], [], [], []])
  })

  it('marks matches, and leaves the sequences of colours alone', () => {
    const paint = createPaint(true, true)
    expect(markMatches(paint('strong', 'm 1'), /m/, paint)).toBe(paint('strong', `${paint('found', 'm')} 1`))
  })
})
