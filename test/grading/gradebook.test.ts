import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type ComparedSubmission, compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import {
  formatGradebookCsv,
  type Gradebook,
  buildGradebook as gradebookIn
} from '../../src/grading/gradebook/gradebook.ts'
import type { SubmissionResult } from '../../src/grading/gradebook/intake.ts'
import { createStudentFinder, type Enrolled, parseRoster } from '../../src/grading/gradebook/roster.ts'
import {
  buildMoodleImport,
  fillBrightspace,
  fillCanvas,
  fillMoodleWorksheet
} from '../../src/grading/platforms/platforms.ts'
import { findMedian, renderClassPage } from '../../src/grading/report/class-page.ts'
import type { Regraded } from '../../src/grading/scoring/regrade.ts'
import { formatTableFile, parseTable, type TableFile } from '../../src/grading/table/table-file.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { Credit } from '../../src/progress/score/grade.ts'
import { listTitledParts } from '../../src/progress/score/parts.ts'
import { honest, ownGradingContext, regraded } from './handed-in.ts'
import { partOf } from './lab.ts'

const { course } = await ownGradingContext()
const one = await regraded(await honest('s-1'))

const parts = listTitledParts(course, { locale: 'en', messages: en })

/** A graded file of a student who has this credit in one lab of 200 points, with marks of its own. */
const graded = (file: string, student: string, credit: number, change: Partial<Regraded> = {}): SubmissionResult => ({
  file,
  kind: 'graded',
  regraded: {
    ...one,
    student,
    grade: { ...one.grade, labs: one.grade.labs.map((lab) => ({ ...lab, credit, points: credit, possible: 200 })) },
    fingerprints: { key: student, lab: student, seed: student, machines: [student], journal: student },
    ...change
  }
})

const codesOf = (judged: readonly ComparedSubmission[], file: string) =>
  judged.find((each) => each.file === file)?.findings.map(({ code }) => code)

const table = (text: string) => parseTable('some.csv', Buffer.from(text))
const studentsOf = (of: TableFile) => parseRoster([of]).students
const buildGradebook = (all: readonly ComparedSubmission[], roster: readonly Enrolled[] | undefined): Gradebook =>
  gradebookIn(all, roster, { parts: [partOf('memcached', 200)], adjustments: [] })
const bookOf = (...all: readonly SubmissionResult[]): Gradebook => buildGradebook(compareSubmissions(all), undefined)

describe('submissions beside one another', () => {
  it('of one student with one key: the best counts, or the newest where the course says so', () => {
    const key = { ...one.fingerprints, key: 'same', lab: 'l', machines: [], journal: '' }
    const all = compareSubmissions([
      graded('new', 's', 10, { createdAt: '2026-03-02T00:00:00Z', fingerprints: key }),
      graded('old', 's', 90, { createdAt: '2026-03-01T00:00:00Z', fingerprints: key })
    ])
    expect(all.map(({ findings }) => findings)).toEqual([
      [{ code: 'twice', counts: 'new', files: ['new', 'old'] }],
      [{ code: 'twice', counts: 'new', files: ['new', 'old'] }]
    ])
    expect(buildGradebook(all, undefined).rows).toMatchObject([{ standing: 'graded', file: 'old' }])
    const scope = { parts: [partOf('memcached', 200)], adjustments: [], counts: 'newest' } as const
    expect(gradebookIn(all, undefined, scope).rows).toMatchObject([{ standing: 'graded', file: 'new' }])
  })

  it.each(['key', 'lab', 'machine', 'journal'] as const)(
    'with the %s of another student are withheld, both',
    (what) => {
      const of = (student: string) => ({
        key: student,
        lab: student,
        seed: student,
        machines: [student],
        journal: student
      })
      const stolen = { ...of('thief'), ...(what === 'machine' ? { machines: ['victim'] } : { [what]: 'victim' }) }
      const all = compareSubmissions([
        graded('a', 'victim', 10),
        graded('b', 'thief', 10, { fingerprints: stolen }),
        graded('c', 'honest', 5)
      ])
      expect(codesOf(all, 'a')).toEqual(['shared'])
      expect(codesOf(all, 'b')).toEqual(['shared'])
      expect(codesOf(all, 'c')).toEqual([])
      expect(buildGradebook(all, undefined).rows.map(({ standing }) => standing)).toEqual([
        'graded',
        'withheld',
        'withheld'
      ])
    }
  )
})

