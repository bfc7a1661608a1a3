import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { meetsMatcher } from '../../../src/checks/judge/matcher.ts'
import type { Matcher } from '../../../src/course/schema/matcher.ts'
import type { FactValue } from '../../../src/probes/probe.ts'

const cases: readonly (readonly [Matcher, FactValue, boolean])[] = [
  [3, 3, true],
  [3, 4, false],
  [3, '3', false],
  ['a', 'a', true],
  [true, true, true],
  [true, false, false],
  [['a', 'b'], ['a', 'b'], true],
  [['a', 'b'], ['b', 'a'], false],
  [['a'], 'a', false],
  [[], [], true],
  [{ gte: 3 }, 3, true],
  [{ gte: 3 }, 2, false],
  [{ gte: 3 }, '4', false],
  [{ lte: 3 }, 3, true],
  [{ lte: 3 }, 4, false],
  [{ oneOf: ['a', 'b'] }, 'b', true],
  [{ oneOf: ['a', 'b'] }, 'c', false],
  [{ matches: '^1\\.' }, '1.6.18', true],
  [{ matches: '^2\\.' }, '1.6.18', false],
  [{ matches: '1' }, 1, false],
  [{ matches: '(' }, '(', false],
  [{ includes: 'a' }, ['b', 'a'], true],
  [{ includes: 'a' }, ['b'], false],
  [{ includes: 'a' }, 'cat', true],
  [{ includes: 1 }, 'cat', false],
  [{ not: 'everywhere' }, 'management', true],
  [{ not: 'everywhere' }, 'everywhere', false],
  [{ not: { includes: 'a' } }, ['b'], true],
  [{ not: [] }, ['x'], true],
  [{ not: [] }, [], false]
]

describe('a matcher', () => {
  it.each(cases)('%j of %j is %s', (matcher, value, expected) => {
    expect(meetsMatcher(matcher, value, [])).toBe(expected)
  })

  it.each(cases.map(([matcher]) => matcher))('%j is not met by what is not there', (matcher) => {
    expect(meetsMatcher(matcher, undefined, [])).toBe(false)
    expect(meetsMatcher({ not: matcher }, undefined, [])).toBe(false)
  })

  it('that wants the same everywhere is failed by the odd one out', () => {
    expect(meetsMatcher({ same: true }, 'a', ['a', 'a'])).toBe(true)
    expect(meetsMatcher({ same: true }, 'a', ['a', 'b'])).toBe(true)
    expect(meetsMatcher({ same: true }, 'b', ['a', 'a'])).toBe(false)
    expect(meetsMatcher({ same: true }, 'a', ['b', 'c'])).toBe(false)
    expect(meetsMatcher({ same: true }, 'a', ['b'])).toBe(false)
    expect(
      meetsMatcher(
        { same: true },
        ['a', 'b'],
        [
          ['a', 'b'],
          ['a', 'b']
        ]
      )
    ).toBe(true)
    expect(
      meetsMatcher(
        { same: true },
        ['a', 'b'],
        [
          ['b', 'a'],
          ['b', 'a']
        ]
      )
    ).toBe(false)
    expect(meetsMatcher({ same: true }, 'a', [undefined, undefined])).toBe(false)
  })

  it('that wants another on each is failed by two that are the same', () => {
    expect(meetsMatcher({ distinct: true }, 'a', ['b', 'c'])).toBe(true)
    expect(meetsMatcher({ distinct: true }, 'a', ['b', 'a'])).toBe(false)
  })

  it('of the same value holds on all, or fails on at least one', async () => {
    const value = fc.constantFrom('a', 'b', 'c', 1, true)
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 3 }), (values) => {
        const met = values.map((one, index) =>
          meetsMatcher(
            { same: true },
            one,
            values.filter((_, other) => other !== index)
          )
        )
        expect(met.every(Boolean)).toBe(new Set(values).size === 1)
      })
    )
  })
})
