// A manual grows with each feature. When a limit is reached, delete what is said twice, or move details to another page of
// the reference. Do not shorten sentences: most readers have English as a second language.

import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { isChinese, read } from './pages.ts'

/** Counts as `wc -w` does, so code and the bars of tables count, too. */
const countWords = (files: readonly string[]): number => files.flatMap((file) => read(file).match(/\S+/g) ?? []).length

const guides = globSync('docs/*.md').filter((file) => !isChinese(file) && !/architecture|figures/.test(file))

it('the README and the guides have fewer than 8,500 words', () => {
  expect(guides).not.toEqual([])
  expect(countWords(['README.md', ...guides])).toBeLessThan(8500)
})

it('the rules of grading have at most 2,600 words', () => {
  expect(countWords(['docs/reference/grading.md'])).toBeLessThanOrEqual(2600)
})
