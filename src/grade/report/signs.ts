import type { Credit } from '../../score/grade.ts'

/** Each check and question gets a sign. Only ASCII signs have the same width in every font for code. */
export const signs = { good: 'v', bad: 'x', open: '.', unknown: '?' } as const

const signOf: Readonly<Record<Credit['outcome'], keyof typeof signs>> = {
  pass: 'good',
  right: 'good',
  fail: 'bad',
  wrong: 'bad',
  'not-yet': 'open',
  blocked: 'open',
  unanswered: 'open',
  error: 'unknown',
  'not-checked': 'unknown'
}

export const formatSigns = (items: readonly Credit[]): string =>
  items.map(({ outcome }) => signs[signOf[outcome]]).join('')
