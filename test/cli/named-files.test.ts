import { linkSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import type { QuorateError } from '../../src/base/errors.ts'
import { commands } from '../../src/cli/commands.ts'
import type { CommandDefinition, NamedFile } from '../../src/cli/definition.ts'
import { requireSeparateOutputs } from '../../src/cli/named-files.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'

/** The course lies among an instructor's other files. The result is the code of the refusal. */
const judge = (uses: Partial<Record<NamedFile['use'], readonly string[]>>): Promise<string | undefined> => {
  const names = [
    'course.yaml',
    '01-a/lab.yaml',
    'r.csv',
    'shared.yaml',
    'old.csv',
    'in/s1.quorate',
    'in/old.csv',
    'home/journal.jsonl'
  ]
  const folder = folderWith(Object.fromEntries(names.map((name) => [name, 'x'])))
  writeFileSync(join(folder, 'in/renamed'), gzipSync('x'))
  linkSync(join(folder, 'r.csv'), join(folder, 'hard'))
  for (const [link, target] of Object.entries({
    soft: 'r.csv',
    linked: 'in',
    dangling: 'new.csv',
    '01-a/quiz.yaml': '../shared.yaml'
  }))
    symlinkSync(target, join(folder, link))
  // Inputs are named by absolute paths, and outputs by relative paths.
  const files = (['read', 'write', 'fill'] as const).flatMap((use) =>
    (uses[use] ?? []).map((name) => {
      const path = name.startsWith('/') ? name : join(use === 'read' ? folder : relative('.', folder), name)
      return { name: '--out', path, use }
    })
  )
  const home = locateHome({ QUORATE_HOME: join(folder, 'home') })
  return Promise.try(() => requireSeparateOutputs(files, { courseFolder: folder, home })).then(
    () => undefined,
    (error: QuorateError) => error.code
  )
}

describe('an output', () => {
  it.each([
    ...['r.csv', 'soft', 'hard', 'in', 'in/s1.quorate', 'linked/s1.quorate', 'in/renamed'],
    ...['course.yaml', '01-a/lab.yaml', 'shared.yaml', 'home/journal.jsonl']
  ])('does not overwrite the input %s', async (output) => {
    expect(await judge({ read: ['r.csv', 'in'], write: [output] })).toBe('output-over-input')
  })

  it.each(['new.csv', 'old.csv', 'in/old.csv', 'in/new.csv', 'missing/new.csv'])('may be %s', async (output) => {
    expect(await judge({ read: ['r.csv', 'in', '.'], write: [output] })).toBeUndefined()
  })

  it.each([
    { write: ['new.csv', 'NEW.csv'] },
    { write: ['new.csv', 'dangling'] },
    { write: ['in/new.csv', 'linked/new.csv'] },
    { write: ['soft'], fill: ['r.csv'] }
  ])('does not share its file with another output: %j', async (uses) => {
    expect(await judge(uses)).toBe('outputs-same-file')
  })

  it('may share a device with another output, and a filled table may be the roster', async () => {
    expect(await judge({ write: ['/dev/null', '/dev/null'], read: ['r.csv'], fill: ['r.csv'] })).toBeUndefined()
  })
})

it('only the known inputs among the options with a file are not marked as outputs', () => {
  const listInputs = ({ options = [], subcommands = [] }: CommandDefinition): readonly string[] => [
    ...options
      .filter(({ flags, use }) => /<(?:file|path|dir)/.test(flags) && !use)
      .map(({ flags }) => flags.replace(/ .*/, '')),
    ...subcommands.flatMap(listInputs)
  ]
  expect(new Set(commands.flatMap(listInputs))).toEqual(
    new Set(['--adjustments', '--roster', '--submissions', '--file', '--cert', '--key'])
  )
})
