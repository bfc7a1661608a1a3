export interface JsonBounds {
  readonly depth: number
  /** This limit applies to the number of values, which is counted by commas and opening brackets. */
  readonly values: number
}

const [quote, backslash, comma, openList, closeList, openObject, closeObject] = [
  0x22, 0x5c, 0x2c, 0x5b, 0x5d, 0x7b, 0x7d
]

/**
 * Checks the limits before a document is parsed, because a few megabytes of brackets would need a hundred times as much
 * memory. The result is meaningless for text that is not JSON.
 */
export const isWithinBounds = (text: Uint8Array, bounds: JsonBounds): boolean => {
  let depth = 0
  let values = 0
  let isText = false
  for (let at = 0; at < text.length; at += 1) {
    const byte = text[at]
    if (isText) {
      if (byte === backslash) at += 1
      else if (byte === quote) isText = false
    } else if (byte === quote) isText = true
    else if (byte === comma) values += 1
    else if (byte === openList || byte === openObject) {
      depth += 1
      values += 1
    } else if (byte === closeList || byte === closeObject) depth -= 1
    if (depth > bounds.depth || values > bounds.values) return false
  }
  return true
}
