import { describe, expect, it } from 'vitest'
import { buildProgram, translateCallError } from '../../src/cli/program.ts'
import { loadMessages } from '../../src/i18n/locale.ts'

const messages = await loadMessages('en')

const complaint = (call: string): Promise<string> => {
  const program = buildProgram({
    messages,
    invocation: () => 'quorate',
    columns: () => 80,
    print: () => undefined,
    execute: async () => undefined
  })
  return program.parseAsync(call.split(' '), { from: 'user' }).then(
    () => 'accepted',
    (error) => translateCallError(error, program).render(messages).message
  )
}

describe('a mistyped call', () => {
  it.each([
    ['stauts now', 'There is no command «stauts». Did you mean status?'],
    ['snapshot lsit', 'There is no command «snapshot lsit». Did you mean snapshot list?'],
    ['class opne ada', 'There is no command «class opne». Did you mean class open?'],
    ['class list ada', '«list» takes fewer arguments than it was given.'],
    ['drill api-trouble now', '«drill» takes fewer arguments than it was given.']
  ])('is explained: %s', async (call, expected) => {
    expect(await complaint(call)).toBe(expected)
  })
})
