import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import InkOutput from '../../../node_modules/ink/build/output.js'
import { formatLink } from '../../../src/render/terminal/link.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { cacheRows, type OutputClass } from '../../../src/tui/frame/row-cache.ts'

const RowCachingOutput = cacheRows(InkOutput)
const paint = createPaint(true, true)

const span = fc
  .tuple(
    fc.string({ unit: fc.constantFrom('a', ' ', '─', '✔', '集', '。', 'e\u0301'), maxLength: 5 }),
    fc.constantFrom(
      (text: string) => text,
      (text: string) => paint('good', text),
      (text: string) => paint('strong', paint('accent', text)),
      (text: string) => formatLink(text, { address: 'https://example.org/' })
    )
  )
  .map(([text, style]) => style(text))

const line = fc.array(span, { maxLength: 3 }).map((spans) => spans.join(''))
const edge = fc.option(fc.integer({ min: -1, max: 8 }), { nil: undefined })
const place = fc.integer({ min: -1, max: 6 })

/** A box is a text, inside the boxes that cut the text off. */
const box = fc.record({
  x: place,
  y: place,
  text: fc.array(line, { maxLength: 4 }).map((lines) => lines.join('\n')),
  clips: fc.array(fc.record({ x1: edge, x2: edge, y1: edge, y2: edge }), { maxLength: 2 }),
  transformers: fc.subarray([(text: string) => paint('found', text)])
})

type Box = typeof box extends fc.Arbitrary<infer Value> ? Value : never

const draw = (Output: OutputClass, size: { width: number; height: number }, boxes: readonly Box[]) => {
  const output = new Output(size)
  for (const { x, y, text, clips, transformers } of boxes) {
    for (const clip of clips) output.clip(clip)
    output.write(x, y, text, { transformers })
    for (const _ of clips) output.unclip()
  }
  return output.get()
}

describe('the cache of rows', () => {
  it('gives the frames that Ink gives, while boxes and the size of the window change', async () => {
    const size = fc.record({ width: fc.constantFrom(2, 12), height: fc.integer({ min: 0, max: 6 }) })
    const frames = fc
      .array(box, { minLength: 1, maxLength: 5 })
      .chain((boxes) => fc.array(fc.tuple(size, fc.subarray(boxes)), { maxLength: 4 }))
    await fc.assert(
      fc.property(frames, (all) => {
        for (const [window, boxes] of all)
          expect(draw(RowCachingOutput, window, boxes)).toEqual(draw(InkOutput, window, boxes))
      })
    )
  })
})