describe('a roster', () => {
  const roster = studentsOf(
    table('\ufeffStudent;Name;Email;Seed\ns-2;王伟;w@example.org;\ns-1;Ann;a@example.org;given\n')
  )

  it('gives the order, who is missing, and who does not belong', () => {
    const book = buildGradebook(compareSubmissions([graded('a', 's-1', 7), graded('b', 'stranger', 9)]), roster)
    expect(book.rows.map(({ enrolled, standing }) => [enrolled.student, standing])).toEqual([
      ['s-2', 'missing'],
      ['s-1', 'withheld'],
      ['stranger', 'withheld']
    ])
    expect(codesOf(book.judged, 'a')).toEqual(['seed-not-assigned'])
    expect(codesOf(book.judged, 'b')).toEqual(['not-in-roster'])
  })

  it('knows a student however the name was typed, and several files of one are of one', () => {
    const own = { ...one.fingerprints, key: 'own' }
    const all = compareSubmissions([
      graded('a', 'S-1', 7, { fingerprints: own, createdAt: '2026-03-02T00:00:00Z' }),
      graded('b', 's-1', 9, { fingerprints: own })
    ])
    expect(all.map(({ findings }) => findings.map(({ code }) => code))).toEqual([['twice'], ['twice']])
    const book = buildGradebook(all, studentsOf(table('student\ns-1\n')))
    expect(book.rows).toMatchObject([{ standing: 'graded', file: 'b' }])
  })

  it('finds students by address, and takes two ways to name one for one student', () => {
    const students = studentsOf(table('student,email\ns-1,ann@x.example\n00,\n'))
    const find = createStudentFinder(students)
    const own = { ...one.fingerprints, key: 'own' }
    const all = [
      graded('a', 'ann@x.example', 7, { fingerprints: own, createdAt: '2026-03-02T00:00:00Z' }),
      graded('b', 's-1', 9, { fingerprints: own })
    ]
    expect(buildGradebook(compareSubmissions(all, find), students).rows[0]).toMatchObject({
      standing: 'graded',
      file: 'b'
    })
  })

  it.each([
    [
      'in UTF-16, as Excel writes Unicode text',
      Buffer.from('\ufeffstudent\tname\r\ns-1\t王伟\r\ns-2\tAnn\r\n', 'utf16le')
    ],
    ['with line ends of several kinds', Buffer.from('student,name\r\ns-1,王伟\ns-2,Ann\r')],
    ['with rows that are empty but for their commas', Buffer.from(',\nstudent,name\n,\ns-1,王伟\n , \ns-2,Ann\n')]
  ])('%s is read', (_name, content) => {
    expect(studentsOf(parseTable('r.csv', content))).toEqual([
      { student: 's-1', name: '王伟' },
      { student: 's-2', name: 'Ann' }
    ])
  })

  it('with one id for two students, without a known column, or in no known encoding is refused by its name', () => {
    const twice = table('student,name\na,Ann\na,Ben\n')
    expect(() => studentsOf(twice)).toThrow(expect.objectContaining({ code: 'roster-twice' }))
    expect(() => studentsOf(table('who\na\n'))).toThrow(expect.objectContaining({ code: 'roster-column' }))
    const damaged = Buffer.concat([Buffer.from('student,name\na,Renée\nb,José\nc,Zo'), Buffer.from([0xeb])])
    expect(() => parseTable('r.csv', damaged)).toThrow(expect.objectContaining({ code: 'table-encoding' }))
  })
})

