import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import iconv from 'iconv-lite'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createStudentFinder, createStudentGuesser, parseRoster } from '../../src/grading/gradebook/roster.ts'
import { parseTable, readTable, readTables } from '../../src/grading/table/table-file.ts'
import { workbookOf } from './workbook.ts'

const read = (content: string | Uint8Array, named?: string) =>
  parseRoster([parseTable('class.csv', Buffer.from(content as string))], named)

/** The ids and names of a list. */
const listed = (content: string | Uint8Array) => read(content).students.map(({ student, name }) => [student, name])

describe('the list of a class', () => {
  it.each([
    ['of our own', 'student,name,email\nk7,Zoë Lang,z@x.example\nk8,Bo Ek,b@x.example\n'],
    ['with a number for each line', 'ID,Student ID,Name\n1,k7,Zoë Lang\n2,k8,Bo Ek\n'],
    ['with names in the column «Student»', 'Student,Student ID,Email\nZoë Lang,k7,z@x.example\nBo Ek,k8,b@x.example\n'],
    [
      'of Blackboard',
      '"Last Name","First Name","Username","Student ID","Last Access"\n"Lang","Zoë","zlang","k7",""\n"Ek","Bo","bek","k8",""\n'
    ],
    [
      'of Moodle in French',
      "Prénom,Nom,Numéro d'identification,Adresse de courriel\nZoë,Lang,k7,z@x.example\nBo,Ek,k8,b@x.example\n"
    ],
    [
      'of Moodle where nobody has an ID number',
      'First name,Last name,ID number,Email address\nZoë,Lang,,k7\nBo,Ek,,k8\n'
    ],
    [
      'of Gradescope, without its teachers',
      'First Name,Last Name,SID,Email,Role\nZoë,Lang,k7,z@x.example,Student\nAnn,Ford,p1,a@x.example,Instructor\nBo,Ek,k8,b@x.example,Student\n'
    ],
    [
      'of ILIAS, without its teachers',
      'Rolle/Status,Benutzername,Vorname,Nachname\nKursmitglied,k7,Zoë,Lang\nKursadministrator,p1,Ann,Ford\nKursmitglied,k8,Bo,Ek\n'
    ],
    ['of Brightspace', 'OrgDefinedId,Last Name,First Name,End-of-Line Indicator\n#k7,Lang,Zoë,#\n#k8,Ek,Bo,#\n'],
    ['of a Chinese platform', '序号,学生姓名,学号/工号\n1,Zoë Lang,k7\n2,Bo Ek,k8\n'],
    [
      'of Google Classroom',
      'Last Name,First Name,Email Address,Essay\nDate,,,2026-01-05\nPoints,,,100\nLang,Zoë,k7,88\nEk,Bo,k8,\n'
    ],
    [
      'of GitHub Classroom',
      '"identifier","github_username","github_id","name"\n"k7","zo","1","Zoë Lang"\n"k8","bo","2","Bo Ek"\n'
    ],
    ['under a title', 'Seminar: clusters, 2026;;\n;;\nMatrikel-Nr.;Name\nk7;Zoë Lang\nk8;Bo Ek\n'],
    [
      'above a sum and the date of the export',
      'Student No,Name,Credits\nk7,Zoë Lang,5\nk8,Bo Ek,5\nTotal,,10\nExported: 2026-03-01,,\n'
    ],
    ['with a student in two sections', 'Student ID,Name,Section\nk7,Zoë Lang,A\nk8,Bo Ek,A\nk7,Zoë Lang,B\n'],
    ['with the separator in a line of its own', 'sep=;\r\nstudent;name\r\nk7;Zoë Lang\r\nk8;Bo Ek\r\n'],
    ['with spaces after commas', 'Student ID, Name, Group\nk7, "Zoë Lang", "A, B"\nk8, "Bo Ek", C\n'],
    ['with ids that a program took for numbers', 'Student ID,Name\n7.0,Zoë Lang\n8.0,Bo Ek\n', '7', '8'],
    ['with bars between its cells', 'Student ID|Name\nk7|Zoë Lang\nk8|Bo Ek\n'],
    ['as Excel writes it in western Europe', Buffer.from('student;name\r\nk7;Zoë Lang\r\nk8;Bo Ek\r\n', 'latin1')]
  ])('%s is read', (_, content, first = 'k7', second = 'k8') => {
    expect(listed(content)).toEqual([
      [first, 'Zoë Lang'],
      [second, 'Bo Ek']
    ])
  })

  it('of Canvas has neither its points, nor its test student, and guests by their login', () => {
    const text =
      'Student,ID,SIS User ID,SIS Login ID,Section,Essay (7)\n,,,,,Manual Posting\n    Points Possible,,,,,10\n' +
      '"Lang, Zoë",901,k7,z@x.example,A,9\n"Ek, Bo",902,,b@x.example,A,\n' +
      `"Student, Test",903,,${'0a'.repeat(20)},A,\n`
    expect(listed(text)).toEqual([
      ['k7', 'Lang, Zoë'],
      ['b@x.example', 'Ek, Bo']
    ])
  })

  it.each([
    ['gb18030', '学号,姓名', ['王伟']],
    ['gb18030', 'student,name', ['王伟', '李娜', '张梓涵']],
    ['cp949', 'student,name', ['김민준', '이서연']],
    ['cp1251', 'student,name', ['Иванов']],
    ['cp1250', 'student,name', ['Łukasz Wójcik', 'Michał Wiśniewski']]
  ])('in %s with the columns %s is read, and says so', (encoding, header, names) => {
    const text = [header, ...names.map((name, index) => `BM${index},${name}`)].join('\r\n')
    const table = parseTable('class.csv', iconv.encode(text, encoding))
    expect(table.guessed?.encoding).toBe(encoding)
    expect(parseRoster([table]).students.map(({ name }) => name)).toEqual(names)
  })

  it('in a workbook is read from the sheet that has it, and no platform gets one', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-roster-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const path = join(folder, 'class.xlsx')
    const rows = [['Class of 2026'], ['Student ID', 'Name'], [20230012345, 'Zoë Lang']]
    await writeFile(path, workbookOf([['Notes']], rows))
    expect(parseRoster(await readTables(path)).students).toEqual([{ student: '20230012345', name: 'Zoë Lang' }])
    await expect(readTable(path)).rejects.toThrow(expect.objectContaining({ code: 'table-kind' }))
  })

  it('in which no column is known names its columns, and is read by the one that is named', () => {
    const text = 'Key;Person\nk7;Zoë Lang\n'
    expect(() => read(text)).toThrow(expect.objectContaining({ code: 'roster-column' }))
    expect(read(text, 'key').students).toEqual([{ student: 'k7' }])
    expect(() => read(text, 'Kye')).toThrow(expect.objectContaining({ code: 'roster-column' }))
  })

  it.each([
    ['empty', '', 'table-empty'],
    ['a web page', '<html><table></table>', 'table-kind'],
    ['a workbook of an old Excel', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0), 'table-kind']
  ])('that is %s is refused by what it is', (_, content, code) => {
    expect(() => read(content)).toThrow(expect.objectContaining({ code }))
  })
})

