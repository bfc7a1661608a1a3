/** A line of input after a key. Keys that do not edit leave it as it is. */
export const editLine = (text: string, key: string): string => {
  if (key === 'ctrl+u') return ''
  if (key === 'ctrl+w') return text.replace(/\S*\s*$/, '')
  if (key === 'backspace') return Array.from(text).slice(0, -1).join('')
  return /^\P{Cc}$/u.test(key) ? text + key : text
}

/** Pasted text for a line of input. */
export const toLine = (text: string): string => text.replace(/\p{Cc}+/gu, ' ').trim()
