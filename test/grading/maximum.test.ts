import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { QuorateError } from '../../src/base/errors.ts'
import { type MaximumEvidence, readMaximum } from '../../src/grading/platforms/maximum.ts'
import { findDecimalSign } from '../../src/grading/table/numbers.ts'

/** Reads a maximum. The result is its value, or the code of the refusal. */
const read = (text: string, evidence: Partial<MaximumEvidence> = {}): number | string => {
  try {
    return readMaximum(text, { decimalSign: undefined, grades: [], ...evidence }, { path: 't.csv', place: 'HA' }).value
  } catch (error) {
    if (error instanceof QuorateError) return error.code
    throw error
  }
}

const languages = ['en', 'de', 'de-CH', 'de-AT', 'fr', 'es', 'pt', 'pt-PT', 'ru', 'sv', 'pl', 'tr', 'vi', 'zh', 'en-IN']

/** A maximum is written as a language writes it, together with the grade 0.5 in the same notation. */
const written = fc
  .record({
    language: fc.constantFrom(...languages),
    numberingSystem: fc.constantFrom('latn', 'fullwide'),
    useGrouping: fc.boolean(),
    decimals: fc.integer({ min: 0, max: 5 }),
    digits: fc.oneof(
      fc.integer({ min: 1, max: 99_999_999 }),
      fc.integer({ min: 1, max: 999 }).map((thousands) => thousands * 1000)
    )
  })
  .map(({ language, decimals, digits, ...options }) => {
    const format = (value: number, minimumFractionDigits: number): string =>
      value.toLocaleString(language, { ...options, minimumFractionDigits, maximumFractionDigits: 5 })
    const value = digits / 10 ** decimals
    return { value, text: format(value, decimals), grade: format(0.5, 1) }
  })

describe('a maximum', () => {
  it('in any notation is read rightly, or is refused because it has two readings', async () => {
    await fc.assert(
      fc.property(written, ({ value, text }) => {
        const hasTwoReadings = /^[1-9]\d{0,2}[.,]\d{3}$/.test(text.normalize('NFKC'))
        expect(read(text)).toBe(hasTwoReadings ? 'table-maximum-ambiguous' : value)
      }),
      { numRuns: 1000 }
    )
  })

  it('in any notation is read rightly beside a grade with decimals', async () => {
    await fc.assert(
      fc.property(written, ({ value, text, grade }) => {
        expect(read(text, { decimalSign: findDecimalSign([grade, text]), grades: [grade] })).toBe(value)
      }),
      { numRuns: 1000 }
    )
  })

  it.each(['1.000E+02', '1,00E+02', '1E+02'])('that a spreadsheet has saved as %s is 100', (text) => {
    expect(read(text)).toBe(100)
  })

  it('with two readings is refused if the table has both decimal signs, or a grade above the reading', () => {
    expect(read('1.000', { decimalSign: findDecimalSign(['1.5', '2,5']) })).toBe('table-maximum-ambiguous')
    expect(read('1.000', { decimalSign: '.', grades: ['281.25'] })).toBe('table-maximum-ambiguous')
  })

  it.each(['1.000.00', '1,000 000', '-5', '1e+999', '0,000'])('is not read from %s', (text) => {
    expect(read(text)).toBe('table-maximum')
  })
})
