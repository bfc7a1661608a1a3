import { withOwnCommands } from '../i18n/invocation.ts'
import type { Locale, LocalizedText, Messages } from '../i18n/messages.ts'
import { fillPlaceholders, type Values } from './variables.ts'

/** A localization has the program's messages and a course's texts in one language, with a learner's values. */
export class Localization {
  readonly messages: Messages
  readonly locale: Locale
  readonly values: Values

  constructor({ messages, locale, values }: Pick<Localization, 'messages' | 'locale' | 'values'>) {
    this.messages = messages
    this.locale = locale
    this.values = values
  }

  /** Returns a text of the course. `more` has values that only this text needs. */
  text(text: LocalizedText, more: Values = {}): string {
    return fillPlaceholders(withOwnCommands(text[this.locale]), { ...this.values, ...more })
  }
}
