import { expect, it } from 'vitest'
import { codeOf, variablesIn, withoutTexts } from '../../src/dev/proof.ts'

it('a better sentence changes no proof, and everything else does', () => {
  const check = (title: string, size: number) => ({
    checks: [{ id: 'size', title: { en: title, 'zh-CN': title }, expect: { 'galera.clusterSize': size }, on: {} }],
    hints: [{ en: title, 'zh-CN': title }]
  })
  expect(withoutTexts(check('One', 3))).toEqual(withoutTexts(check('Another', 3)))
  expect(withoutTexts(check('One', 3))).not.toEqual(withoutTexts(check('One', 2)))
  expect(withoutTexts(check('One', 3))).toEqual({
    checks: [{ id: 'size', expect: { 'galera.clusterSize': 3 }, on: {} }],
    hints: []
  })
})

it('comments, types and layout of a source file change no proof, and its code and strings do', () => {
  const code = codeOf("export const script = (port: number) => 'ss # all' + port")
  expect(codeOf("/** Sockets. */\nexport const script = (port: 80) =>\n  // One.\n  'ss # all' + port")).toBe(code)
  expect(codeOf("export const script = (port: number) => 'ss # some' + port")).not.toBe(code)
  expect(codeOf("export const script = (port: number) => 'ss # all' + -port")).not.toBe(code)
})

it('a proof depends on the variables that its lab uses, and on the passwords behind their hashes', () => {
  const password = { kind: 'password', length: 16 } as const
  const variables = {
    used: password,
    other: password,
    behind: password,
    hash: { kind: 'mysql-hash', of: 'behind' }
  } as const
  expect(Object.keys(variablesIn(variables, ['echo {{used}} {{vip}}', '{{hash}}']))).toEqual(['used', 'behind', 'hash'])
})
