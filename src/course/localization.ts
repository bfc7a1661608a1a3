import { withOwnCommands } from '../i18n/invocation.ts'
import type { Locale, LocalizedText, Messages } from '../i18n/messages.ts'
import { fill, type Values } from './variables.ts'

/** One language: the program's own messages, and the texts of a course with a learner's values in them. */
export class Localization {
  readonly messages: Messages
  readonly locale: Locale
  readonly values: Values

  constructor({ messages, locale, values }: Pick<Localization, 'messages' | 'locale' | 'values'>) {
    this.messages = messages
    this.locale = locale
    this.values = values
  }

  /** A text of the course; `more` are values that only this text needs. */
  text(text: LocalizedText, more: Values = {}): string {
    return fill(withOwnCommands(text[this.locale]), { ...this.values, ...more })
  }
}
