/** Returns a line of input after a key. A key that does not edit leaves the line as it is. */
export const editLine = (text: string, key: string): string => {
  if (key === 'ctrl+u') return ''
  if (key === 'ctrl+w') return text.replace(/\S*\s*$/, '')
  if (key === 'backspace') return Array.from(text).slice(0, -1).join('')
  return /^\P{Cc}$/u.test(key) ? text + key : text
}

/** Turns pasted text into one line of input. */
export const toLine = (text: string): string => text.replace(/\p{Cc}+/gu, ' ').trim()
