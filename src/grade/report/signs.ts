import type { Credit } from '../../score/grade.ts'

/**
 * The results of many students at a glance: a sign for each check and question. They are ASCII, because only these are as
 * wide as one another in every font for code.
 */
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

/** The results of one lab as a text. */
export const formatSigns = (items: readonly Credit[]): string =>
  items.map(({ outcome }) => signs[signOf[outcome]]).join('')