describe('a gradebook of Canvas', () => {
  const text =
    'Student,ID,SIS User ID,SIS Login ID,Section,Memcached (12),HA project (34),Final Score (read only)\r\n' +
    '"    Points Possible",,,,,10,100,(read only)\r\n' +
    '"Wei, Wang",901,s-1,wang@example.org,A,,55,1\r\n' +
    '"=HYPERLINK(""x"")",902,s-2,,A,3,44,1\r\n' +
    '"Test Student",903,,,A,,,\r\n'
  const filled = (assignment?: string, standing: 'graded' | 'withheld' = 'graded') => {
    const book = bookOf(graded('a', 's-1', 50))
    const rows = book.rows.map((row) => ({ ...row, standing }))
    const written = formatTableFile(fillCanvas(table(text), { ...book, rows }, course, assignment).table)
    return { written, rows: parse(written, { relax_column_count: true }) as string[][] }
  }

  it('gets grades in the column with the id, on the scale of that column, and nowhere else', () => {
    const before: string[][] = parse(text, { relax_column_count: true })
    const { rows, written } = filled('34')
    expect(rows[2]?.[6]).toBe('25')
    const restored = rows.map((row, index) => (index === 2 ? row.with(6, '55') : row))
    expect(restored).toEqual(before)
    expect(written).toContain('\r\n')
  })

  it('gets nothing for a student whose grade a person has to look at first', () => {
    expect(filled('34', 'withheld').rows[2]?.[6]).toBe('55')
  })

  it('says who has a grade and no line in it', () => {
    const book = bookOf(graded('a', 's-1', 50), graded('b', 'gone', 50))
    expect(fillCanvas(table(text), book, course, '34').absent).toEqual(['gone'])
  })

  it("takes no number of Canvas's own for that of another student", () => {
    const book = bookOf(graded('a', 's-1', 50), graded('b', '902', 200))
    const { table: written, absent } = fillCanvas(table(text), book, course, '34')
    expect(written.rows.map((cells) => cells[6])).toEqual(['100', '25', '44', ''])
    expect(absent).toEqual(['902'])
    const bare = 'Student,ID,Section,HA project (34)\nPoints Possible,,,100\nBen,902,A,\n'
    expect(fillCanvas(table(bare), book, course, '34').table.rows[1]).toEqual(['Ben', '902', 'A', '100'])
  })

  it('keeps whom the instructor excused, and says so', () => {
    const excused = text.replace('A,,55,1', 'A,,EX,1')
    const { table: filled, kept } = fillCanvas(table(excused), bookOf(graded('a', 's-1', 50)), course, '34')
    expect([filled.rows[1]?.[6], kept]).toEqual(['EX', ['s-1']])
  })

  it.each([
    ['1000', '250'],
    ['"1,000.00"', '250'],
    ['"1.000,50"', '250,13'],
    ['12.5', '3.13'],
    ['1.0000E+02', '25'],
    ['１００', '25']
  ])('with %s points possible gets %s for a quarter', (maximum, expected) => {
    const scale = text.replace('10,100,', `10,${maximum},`)
    expect(fillCanvas(table(scale), bookOf(graded('a', 's-1', 50)), course, '34').table.rows[1]?.[6]).toBe(expected)
  })

  it.each(['', '0', 'n/a', '1e2'])(
    'is refused where the points possible are «%s»: no grade could be right',
    (maximum) => {
      const scale = text.replace('10,100,', `10,${maximum},`)
      expect(() => fillCanvas(table(scale), bookOf(), course, '34')).toThrow(
        expect.objectContaining({ code: 'table-maximum' })
      )
    }
  )

  it.each([
    ['87.5', '0.25'],
    ['"87,5"', '250']
  ])('takes the decimal sign of the maximum 1.000 from the grade %s in another column', (grade, expected) => {
    const sheet = `Student,ID,Quiz (12),HA (34)\nPoints Possible,,100,1.000\nAnn,s-1,${grade},\n`
    expect(fillCanvas(table(sheet), bookOf(graded('a', 's-1', 50)), course, '34').table.rows[1]?.[3]).toBe(expected)
  })

  it('without an id fills the columns that are named as labs', () => {
    const named = text.replace('Memcached (12)', '"Memcached: a shared cache that forgets (12)"')
    const book = bookOf(graded('a', 's-1', 50))
    const rows = fillCanvas(table(named), book, course).table.rows
    expect(rows[1]?.[5]).toBe('2.5')
    expect(rows[1]?.[6]).toBe('55')
    expect(() => fillCanvas(table(text), book, course, '99')).toThrow(
      expect.objectContaining({ code: 'canvas-columns' })
    )
  })
})

