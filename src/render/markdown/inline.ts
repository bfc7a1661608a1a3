import type { MarkedToken, Token } from 'marked'
import { createLink } from '../terminal/link.ts'
import type { Tone } from '../terminal/paint.ts'
import { hardBreak, type Span } from '../terminal/wrap.ts'

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: '\u00a0' }

/** Removes control characters except line feeds and tabs. */
export const removeControls = (text: string): string => text.replace(/(?![\n\t])\p{Cc}/gu, '')

/** marked leaves named entities (`&amp;`) unchanged, and decodes numeric entities, which may be control characters. */
const decoded = (text: string): string =>
  removeControls(text.replace(/&(\w+);/g, (whole, name: string) => entities[name] ?? whole))

/** After bold text that ends with Chinese punctuation, Markdown needs a space that should not be shown. */
const withoutNeededSpace = (text: string, before: Token | undefined): string =>
  before?.type === 'strong' && /[，。；：！？]\*\*$/.test(before.raw) ? text.replace(/^ /, '') : text

/** If a link's text looks like an address but differs from the real target, the target has to be shown. */
const looksLikeAddress = (text: string): boolean => /^(?:https?:\/\/|www\.|mailto:)/i.test(text.trim())

/** Narrows the type of tokens, which is safe because no extensions of marked are used. */
export const narrowTokens = (tokens: readonly Token[]): readonly MarkedToken[] => tokens as readonly MarkedToken[]

/**
 * Turns inline Markdown into styled text.
 * @param links whether the terminal supports hyperlinks; if not, addresses follow their texts
 */
export const renderSpans = (tokens: readonly Token[], links: boolean, tones: readonly Tone[] = []): readonly Span[] =>
  narrowTokens(tokens).flatMap((token, index): readonly Span[] => {
    switch (token.type) {
      case 'strong':
        return renderSpans(token.tokens, links, [...tones, 'strong'])
      case 'em':
        return renderSpans(token.tokens, links, [...tones, 'emphasis'])
      case 'del':
        return renderSpans(token.tokens, links, [...tones, 'quiet'])
      case 'codespan':
        return [{ text: token.text, tones: [...tones, 'accent'] }]
      case 'link': {
        const text = renderSpans(token.tokens, links, [...tones, 'accent'])
        const link = createLink(token.href)
        if (link === undefined) return text
        const isSame = token.href.replace(/^mailto:/, '') === token.text
        const isVisible = isSame || (links && !looksLikeAddress(token.text))
        const shown = links ? text.map((span) => ({ ...span, link })) : text
        return isVisible ? shown : [...shown, { text: ` (${token.href})`, tones }]
      }
      case 'image':
        return [{ text: token.text, tones }]
      case 'br':
        return [{ text: hardBreak, tones }]
      case 'html':
        return token.text.startsWith('<!--') ? [] : [{ text: token.text, tones: [...tones, 'quiet'] }]
      case 'text':
        return token.tokens === undefined
          ? [{ text: withoutNeededSpace(decoded(token.text), tokens[index - 1]), tones }]
          : renderSpans(token.tokens, links, tones)
      case 'escape':
        return [{ text: token.text, tones }]
      default:
        return [{ text: token.raw, tones }]
    }
  })
