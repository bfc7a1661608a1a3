/** Quotes a word for a POSIX shell, but only if the word needs quotes. */
export const quoteShellWord = (text: string): string =>
  /^[\p{L}\p{N}_@%+=:,./-]+$/u.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