describe('a worksheet of Moodle', () => {
  const text =
    '\ufeffIdentifier,"Full name","Email address",Status,Grade,"Maximum Grade","Grade can be changed","Last modified (grade)"\n' +
    'Participant 1,Ann,S-1@example.org,-,,"100,00",Yes,"Monday, 2 March 2026"\n' +
    'Participant 2,Ben,s-2@example.org,-,7,"100,00",No,-\n' +
    'Participant 3,Cyd,s-3@example.org,-,,"100,00",Yes,-\n'

  it('gets grades by address, in its own decimals; what cannot be changed and when it was modified stay', () => {
    const roster = studentsOf(table('student,email\nx,s-1@example.org\ny,s-2@example.org\n'))
    const book = buildGradebook(compareSubmissions([graded('a', 'x', 25.5), graded('b', 'y', 100)]), roster)
    const { table: filled, kept } = fillMoodleWorksheet(table(text), book)
    expect(kept).toEqual(['y'])
    expect(filled.rows.map((cells) => cells[4])).toEqual(['12,75', '7', ''])
    expect(filled.rows.map((cells) => cells[7])).toEqual(['Monday, 2 March 2026', '-', '-'])
    expect(formatTableFile(filled).startsWith('\ufeffIdentifier')).toBe(true)
  })

  it.each([
    [
      'Identificador,Nombre completo,Nombre de usuario,Calificación,Calificación máxima,La calificación puede ser cambiada',
      'No'
    ],
    ['ID,Vollständiger Name,ID-Nummer,Bewertung,Bestwertung,Bewertung kann geändert werden', 'Nein'],
    ['Идентификатор,Полное имя,Индивидуальный номер,Оценка,Максимальная оценка,Оценка может быть изменена', 'Нет']
  ])('is known as %s', (header, no) => {
    const rows = `1,Ann,s-1,,10,\n2,Ben,s-2,,10,${no}\n`
    const book = bookOf(graded('a', 's-1', 100), graded('b', 's-2', 100))
    const { table: filled, kept } = fillMoodleWorksheet(table(`${header}\n${rows}`), book)
    expect([filled.rows.map((cells) => cells[3]), kept]).toEqual([['5', ''], ['s-2']])
  })

  it.each([
    ['hides the students', 'Identifier,Status,Grade,Maximum grade\nParticipant 1,-,,10\n', 'moodle-students'],
    [
      'has a scale',
      'Identifier,Full name,Email address,Grade,Scale\nParticipant 1,Ann,a@x,,"Bad, Good"\n',
      'moodle-scale'
    ]
  ])('that %s is refused by that', (_, sheet, code) => {
    expect(() => fillMoodleWorksheet(table(sheet), bookOf())).toThrow(expect.objectContaining({ code }))
  })

  it.each([
    ['100.000', '25'],
    ['"50,000"', '12,5']
  ])('with the maximum %s gets %s for a quarter', (maximum, expected) => {
    const sheet = `Identifier,ID number,Grade,Maximum grade\n1,s-1,,${maximum}\n`
    expect(fillMoodleWorksheet(table(sheet), bookOf(graded('a', 's-1', 50))).table.rows[0]?.[2]).toBe(expected)
  })

  it('is known by its names in Chinese, too, and without its columns refused', () => {
    const chinese = '标识符,全名,学号,成绩,最高成绩\n参与者 1,王伟,s-1,,10\n'
    const { table: filled } = fillMoodleWorksheet(table(chinese), bookOf(graded('a', 's-1', 100)))
    expect(filled.rows[0]?.[3]).toBe('5')
    expect(() => fillMoodleWorksheet(table('Identifier,Grade\n'), bookOf())).toThrow(
      expect.objectContaining({ code: 'moodle-columns' })
    )
  })
})

