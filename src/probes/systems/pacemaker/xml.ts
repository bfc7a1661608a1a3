import { XMLParser, XMLValidator } from 'fast-xml-parser'

/** Pacemaker's XML documents have no text between elements. */
export interface Element {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: readonly Element[]
}

const maxLength = 400_000
const maxDepth = 40

/** The parser does not expand a document's own entities, because hostile entities could use up the memory. */
const parser = new XMLParser({
  preserveOrder: true,
  ignoreAttributes: false,
  attributeNamePrefix: '',
  parseAttributeValue: false,
  parseTagValue: false,
  processEntities: false,
  ignoreDeclaration: true,
  ignorePiTags: true,
  maxNestedTags: maxDepth
})

const predefined: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

const decode = (text: string): string =>
  text.replace(/&(?:(amp|lt|gt|quot|apos)|#(\d{1,7})|#x([0-9a-fA-F]{1,6}));/g, (whole, name, decimal, hexadecimal) => {
    if (typeof name === 'string') return predefined[name] ?? whole
    const code = typeof decimal === 'string' ? Number(decimal) : Number.parseInt(String(hexadecimal), 16)
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole
  })

/**
 * The cache holds this many documents, which together are no longer than the longest allowed document. The three
 * controllers have the same configuration, several probes read it, and it seldom changes. Elements take up to forty
 * times the memory of their text.
 */
const maxCached = 8

const cache = new Map<string, Element | undefined>()

const isCacheTooBig = (): boolean =>
  cache.size > maxCached || [...cache.keys()].reduce((characters, { length }) => characters + length, 0) > maxLength

/** Returns the root element of a document, or undefined if the document is incomplete or not well-formed. */
export const readXml = (text: string): Element | undefined => {
  const document = text.trim()
  const element = cache.has(document) ? cache.get(document) : parse(document)
  // The most recently used document comes last.
  cache.delete(document)
  cache.set(document, element)
  for (const oldest of cache.keys()) if (isCacheTooBig()) cache.delete(oldest)
  return element
}

const parse = (document: string): Element | undefined => {
  // Pacemaker's documents have no declarations (`<!…`).
  if (document.length > maxLength || !document.startsWith('<') || document.includes('<!')) return undefined
  try {
    if (XMLValidator.validate(document) !== true) return undefined
    const elements = elementsOf(parser.parse(document))
    return elements.length === 1 ? elements[0] : undefined
  } catch {
    return undefined
  }
}

const elementsOf = (parsed: unknown): readonly Element[] => {
  if (!Array.isArray(parsed)) return []
  return parsed.flatMap((node: unknown): readonly Element[] => {
    if (typeof node !== 'object' || node === null) return []
    const { ':@': attributes, ...content } = node as Readonly<Record<string, unknown>>
    const [entry] = Object.entries(content)
    if (entry === undefined || entry[0].startsWith('#')) return []
    return [{ name: entry[0], attributes: attributesOf(attributes), children: elementsOf(entry[1]) }]
  })
}

const attributesOf = (parsed: unknown): Readonly<Record<string, string>> =>
  typeof parsed === 'object' && parsed !== null
    ? Object.fromEntries(
        Object.entries(parsed).flatMap(([key, value]) => (typeof value === 'string' ? [[key, decode(value)]] : []))
      )
    : {}

export const findChild = (element: Element | undefined, name: string): Element | undefined =>
  element?.children.find((child) => child.name === name)

export const listChildren = (element: Element | undefined, name: string): readonly Element[] =>
  element?.children.filter((child) => child.name === name) ?? []

export const listDescendants = (element: Element | undefined, name: string): readonly Element[] =>
  element?.children.flatMap((child) => [...(child.name === name ? [child] : []), ...listDescendants(child, name)]) ?? []

export const readFlag = (element: Element | undefined, attribute: string): boolean | undefined => {
  const value = element?.attributes[attribute]
  return value === undefined ? undefined : value === 'true' || value === '1'
}
