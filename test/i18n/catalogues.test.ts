import { describe, expect, it } from 'vitest'
import { en } from '../../src/i18n/en/index.ts'
import { chooseLocale } from '../../src/i18n/locale.ts'
import type { Locale } from '../../src/i18n/locales.ts'
import { zhCN } from '../../src/i18n/zh-CN/index.ts'
import { getProbe, probeIds } from '../../src/probes/registry.ts'

/** A parameter object that has whatever is asked of it, as text. */
const anything: unknown = new Proxy(() => anything, {
  get: (_target, key) => {
    if (key === Symbol.toPrimitive) return () => 'x'
    if (key === Symbol.iterator) return undefined
    return key === 'length' ? 1 : anything
  }
})

/** The words within the quotes of a function's source. */
const wordsIn = (source: string): string =>
  [...source.matchAll(/'[^'\n]*'|"[^"\n]*"|`[^`]*`/gu)].map(([text]) => text.replace(/\$\{[^{}]*\}/gu, '')).join(' ')

/** Every text of a catalogue by its path; that of a function is what its source has between quotes. */
const textsOf = (value: unknown, path: string): [string, string][] => {
  if (typeof value === 'string') return [[path, value]]
  if (typeof value === 'function') return [[path, wordsIn(String(value))]]
  if (Array.isArray(value)) return []
  if (typeof value === 'object' && value !== null) {
    return Object.entries(value).flatMap(([key, inner]) => textsOf(inner, `${path}.${key}`))
  }
  return []
}

/** The texts of the systems: names of facts, words for their values, and those of the live view. */
const wordsOfSystems = (locale: Locale) =>
  Object.fromEntries(
    probeIds.map((id) => {
      const { words, live } = getProbe(id)
      return [id, { ...words[locale], live: live?.words[locale] }]
    })
  )

const chinese = /\p{Script=Han}/u

/** The key that switches the language is labelled in the other language, which its user can read. */
const isLanguageKey = (path: string): boolean => path.startsWith('.tui.') && /\.language\./u.test(path)

/** Texts that are the same in every language: signs, units, and words as the programs themselves print them. */
const withoutWords = /^[^\p{L}]*$|^[`\s]*(?:\[y\/N\]|shell|DC|UNCLEAN|non-Primary|UP)[`\s]*$/u

/** Software has its own name, in every language. */
const isSoftware = (path: string, text: string): boolean =>
  path.endsWith(`.${text.toLowerCase()}.live.name`) || path === `.drill.sources.${text.toLowerCase()}`

/** For errors that choose their words by a parameter. */
const chosenParameters: Readonly<Record<string, object>> = {
  'adjustment-form': { why: 'missing' },
  'lab-busy': { pid: 1, command: 'quorate up', since: 'today' },
  'shell-ends': { damage: [] },
  'class-no-screen': { name: 's1', why: 'taken' }
}

describe('the message catalogues', () => {
  it('say every English text in Chinese, too', () => {
    expect(
      textsOf({ ...zhCN, facts: wordsOfSystems('zh-CN') }, '').filter(
        ([path, text]) =>
          !isLanguageKey(path) && !isSoftware(path, text) && !chinese.test(text) && !withoutWords.test(text)
      )
    ).toEqual([])
  })

  it('have no Chinese in English', () => {
    const texts = textsOf({ ...en, facts: wordsOfSystems('en') }, '')
    expect(texts.filter(([path, text]) => !isLanguageKey(path) && chinese.test(text))).toEqual([])
  })

  it('give for every error what happened and what to do', () => {
    for (const catalogue of [en.errors, zhCN.errors]) {
      for (const [code, render] of Object.entries(catalogue)) {
        const given = chosenParameters[code] ?? anything
        const { message, fix } = (render as (parameters: unknown) => { message: string; fix: string })(given)
        expect(message, code).toMatch(/\S/)
        expect(fix, code).toMatch(/\S/)
      }
    }
  })
})

describe('the states of the cluster', () => {
  it.each([
    ['English', en.live, 'en'],
    ['Chinese', zhCN.live, 'zh-CN']
  ] as const)('have different words in %s', (_language, { links, vip }, locale) => {
    const tables = probeIds.flatMap((id) =>
      Object.values(getProbe(id).live?.words[locale] ?? {}).filter((word) => typeof word === 'object')
    )
    expect(tables.length).toBeGreaterThanOrEqual(4)
    for (const states of [links, vip, ...tables]) {
      const words = textsOf(states, '').map(([, text]) => text)
      expect(new Set(words).size, words.join(' | ')).toBe(words.length)
    }
  })
})

describe('the language', () => {
  it('is the one that was asked for, else that of the environment, in POSIX order', () => {
    expect(chooseLocale('zh-CN', { LANG: 'en_US.UTF-8' })).toBe('zh-CN')
    expect(chooseLocale(undefined, { LANG: 'zh_CN.UTF-8' })).toBe('zh-CN')
    expect(chooseLocale(undefined, { LC_ALL: 'C', LANG: 'zh_CN.UTF-8' })).toBe('en')
    expect(chooseLocale(undefined, { LC_MESSAGES: 'zh_CN.UTF-8', LANG: 'de_DE.UTF-8' })).toBe('zh-CN')
    expect(chooseLocale(undefined, {})).toBe('en')
  })
})
