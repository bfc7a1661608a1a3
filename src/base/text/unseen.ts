/** A terminal hides or disguises these characters: control characters, odd spaces and byte order marks. */
export const unseen =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
  /[\x00-\x08\x0b-\x1f\x7f-\xa0\u00ad\u1680\u2000-\u200f\u2028-\u202f\u205f-\u206f\u3000\ufeff\ufffd]/gu

/** Makes the `unseen` characters visible, as escapes that every programming language has. */
export const escapeUnseen = (line: string): string =>
  line.replace(unseen, (character) =>
    character === '\r' ? '\\r' : `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`
  )
