import type { en } from './en/index.ts'
import type { Locale } from './locales.ts'

export { type Locale, locales } from './locales.ts'

export type LocalizedText = Readonly<Record<Locale, string>>

type Widened<T> = T extends string
  ? string
  : T extends (...parameters: infer P) => infer R
    ? (...parameters: P) => Widened<R>
    : { readonly [K in keyof T]: Widened<T[K]> }

/** The English catalogue defines this shape, so a text that is missing in another language is a type error. */
export type Messages = Widened<typeof en>

export interface Language {
  readonly locale: Locale
  readonly messages: Messages
}
