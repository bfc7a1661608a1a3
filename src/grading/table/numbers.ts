// This module reads the numbers of a table, whose notation depends on the language of the platform or spreadsheet.

export type DecimalSign = '.' | ','

export interface NumberReading {
  readonly value: number
  readonly decimalSign: DecimalSign
}

/** Digits stand in groups of three. In India, the groups before the last group have two digits. */
const buildPattern = (decimalSign: DecimalSign, groupSign: DecimalSign): RegExp =>
  new RegExp(
    String.raw`^(?<whole>\d+|[1-9]\d{0,2}(?<group>[${groupSign}\s'’])(?:\d{2,3}\k<group>)*\d{3})` +
      String.raw`(?:[${decimalSign}](?<fraction>\d+))?(?<exponent>e[+-]\d+)?$`,
    'i'
  )

const patterns: ReadonlyMap<DecimalSign, RegExp> = new Map([
  ['.', buildPattern('.', ',')],
  [',', buildPattern(',', '.')]
])

/** Lists the values that a text can mean. `1,000` has two readings, `1,000.00` has one, and a word has none. */
export const listReadings = (text: string): readonly NumberReading[] => {
  const written = text.normalize('NFKC').trim()
  const readings = [...patterns].flatMap(([decimalSign, pattern]) => {
    const { whole, group, fraction = '0', exponent = '' } = pattern.exec(written)?.groups ?? {}
    // A spreadsheet that saves 100 as 1.000E+02 never groups those digits.
    if (whole === undefined || (group !== undefined && exponent !== '')) return []
    return { value: Number(`${whole.replace(/\D/g, '')}.${fraction}${exponent}`), decimalSign }
  })
  // A number without a point and without a comma is the same in both notations.
  return readings.slice(0, /[.,]/.test(written) ? undefined : 1).filter(({ value }) => Number.isFinite(value))
}

/** Finds the decimal sign that the numbers show. @returns undefined if they show no sign, or both signs */
export const findDecimalSign = (texts: readonly string[]): DecimalSign | undefined => {
  const signs = texts
    .filter((text) => /[.,]/.test(text.normalize('NFKC')))
    .map(listReadings)
    .flatMap((readings) => (readings.length === 1 ? readings.map(({ decimalSign }) => decimalSign) : []))
  return new Set(signs).size === 1 ? signs[0] : undefined
}
