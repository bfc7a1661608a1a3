import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { QuorateError } from '../../src/base/errors.ts'
import { findAllowance } from '../../src/grading/gradebook/adjustments.ts'
import { parseAdjustments, requireNoProblems } from '../../src/grading/gradebook/adjustments-file.ts'
import { en } from '../../src/i18n/en/index.ts'

const parse = (text: string) =>
  parseAdjustments('a.yaml', text, {
    parts: [
      { id: 'galera', kind: 'lab', points: 40 },
      { id: 'galera.build', kind: 'build', points: 20 },
      ...['a', 'b', 'c'].map((id) => ({ id, kind: 'drill', points: 10 }) as const)
    ],
    timeZone: 'UTC',
    isKnown: (student) => student !== 'nobody'
  })
const read = (text: string) => requireNoProblems(parse(text)).adjustments

const errorOf = (text: string) => {
  try {
    read(text)
  } catch (error) {
    return error as QuorateError
  }
  throw new Error('it was read')
}

describe('a file of adjustments', () => {
  it('may repeat a value with an alias of YAML', () => {
    const text =
      '- { student: a, lab: galera, credit: &c 3, reason: &r strike }\n- { student: b, lab: galera, credit: *c, reason: *r }'
    expect(read(text)[1]).toEqual({ kind: 'credit', student: 'b', lab: 'galera', credit: 3, reason: 'strike' })
  })

  it('is read as people write it: ids keep their zeros, and decimals may have a comma', () => {
    const text = '- student: 00417\r\n  lab: galera\r\n  credit: 12,5\r\n  reason: seen in class\r\n'
    expect(read(text)).toEqual([
      { kind: 'credit', student: '00417', lab: 'galera', credit: 12.5, reason: 'seen in class' }
    ])
    expect(read(text.replaceAll(' ', '\u00a0'))).toEqual(read(text))
    expect(read('# none yet\n')).toEqual([])
  })

  it('gives a student deadlines, minutes and solved labs', () => {
    const text = `
- { student: a, reason: r, lab: galera, due: 2027-03-08 12:00 +01 }
- { student: a, reason: r, extraMinutes: 30 }
- { student: a, reason: r, lab: galera, countSolved: yes }`
    expect(findAllowance(read(text))).toEqual({
      due: new Map([['galera', '2027-03-08T12:00:00+01:00']]),
      extraMinutes: 30,
      solvedCounts: new Set(['galera'])
    })
  })

  it.each([
    ['lab: galera, excused: true', 'adjustment-form'],
    ['reason: r, lab: galera, excused: false', 'adjustment-form'],
    ['reason: r, lab: galera, due: 3/8/2027', 'adjustment-form'],
    ['reason: r, lab: galera, credit: 3, excused: true', 'adjustment-form'],
    ['reason: r, lab: galrea, credit: 3', 'adjustment-lab'],
    ['reason: r, lab: galera, credit: 85', 'adjustment-credit']
  ])('with «%s» is refused, with the line', (entry, code) => {
    const error = errorOf(`# spring\n- { student: a, ${entry} }`)
    expect(error.code).toBe(code)
    expect(error.render(en).message).toContain('a.yaml, line 2')
  })

  it.each([
    ['- { student: ana, extraMinutes: 2 }', 'line 2: the key «reason» is missing'],
    [
      '- { student: ana, extraMinuts: 2, reason: r }',
      'line 2: there is no key «extraMinuts». Did you mean «extraMinutes»?'
    ],
    ['- { student: ana, extraMinutes: 2 min, reason: r }', 'line 2: the value «2 min» of «extraMinutes» is no number'],
    ['- { student: ana, extraMinutes: 2, reason: ill, has a note }', 'line 2: a comma ends the value of «reason»'],
    ['- { student: nobody, extraMinutes: 2, reason: r }', 'line 2: the key «student» names nobody'],
    ['- student: ana\n  lab: galera\n  due: 8.3.2027\n  reason: r', 'line 4: the value «8.3.2027» of «due» is no date'],
    ['- { student: ana, extraMinutes: 2, reason: r', 'line 2: this is not YAML'],
    ['- student: ana\n\textraMinutes: 2', 'line 3: this is not YAML'],
    ['{ student: ana, extraMinutes: 2, reason: r }', 'line 2: this is no entry'],
    ['student: ana', 'line 2: this is no entry']
  ])('with %j names the mistake, and keeps the entries around it', (entry, message) => {
    const right = (student: string) => `- { student: ${student}, extraMinutes: 3, reason: r }`
    const { adjustments, problems } = parse([right('bo'), entry, right('cy')].join('\n'))
    expect(adjustments.map(({ student }) => student)).toEqual(['bo', 'cy'])
    expect(problems.map((problem) => problem.render(en).message)).toEqual([expect.stringContaining(message)])
  })

  it('is read or refused, whatever it holds', async () => {
    const pieces = fc.constantFrom('- ', '\n', '  ', 'student: ', 'a', '*x', '&x ', '{', '}', '[', '? ', '---', ': ')
    await fc.assert(
      fc.property(fc.string({ unit: pieces }), (text) => {
        try {
          expect(read(text)).toEqual([])
        } catch (error) {
          expect(error).toBeInstanceOf(QuorateError)
        }
      }),
      { numRuns: 500 }
    )
  })
})

it('an exception takes any part, and a group stands for each of its parts', () => {
  const entries = read(
    '- { student: s, lab: galera.build, excused: true, reason: r }\n- { student: s, lab: drills, credit: 20, reason: r }'
  )
  expect(entries).toMatchObject([
    { lab: 'galera.build' },
    { lab: 'a', credit: 6.67 },
    { lab: 'b', credit: 6.66 },
    { lab: 'c', credit: 6.67 }
  ])
})

it('an extension without an offset is refused in a course without a time zone', () => {
  const problemsOf = (due: string) =>
    parseAdjustments('a.yaml', `- { student: s, lab: a, due: ${due}, reason: r }`, {
      parts: [{ id: 'a', kind: 'lab', points: 1 }]
    }).problems
  expect(problemsOf('2027-03-08').map((problem) => problem.render(en).fix)).toEqual([
    expect.stringContaining('timeZone: ')
  ])
  expect(problemsOf('2027-03-08T12:00+01:00')).toEqual([])
})
