import { execFileSync } from 'node:child_process'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { stripShellComments } from '../../../../src/authoring/proofs/recording/comments.ts'
import { needsLinux } from '../../../support/programs.ts'

const commands = fc.array(
  fc.constantFrom(
    'echo a#b',
    'echo "a # b"',
    "echo 'a\n# b\n\nc'",
    'echo \\ #a',
    'echo $# $((16#f))',
    '{ cat <<E\n# data\n\na # b\nE\n}',
    'echo "$(cat <<E\n# data\nE\n)"',
    'echo a \\\n# ends the command\necho b'
  ),
  { minLength: 1, maxLength: 5 }
)

describe('a script without comments', () => {
  it('is the same whatever comments and empty lines stand between its commands', async () => {
    const comment = fc.constantFrom('\n', '\n\n', " # it's so\n", '\n  # a # b\n')
    await fc.assert(
      fc.property(commands, comment, (lines, between) => {
        expect(stripShellComments(lines.join(between) + between)).toBe(stripShellComments(lines.join('\n')))
      }),
      { seed: 1 }
    )
  })

  it('prints the same in Bash', needsLinux(), async () => {
    const run = (script: string) => execFileSync('bash', ['-c', script], { encoding: 'utf8' })
    for (const lines of await fc.sample(commands, { seed: 1, numRuns: 20 })) {
      const script = lines.join(' # why\n')
      expect(run(stripShellComments(script))).toBe(run(script))
    }
  })

  it.each(['#!/bin/bash -e\ntrue', '#!/usr/bin/python3\n# a\nx = 1\n', '# a\nif "\n'])('keeps all of %j', (script) => {
    expect(stripShellComments(script)).toBe(script)
  })
})