describe('an export of Brightspace', () => {
  const text =
    'OrgDefinedId,Username,memcached Points Grade <Numeric MaxPoints:10>,Week 3 Points Grade <Numeric MaxPoints:40 Weight:5>,End-of-Line Indicator\n' +
    '#s-1,#ann,,31,#\n' +
    '#s-2,#ben,4,32,#\n'
  const filled = (item?: string) =>
    fillBrightspace(table(text), bookOf(graded('a', 's-1', 50)), course, item).table.rows

  it('gets grades in the items that are named as labs, and keeps all other cells', () => {
    expect(filled()).toEqual([
      ['#s-1', '#ann', '2.5', '31', '#'],
      ['#s-2', '#ben', '4', '32', '#']
    ])
  })

  it('gets the whole grade in the item that is named, and is refused where there is none of that name', () => {
    expect(filled('week 3')[0]).toEqual(['#s-1', '#ann', '', '10', '#'])
    expect(() => filled('Week 4')).toThrow(expect.objectContaining({ code: 'brightspace-columns' }))
  })
})

describe('a table for the import of Moodle', () => {
  it('has ids as they are; without a roster, students who call themselves a formula are left out', () => {
    const book = bookOf(graded('a', '-5', 10), graded('b', '=1+1', 10))
    const withRoster = buildMoodleImport(book, course.file.id, en.grade.of, true)
    expect((parse(withRoster.text, { bom: true }) as string[][]).map((cells) => cells[2])).toEqual([
      'idnumber',
      '-5',
      '=1+1'
    ])
    const { text, absent } = buildMoodleImport(book, course.file.id, en.grade.of, false)
    expect([text.includes('=1+1'), absent]).toEqual([false, ['=1+1']])
  })

  it('is in percent, and has only students with a grade', () => {
    const roster = studentsOf(table('student,username,email\ns-1,ann,a@example.org\ns-2,ben,b@example.org\n'))
    const book = buildGradebook(compareSubmissions([graded('a', 's-1', 150)]), roster)
    const rows: string[][] = parse(buildMoodleImport(book, course.file.id, en.grade.of, true).text, { bom: true })
    expect(rows).toEqual([
      ['username', 'email', 'idnumber', 'openstack-ha (%)', 'openstack-ha feedback'],
      ['ann', 'a@example.org', 's-1', '75', '150 of 200 points']
    ])
  })
})

describe('the page of a class', () => {
  it('shows where students are stuck: neither what they have not begun, nor what could not be looked at', () => {
    const [lab] = course.labs.filter(({ id }) => id === 'memcached')
    const [first, second, third] = lab?.checks ?? []
    const withOutcomes = (student: string, outcomes: readonly Credit['outcome'][]) =>
      graded(student, student, 0, {
        grade: {
          ...one.grade,
          labs: one.grade.labs.map((own) => ({
            ...own,
            items: own.items.map((item) => {
              const at = [first, second, third].findIndex((check) => item.id === `memcached.${check?.id}`)
              return { ...item, points: 0, outcome: outcomes[at] ?? 'not-checked' }
            })
          }))
        }
      })
    const book = bookOf(
      withOutcomes('a', ['fail', 'blocked', 'error']),
      withOutcomes('b', ['pass', 'not-yet', 'fail']),
      withOutcomes('c', ['fail', 'not-yet', 'not-yet'])
    )
    const at = '2026-03-01T00:00:00Z'
    const page = renderClassPage({ gradebook: book, course, parts, messages: en, locale: 'en', at })
    const list = page.slice(page.indexOf(en.grade.class.stuck), page.indexOf(`<h2>${en.grade.class.distribution}`))
    const lines = list.matchAll(/· ([^<]*)<.*?class="credit">([^<]*)<.*?class="names">(.*?)<\/ul>/g)
    const rows = [...lines].map(([, id, count, names = '']) => [id, count, names.replace(/<[^>]*>/g, ' ').trim()])
    expect(rows).toEqual([
      [`memcached.${third?.id}`, '1 of 1 (100%)', 'b'],
      [`memcached.${first?.id}`, '2 of 3 (67%)', 'a  c']
    ])
  })

  it('does not take a failed check for a wrong answer to a question of the same name', () => {
    const item: Credit = {
      id: 'ntp.orphan',
      kind: 'check',
      outcome: 'fail',
      points: 0,
      possible: 2,
      credit: 0,
      reductions: []
    }
    const labs = one.grade.labs.map((lab) => ({ ...lab, items: lab.id === 'ntp' ? [item] : [] }))
    const files = compareSubmissions([graded('a.quorate', 'a', 0, { grade: { ...one.grade, labs } })])
    const gradebook = gradebookIn(files, undefined, { parts, adjustments: [] })
    const page = renderClassPage({
      gradebook,
      course,
      parts,
      messages: en,
      locale: 'en',
      at: one.at
    })
    expect(page.match(/· ntp\.orphan/g)).toHaveLength(1)
  })
})

