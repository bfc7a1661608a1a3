import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { fileFor } from '../../src/grade/file-for.ts'
import { seal } from '../../src/grade/seal.ts'
import { folderWith } from '../dev/folder.ts'
import { honest, newKey } from './handed-in.ts'

it('a new submission replaces a file only if it has all labs of that file', async () => {
  const base = join(folderWith({ 'ada-2.quorate': 'damaged' }), 'ada')
  const submission = await honest('ada', (bare) => ({ ...bare, labs: ['memcached'] }))
  writeFileSync(`${base}.quorate`, seal(submission, newKey()))
  expect(await fileFor(base, ['concepts', 'memcached'])).toBe(`${base}.quorate`)
  expect(await fileFor(base, ['concepts'])).toBe(`${base}-3.quorate`)
})
