// This module finds the word of a line that a failure is about. A wrong mark would mislead, so a doubt means no mark.

export type Mark = readonly [from: number, to: number]

interface Word {
  readonly text: string
  readonly mark: Mark
}

const splitWords = (line: string): readonly Word[] =>
  [...line.matchAll(/[^\s=,;:@"'`«»“”()，。、；：（）]+/g)].map(({ 0: text, index }) => ({
    text,
    mark: [index, index + text.length]
  }))

/** Marks the words in which a line differs from another line. If the line only lacks words, the gap is marked. */
export const markDifference = (line: string, other: string): Mark | undefined => {
  const split = (text: string): readonly string[] => text.match(/\*{3}\(\w+\)|[\w.-]+|./gu) ?? []
  const [own, theirs] = [split(line), split(other)]
  const countEqual = (a: readonly string[], b: readonly string[]): number => {
    const at = a.findIndex((word, index) => word !== b[index])
    return at < 0 ? a.length : at
  }
  const head = countEqual(own, theirs)
  const tail = countEqual(own.slice(head).toReversed(), theirs.slice(head).toReversed())
  if (line === other || head + tail === 0) return undefined
  const middle = own.slice(head, own.length - tail).join('')
  const from = own.slice(0, head).join('').length + (middle.trim() === '' ? 0 : middle.search(/\S/))
  return [from, from + Math.max(1, middle.trim().length)]
}

export const markName = (line: string): Mark | undefined => splitWords(line)[0]?.mark

export interface Mentions {
  /** This text has the causes, and the values that the check has found. */
  readonly found: string
  readonly needed: string
  /** This text has the system's own messages. */
  readonly errors: string
}

/** Marks the only word of a line that an error quotes, or else the only value that was found and is not needed. */
export const markMentioned = (line: string, { found, needed, errors }: Mentions): Mark | undefined => {
  const listWords = (text: string): readonly string[] => splitWords(text).map((word) => word.text.replace(/\.$/, ''))
  const words = splitWords(line)
  const quoted = [...errors.matchAll(/['"]([^\s'"=]+)['"=]/g)].map(([, word]) => word)
  const [wrong, right] = [listWords(`${found} ${errors}`), listWords(needed)]
  // Plain words and the names of controllers stand in a sentence for other reasons.
  const isValue = (text: string): boolean => /\d|^\//.test(text) && !/^controller\d$/.test(text)
  const choices = [
    words.filter(({ text }) => quoted.includes(text)),
    words.slice(1).filter(({ text }) => isValue(text) && wrong.includes(text) && !right.includes(text))
  ]
  const mark = choices.find((choice) => choice.length === 1)?.[0]?.mark
  // If a host and its port were found together, nothing says that the port is the wrong part.
  const host = (mark && /[\w.-]+:$/.exec(line.slice(0, mark[0]))?.[0]) ?? ''
  return mark && found.includes(host + line.slice(...mark)) ? [mark[0] - host.length, mark[1]] : mark
}