describe('the page of a large class', () => {
  it('grows by less than a kilobyte for each student: 2,000 fit into two megabytes', () => {
    const sizeFor = (count: number): number => {
      const all = Array.from({ length: count }, (_, index) => graded(`s-${index}.quorate`, `s-${index}`, index % 200))
      const at = '2026-03-01T00:00:00Z'
      const gradebook = bookOf(...all)
      const page = renderClassPage({ gradebook, course, parts, messages: en, locale: 'en', at })
      expect(page).toContain(`s-${count - 1}`)
      return Buffer.byteLength(page)
    }
    expect(sizeFor(220) - sizeFor(120)).toBeLessThan(100 * 1000)
  })
})

describe('the median', () => {
  it('of the class page leaves out a grade that is held back', () => {
    const book = bookOf(graded('a.quorate', 'a', 0), graded('b.quorate', 'b', 0))
    const rows = book.rows.map((row, index) => ({
      ...row,
      standing: index === 0 ? ('graded' as const) : ('withheld' as const),
      grade: { ...one.grade, labs: one.grade.labs.map((lab) => ({ ...lab, credit: index === 0 ? 6.3 : 4.2 })) }
    }))
    const page = renderClassPage({
      gradebook: { ...book, rows },
      course,
      parts,
      messages: en,
      locale: 'en',
      at: one.at
    })
    expect(page).toMatch(/Memcached[^<]*<td class="number">6.3\//)
  })

  it('is in the middle', () => {
    expect([findMedian([]), findMedian([3]), findMedian([4, 1]), findMedian([9, 1, 2])]).toEqual([undefined, 3, 2.5, 2])
  })
})

describe('whatever students and files are called', () => {
  const hostile = fc
    .array(
      fc.constantFrom(
        '<script>alert(1)</script>',
        '"><b>',
        '\u001b[2J',
        '=1+1',
        '-1',
        '@x',
        '\r\nx,100',
        '\u202e',
        '名',
        ','
      ),
      {
        minLength: 1,
        maxLength: 3
      }
    )
    .map((parts) => parts.join(''))

  it('our table keeps its rows and columns, and the page its elements', async () => {
    const written = (name: string) => {
      const book = buildGradebook(
        compareSubmissions([
          graded(`${name}.quorate`, name, 5),
          { file: name, kind: 'refused', finding: { code: 'refused', why: 'too-big' } }
        ]),
        [{ student: name, name, email: name }]
      )
      const pageOf = renderClassPage({
        gradebook: book,
        course,
        parts,
        messages: en,
        locale: 'en',
        at: '2026-03-01T00:00:00Z'
      })
      return {
        rows: parse(formatGradebookCsv(book, parts, en.grade), { bom: true }) as string[][],
        tags: pageOf.match(/<[^>]*>/g)?.map((tag) => tag.replace(/"[^"]*"/g, '""'))
      }
    }
    const plain = written('plain')
    await fc.assert(
      fc.property(hostile, (name) => {
        const { rows, tags } = written(name)
        expect(tags).toEqual(plain.tags)
        expect(rows).toHaveLength(2)
        expect(rows[1]).toHaveLength(plain.rows[1]?.length ?? 0)
        for (const cell of rows[1] ?? []) expect(cell).not.toMatch(/^\s*[=+\-@]/)
      }),
      { numRuns: 30 }
    )
  })
})
