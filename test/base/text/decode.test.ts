import { globSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import iconv from 'iconv-lite'
import { describe, expect, it } from 'vitest'
import { decodeText } from '../../../src/base/text/decode.ts'

describe('the text of a file', () => {
  it('is never misread in UTF-8, whatever it begins with or claims to be', async () => {
    const misleading = fc.constantFrom(
      ...[
        'BM',
        'MZ',
        'ID3',
        'GIF89a',
        '%PDF-',
        '\x1b$B',
        '~{',
        '+AGE-',
        '\n',
        '\r\n',
        'x'.repeat(5000),
        '王'.repeat(1400)
      ],
      ...[
        '# coding: utf-16-le\n',
        '# coding: gbk\n',
        '<meta charset="cp1252">',
        '<?xml version="1.0" encoding="Big5"?>'
      ]
    )
    const texts = fc
      .array(fc.oneof(misleading, fc.string({ unit: 'binary' }), fc.string()))
      .map((parts) => parts.join(''))
    // Text has no zero bytes, which are the sign of UTF-16.
    const withoutZeros = texts.map((text) => text.replace(/[\0\ufeff]/g, ''))
    await fc.assert(
      fc.property(withoutZeros, fc.boolean(), (text, hasBom) => {
        expect(decodeText(Buffer.from(hasBom ? `\ufeff${text}` : text))).toEqual({ text, hasBom })
      }),
      { numRuns: 500 }
    )
  })

  it.each(['utf-16le', 'utf-16be'])('is read in %s without a byte order mark', (encoding) => {
    const text = 'student,name\r\nk7,Zoë\r\n'
    expect(decodeText(iconv.encode(text, encoding))).toEqual({ text, hasBom: false })
  })

  it.each(['utf-16le', 'utf-16be'])('is never misread in %s with a byte order mark', async (encoding) => {
    const texts = fc
      .array(fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('上', '上上', '\n')))
      .map((parts) => `a${parts.join('')}`)
    await fc.assert(
      fc.property(texts, (text) => {
        expect(decodeText(iconv.encode(`\ufeff${text}`, encoding))).toEqual({ text, hasBom: true })
      })
    )
  })

  it('is read in Windows-1252 if its only special letter ends a line', () => {
    const text = 'student,name\nk7,Zoë\nk8,Bo\n'
    expect(decodeText(iconv.encode(text, 'cp1252')).text).toBe(text)
  })

  it('is read in GBK for each file of the course that has Chinese, also among much English', () => {
    const inGbk = globSync('labs/**/*.{yaml,md}')
      .filter((file) => /\p{Script=Han}/u.test(readFileSync(file, 'utf8')))
      .map((file) => ({ file, content: iconv.encode(readFileSync(file, 'utf8'), 'gbk') }))
    const misread = inGbk.filter(({ content }) => decodeText(content).text !== iconv.decode(content, 'gbk'))
    expect([inGbk.length > 100, misread.map(({ file }) => file)]).toEqual([true, []])
  })

  it('in a guessed encoding comes with a word for each special letter', () => {
    const { guessed } = decodeText(iconv.encode('reason: Prüfung für José\n', 'cp1252'))
    expect(guessed).toEqual({ encoding: 'cp1252', sample: 'Prüfung José' })
  })
})
