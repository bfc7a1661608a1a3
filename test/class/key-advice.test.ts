import { expect, it } from 'vitest'
import { withKeyAdvice } from '../../src/class/exam/key-advice.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { Messages } from '../../src/i18n/messages.ts'
import { zhCN } from '../../src/i18n/zh-CN/index.ts'

const rewrite = (text: string, messages: Messages = en) => withKeyAdvice(text, messages)

it.each([
  ['To bring it back: quorate undo', 'To bring it back: press U'],
  ['Run: quorate up', 'Press u'],
  ['To see why: quorate check a b. To roll back: quorate reset', 'To see why: press Enter. To roll back: press R'],
  ['Run: quorate doctor --fix. Nothing is lost.', 'Ask your instructor: press ! Nothing is lost.'],
  ['Run: quorate exec controller1 -- passwd', 'Run: controller1# passwd'],
  ['The partition is quorate again.', 'The partition is quorate again.']
])('on the desk of an exam, «%s» reads «%s»', (text, advice) => {
  expect(rewrite(text)).toBe(advice)
})

/** Any parameter of a text can be read, called, spread and printed. */
const anything: unknown = new Proxy(() => 'x', {
  get: (_, key) => (key === Symbol.toPrimitive ? () => 1 : key === Symbol.iterator ? function* () {} : anything),
  apply: () => anything
})

const listTexts = (value: unknown): string[] => {
  if (typeof value === 'string') return [value]
  if (value === anything || value === null || value === undefined) return []
  if (typeof value !== 'function') return Object.values(value).flatMap(listTexts)
  try {
    return listTexts(value(anything, anything))
  } catch {
    return []
  }
}

it.each([en, zhCN])('no text of a catalogue advises a command of Quorate there', (messages) => {
  const command = new RegExp(`(?<![\\w./-])quorate (?:${Object.keys(messages.cli.commands).join('|')})(?![\\w-])`)
  const advising = listTexts(messages).filter((text) => command.test(text))
  expect(advising.length).toBeGreaterThan(200)
  expect(advising.map((text) => rewrite(text, messages)).filter((text) => command.test(text))).toEqual([])
})
