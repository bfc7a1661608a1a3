import { execFileSync } from 'node:child_process'
import { readFileSync, truncateSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { Interrupted } from '../../src/base/errors.ts'
import { getMaxBytes, readNamedFile, sizeLimits } from '../../src/base/files/in-file.ts'
import { withInputs } from '../../src/grading/gradebook/inputs.ts'
import { readTables } from '../../src/grading/table/table-file.ts'
import { en } from '../../src/i18n/en/index.ts'
import { writeZip } from '../grading/zip.ts'
import { folderWith } from '../support/folder.ts'

const makePipe = (name = 'pipe'): string => {
  const pipe = join(folderWith({}), name)
  execFileSync('mkfifo', [pipe])
  return pipe
}

const tooLarge = { code: 'file-too-large' }

describe('a named file', () => {
  it('is read up to its limit, and refused above it', async () => {
    const [file, most] = [join(folderWith({ a: '' }), 'a'), getMaxBytes('adjustments')]
    truncateSync(file, most)
    expect((await readNamedFile(file, 'adjustments')).length).toBe(most)
    truncateSync(file, most + 1)
    await expect(readNamedFile(file, 'adjustments')).rejects.toMatchObject(tooLarge)
  })

  it.each([
    ['missing', 'there is no such file'],
    ['.', 'it is a folder']
  ])('such as «%s» is refused with its cause', async (name, cause) => {
    const error = await readNamedFile(join(folderWith({}), name), 'table').catch((thrown) => thrown)
    expect(error.render(en).message).toContain(cause)
  })

  it('is refused if it never ends', async () => {
    await expect(readNamedFile('/dev/zero', 'adjustments')).rejects.toMatchObject(tooLarge)
  })

  it('may be a pipe, and a signal ends the wait for a silent pipe', async () => {
    const [pipe, stop] = [makePipe(), new AbortController()]
    await using _writer = await open(pipe, 'r+')
    const reading = readNamedFile(pipe, 'table', stop.signal)
    stop.abort()
    await expect(reading).rejects.toBeInstanceOf(Interrupted)
  })

  it('is no pipe if it is an archive', async () => {
    await expect(withInputs([makePipe('a.zip')], [], async () => 0)).rejects.toMatchObject(tooLarge)
  })

  it('is refused if it is a workbook that unpacks to more than its limit', async () => {
    const book = await writeZip(join(folderWith({}), 'r.xlsx'), [
      ['xl/workbook.xml', Buffer.alloc(getMaxBytes('unpackedWorkbook') + 1)]
    ])
    await expect(readTables(book)).rejects.toMatchObject(tooLarge)
  })

  it('is refused if it is a table with more rows than any class has', async () => {
    const table = join(folderWith({ 'r.csv': 'a\n'.repeat(100_001) }), 'r.csv')
    await expect(readTables(table)).rejects.toMatchObject({ code: 'table-too-long' })
  })

  it.each(['commands.md', 'commands.zh-CN.md'])('has its limit stated in %s', (page) => {
    const text = readFileSync(join('docs/reference', page), 'utf8')
    for (const limit of Object.values(sizeLimits))
      expect(text).toContain(limit > 1024 ? ` ${limit / 1024} GiB` : ` ${limit} MiB`)
  })
})

it('a folder and an archive of submissions skip the same files of systems and editors', async () => {
  const names = [
    's1.quorate',
    'a/Thumbs.db',
    'desktop.ini',
    '__MACOSX/s1.quorate',
    '._s1.quorate',
    's1.quorate~',
    '~$r.xlsx'
  ]
  const folder = folderWith(Object.fromEntries(names.map((name) => [name, 'x'])))
  const archive = await writeZip(
    join(folderWith({}), 'a.zip'),
    names.map((name) => [name, Buffer.from('x')])
  )
  const found = await withInputs([folder, archive], [], async ({ files }) => files.map((file) => basename(file)))
  expect(found).toEqual(['s1.quorate', 's1.quorate'])
})
