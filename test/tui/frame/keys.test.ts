import type { Key } from 'ink'
import { describe, expect, it } from 'vitest'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { drawKeys } from '../../../src/tui/frame/Frame.tsx'
import { bindings, decodeKeys, encodeKeys, findCommand, listBindings } from '../../../src/tui/frame/keys.ts'
import { leastSize } from '../../../src/tui/frame/layout.ts'

const none: Key = {
  upArrow: false,
  downArrow: false,
  leftArrow: false,
  rightArrow: false,
  pageDown: false,
  pageUp: false,
  home: false,
  end: false,
  return: false,
  escape: false,
  ctrl: false,
  shift: false,
  tab: false,
  backspace: false,
  delete: false,
  meta: false,
  super: false,
  hyper: false,
  capsLock: false,
  numLock: false
}

describe('the table of keys', () => {
  it('gives each key at most one command at a place', () => {
    for (const place of ['course', 'lab', 'quiz', 'shell', 'snapshots', 'setup', 'scene', 'faults'] as const) {
      const keys = bindings
        .filter(({ scopes }) => scopes.includes(place))
        .flatMap((binding) => Object.keys(binding.keys))
      expect(keys).toEqual([...new Set(keys)])
    }
  })

  it('tells a command its direction or controller', () => {
    expect(findCommand('lab', 'k')).toEqual({ command: 'move', argument: -1 })
    expect(findCommand('lab', '3')).toEqual({ command: 'shell', argument: 2 })
  })

  it('has other keys in the course than in a lab', () => {
    expect(findCommand('course', 'q')).toEqual({ command: 'leave', argument: 0 })
    expect(findCommand('lab', 'q')).toEqual({ command: 'back', argument: 0 })
    expect(findCommand('course', 'escape')).toBeUndefined()
    expect(findCommand('course', 'h')).toBeUndefined()
    expect(findCommand('lab', 'constructor')).toBeUndefined()
  })
})

it('the last row names the arrow keys in a terminal that has only ASCII', () => {
  expect(drawKeys('lab', en, 80, createPaint(false, false), ['section'])).toMatch(/^Left Right /)
})

describe('the page of all keys', () => {
  it.each([en, zhCN])('says what each of them does, uncut, in the narrowest window (%#)', (messages) => {
    const paint = createPaint(false, true)
    for (const place of ['course', 'lab', 'quiz', 'shell', 'snapshots', 'setup', 'scene', 'faults'] as const) {
      const shown = listBindings(place, paint)
      const width = Math.max(...shown.map((binding) => measureWidth(binding.shown)))
      const texts = shown.map(({ command }) => messages.tui.keys[command].long)
      expect(texts.filter((text) => width + 2 + measureWidth(text) > leastSize.columns)).toEqual([])
    }
  })
})

describe('input from the terminal', () => {
  it('is one key where it has a name', () => {
    expect(decodeKeys('', { ...none, upArrow: true })).toEqual(['up'])
    expect(decodeKeys('\r', { ...none, return: true })).toEqual(['return'])
    expect(decodeKeys('c', { ...none, ctrl: true })).toEqual(['ctrl+c'])
  })

  it('is several keys where they came together', () => {
    expect(decodeKeys('jj\rq\t\u0003', none)).toEqual(['j', 'j', 'return', 'q', 'tab', 'ctrl+c'])
  })

  it('is nothing where Alt was held', () => {
    expect(decodeKeys('q', { ...none, meta: true })).toEqual([])
  })
})

describe('keys that are handed on', () => {
  it('are the bytes that a terminal sent', () => {
    expect(encodeKeys(['l', 's', ' ', '控', 'return', 'up', 'ctrl+c', 'ctrl+]', 'tab', 'backspace']).toString()).toBe(
      'ls 控\r\u001b[A\u0003\u001d\t\u007f'
    )
  })
})

describe('the line of keys', () => {
  it.each([
    ['en', en],
    ['zh-CN', zhCN]
  ])('has as many whole entries as fit, and always the one for all keys, in %s', (_, messages) => {
    const paint = createPaint(false, true)
    for (let columns = 40; columns <= 160; columns += 1) {
      const row = drawKeys('lab', messages, columns, paint)
      expect(measureWidth(row)).toBeLessThanOrEqual(columns)
      const shown = row.split('  ')
      const all = drawKeys('lab', messages, 1000, paint).split('  ')
      expect(shown).toEqual([...all.slice(0, shown.length - 1), all.at(-1)])
    }
  })

  it('cuts a first entry that is longer than the window', () => {
    const row = drawKeys('lab', en, 60, createPaint(false, true), [{ command: 'section', words: 'go on '.repeat(20) }])
    expect(row).toMatch(/^←→ go on .*… {2}\? all keys$/)
    expect(measureWidth(row)).toBeLessThanOrEqual(60)
  })
})
