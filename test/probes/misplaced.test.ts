import { mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { execaSync } from 'execa'
import { describe, expect, it, onTestFinished } from 'vitest'
import { decodeSetup } from '../../src/probes/setup/setup.ts'

const isNamedAfter = (change: (read: string, other: string) => void) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-misplaced-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [read, other] = [join(folder, 'read.conf'), join(folder, 'other.conf')]
  writeFileSync(read, 'pool debian\n')
  writeFileSync(other, 'server lab\n')
  change(read, other)
  utimesSync(read, 1000, 1000)
  const { stdout } = execaSync('perl', ['src/probes/setup/read-misplaced.pl', `clock ${read} : ${other}`])
  return decodeSetup(stdout).some(([kind, path]) => kind === 'misplaced' && path === other)
}

describe.runIf(process.platform === 'linux')('a file at the path of another distribution', () => {
  it('is named', () => expect(isNamedAfter(() => undefined)).toBe(true))

  it.each<[string, Parameters<typeof isNamedAfter>[0]]>([
    ['it has only comments', (_, other) => writeFileSync(other, '# server lab\n')],
    ['the right file includes it', (read, other) => writeFileSync(read, `include ${other}\n`)],
    ['the right file is newer', (_, other) => utimesSync(other, 10, 10)],
    [
      'it is a link to the right file',
      (read, other) => {
        rmSync(other)
        symlinkSync(read, other)
      }
    ]
  ])('is not named if %s', (_, change) => expect(isNamedAfter(change)).toBe(false))
})
