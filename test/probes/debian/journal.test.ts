import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readStartErrors } from '../../../src/probes/debian/journal.ts'

/** Starts that failed for a missing user, and then one that worked. */
const journal = readFileSync('test/fixtures/memcached/journal-missing-user.txt', 'utf8')

describe('the journal of a unit', () => {
  it('gives the reason of the last failed start, once', () => {
    const output = journal.slice(0, journal.lastIndexOf('Started '))
    expect(readStartErrors({ output, exitCode: 0 })).toEqual(["can't find the user memcached to switch to"])
  })

  it('gives none after a start that worked', () => {
    expect(readStartErrors({ output: journal, exitCode: 0 })).toEqual([])
  })
})
