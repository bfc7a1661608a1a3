// The library compares each key with all earlier keys, which takes minutes for a large mapping. A set does not.

import { isScalar, parseDocument, visit, YAMLParseError } from 'yaml'

type Options = Parameters<typeof parseDocument>[1]

/** Parses a YAML text. The errors of the document include repeated keys, and are in the order of the text. */
export const parseYamlDocument = (text: string, options: Options = {}) => {
  const document = parseDocument(text, { ...options, prettyErrors: false, logLevel: 'error', uniqueKeys: false })
  visit(document, {
    Map: (_, { items }) => {
      const seen = new Set<unknown>()
      for (const { value, range } of items.map(({ key }) => key).filter((key) => isScalar(key))) {
        const start = range?.[0] ?? 0
        if (seen.has(value))
          document.errors.push(new YAMLParseError([start, start + 1], 'DUPLICATE_KEY', 'Map keys must be unique'))
        seen.add(value)
      }
    }
  })
  document.errors.sort((one, other) => one.pos[0] - other.pos[0])
  return document
}
