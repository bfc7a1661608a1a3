import { stripControl } from '../../base/text/control.ts'

/** Markup is HTML that is safe to put into a page. */
export class Markup {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

type MarkupValue = string | number | undefined | Markup | readonly MarkupValue[]

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
  '`': '&#96;'
}

const escaped = (text: string): string =>
  stripControl(text).replace(/[&<>"'`]/g, (character) => entities[character] ?? '')

/** Returns the text of some HTML that has no elements. */
export const unescapeText = ({ text }: Markup): string =>
  text.replace(/&#?\w+;/g, (entity) => Object.keys(entities).find((sign) => entities[sign] === entity) ?? entity)

const written = (part: MarkupValue): string => {
  if (part === undefined) return ''
  if (part instanceof Markup) return part.text
  return typeof part === 'object' ? part.map(written).join('') : escaped(String(part))
}

/** Builds HTML. Values are escaped for contents and quoted attributes, unless they are markup already. */
export const html = (texts: TemplateStringsArray, ...parts: readonly MarkupValue[]): Markup =>
  new Markup(texts.map((text, index) => text + written(parts[index])).join(''))

/** Renders a text of the course, with the parts between backticks as code. */
export const markCode = (text: string): Markup =>
  html`${text.split('`').map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part))}`