describe('a student', () => {
  const students = [
    { student: '123', name: 'Ann Ford', email: 'ann@x.example', username: 'aford' },
    { student: '7', name: 'Bo Ek', email: 'both@x.example', username: '123' },
    { student: '8', name: 'Cy Ek', email: 'both@x.example' }
  ]
  const find = createStudentFinder(students)

  it('is known by number, login, address and name', () => {
    for (const typed of ['123', 'AFORD', 'ann@x.example', 'Ann Ford']) expect(find(typed)).toBe(students[0])
  })

  it('is not known by what two have, and a number goes before a login', () => {
    expect(find('both@x.example')).toBeUndefined()
    expect(find('123')).toBe(students[0])
  })

  it('is the likely one if only zeros differ', () => {
    const likely = createStudentGuesser(students)
    expect([likely('000123'), likely('1230')]).toEqual(['123', undefined])
  })
})

describe('lines of a list that are no students of the class', () => {
  it('are left out and named: who has dropped the course, and a sum', () => {
    const { students, leftOut } = read(
      'Student ID,Name,Reg Status\nk7,Zoë,Registered\nk8,Bo,Dropped\nTotal enrolled: 1\n'
    )
    expect(students.map(({ student }) => student)).toEqual(['k7'])
    expect(leftOut).toEqual(['k8 Bo (Dropped)', 'Total enrolled: 1'])
  })

  it('are not enough: a list with nothing below the names of its columns is refused', () => {
    expect(() => read('student,name\n')).toThrow(expect.objectContaining({ code: 'roster-empty' }))
  })
})
