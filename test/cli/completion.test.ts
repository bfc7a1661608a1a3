import { describe, expect, it } from 'vitest'
import { commands } from '../../src/cli/commands.ts'
import { parseCommandLine } from '../../src/cli/completion/command-line.ts'
import { escapeForBash, expandTyped, joinPieces } from '../../src/cli/completion/quoting.ts'
import { globalOptions } from '../../src/cli/global-options.ts'

const table = { commands, globalOptions }

/** The completions at the end of a line: the candidates, or the name of a value. */
const at = (...words: string[]) => {
  const { completion, prefix } = parseCommandLine(table, words)
  return (
    prefix + (completion.kind === 'value' ? completion.name : completion.choices.map(({ value }) => value).join(' '))
  )
}

describe('the end of a command line', () => {
  it('can be every command that is not hidden', () => {
    const shown = commands.filter(({ hidden }) => !hidden).map(({ syntax }) => syntax.split(' ')[0])
    expect(at('')).toBe(shown.join(' '))
    expect(at('--json', '')).toBe(shown.join(' '))
  })

  it.each([
    [['check', ''], 'lab'],
    [['check', 'ntp', ''], 'lab'],
    [['hint', 'memcached', ''], 'task'],
    [['hint', 'memcached', 'install', ''], ''],
    [['exec', ''], 'node|all'],
    [['exec', 'all', '--', 'ls', '--'], ''],
    [['snapshot', ''], 'save list restore delete'],
    [['snapshot', 'restore', ''], 'snapshot'],
    [['snapshot', 'save', ''], 'name'],
    [['lint', ''], 'dir'],
    [['up', ''], ''],
    [['--lang', ''], 'en zh-CN'],
    [['labs', '--lang=z'], '--lang=en zh-CN'],
    [['check', '--junit', ''], 'file'],
    [['check', '--junit=out'], '--junit=file'],
    [['check', '--junit', 'out.xml', ''], 'lab'],
    [['check', '--all', ''], 'lab'],
    [['up', '--size', ''], 'small full'],
    [['quiz', 'ntp', '--answer', 'a=1', 'b=2', ''], 'id=value'],
    [['bogus', ''], '']
  ])('after %j is %j', (words, expected) => {
    expect(at(...words)).toBe(expected)
  })

  it('can be every option of its command and those of all', () => {
    const options = at('check', '--').split(' ')
    for (const name of ['--all', '--junit', '--json', '--course', '--no-color', '--help'])
      expect(options).toContain(name)
    expect(options).not.toContain('--prefix')
  })

  it('knows the options before it', () => {
    expect(parseCommandLine(table, ['--course', 'mine', 'read', '']).options.get('--course')).toBe('mine')
    expect(parseCommandLine(table, ['read', '--course=a=b', '']).options.get('--course')).toBe('a=b')
  })
})

describe('a typed word', () => {
  const environment = { HOME: '/home/a', W: 'my work' }
  it.each([
    ['~/course', '/home/a/course'],
    ['my\\ course', 'my course'],
    ["'it is'\\''s", "it is's"],
    ['"$W/${W}" ', 'my work/my work '],
    ['"open \\"quo', 'open "quo'],
    ["'$W", '$W'],
    ['$(touch x)`id`', '$(touch x)`id`']
  ])('%j stands for %j, and nothing is run', (typed, plain) => {
    expect(expandTyped(typed, environment)).toBe(plain)
  })

  it('is completed in bash as a shell would read it again', () => {
    const name = `a $(id) "b" 'c' \`d\``
    for (const [typed, close] of [
      ['', ''],
      ["'a", "'"],
      ['"a', '"']
    ] as const) {
      const mark = typed.slice(0, 1)
      expect(expandTyped(mark + escapeForBash(name, typed) + close, {})).toBe(name)
    }
    expect(escapeForBash('周一', '')).toBe('周一')
  })

  it('that bash cut at its signs is put together again', () => {
    expect(joinPieces(['labs', '--lang', '=', 'z'])).toEqual(['labs', '--lang=z'])
    expect(joinPieces(['--lang', '='])).toEqual(['--lang='])
    expect(joinPieces(['read', ''])).toEqual(['read', ''])
  })
})
