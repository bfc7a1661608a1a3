import { describe, expect, it } from 'vitest'
import { createPaint, supportsUnicode, toAscii } from '../../../src/render/terminal/paint.ts'

describe('painting text for a terminal', () => {
  it('adds nothing where there is no colour', () => {
    expect(createPaint(false, true)('bad', 'no')).toBe('no')
    expect(createPaint(true, true)('bad', 'no')).toBe('\u001b[31mno\u001b[39m')
  })

  it('takes the character set from the variable that POSIX puts first', () => {
    expect(supportsUnicode({ LC_ALL: 'C', LANG: 'C.UTF-8' }, 'linux')).toBe(false)
    expect(supportsUnicode({ LC_ALL: '', LANG: 'zh_CN.utf8' }, 'linux')).toBe(true)
    expect(supportsUnicode({}, 'linux')).toBe(false)
    expect(supportsUnicode({}, 'darwin')).toBe(true)
  })

  it('puts what ASCII has in for what it has not', () => {
    expect(toAscii('✔ «a» → b …仲')).toBe('+ "a" -> b ...?')
  })
})
