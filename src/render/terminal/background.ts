import type { ReadStream, WriteStream } from 'node:tty'

export type Background = 'dark' | 'light'

/** Reads COLORFGBG, which rxvt, Konsole and others set. The last colour number in it is the background. */
export const parseColorFgBg = (colorFgBg: string | undefined): Background | undefined => {
  const last = colorFgBg?.split(';').at(-1) ?? ''
  if (!/^\d{1,2}$/.test(last) || Number(last) > 15) return undefined
  return Number(last) === 7 || Number(last) > 8 ? 'light' : 'dark'
}

/** This text asks for the background colour (OSC 11), then for the attributes (DA1), which every terminal answers. */
const question = '\u001b]11;?\u001b\\\u001b[c'

const answers =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences are what is looked for
  /\u001b\](?<color>11;[^\u0007\u001b]*)(?:\u0007|\u001b\\)|\u001b\[\?[\d;]*(?<end>c)/g

/** Removes answers of the terminal from the input, where a late answer would look like keys. */
export const removeAnswers = (chunk: Buffer): Buffer => {
  const text = chunk.toString('latin1')
  const keys = text.replace(answers, '')
  return keys.length === text.length ? chunk : Buffer.from(keys, 'latin1')
}

/** Turns a colour component of one to four hexadecimal digits into a number from 0 to 1. */
const componentOf = (hex: string): number => Number.parseInt(hex, 16) / (16 ** hex.length - 1)

/** Parses a colour such as `11;rgb:ffff/ffff/dddd`, and decides by its perceived brightness. */
const backgroundOf = (color: string): Background | undefined => {
  const [, red, green, blue] = /^11;rgba?:([\da-f]{1,4})\/([\da-f]{1,4})\/([\da-f]{1,4})/i.exec(color) ?? []
  if (red === undefined || green === undefined || blue === undefined) return undefined
  return 0.2126 * componentOf(red) + 0.7152 * componentOf(green) + 0.0722 * componentOf(blue) > 0.5 ? 'light' : 'dark'
}

/** The limit is in milliseconds. */
const answerLimit = 100

/**
 * Asks the terminal for its background. Keys that are pressed meanwhile stay in the input.
 * An answer that comes too late stays too, and `removeAnswers` removes that answer.
 */
export const askBackground = async (
  stdin: ReadStream,
  stdout: Pick<WriteStream, 'write'>,
  limit = answerLimit
): Promise<Background | undefined> => {
  const chunks: Buffer[] = []
  const seen = (): string => Buffer.concat(chunks).toString('latin1')
  const answered = Promise.withResolvers<void>()
  const onData = (chunk: Buffer): void => {
    chunks.push(chunk)
    if ([...seen().matchAll(answers)].some(({ groups }) => groups?.['end'] !== undefined)) answered.resolve()
  }
  const timer = setTimeout(answered.resolve, limit)
  const wasRaw = stdin.isRaw
  // Without raw mode, the terminal would echo the answers.
  stdin.setRawMode(true)
  stdin.on('data', onData)
  stdout.write(question)
  await answered.promise
  clearTimeout(timer)
  stdin.off('data', onData)
  stdin.pause()
  stdin.setRawMode(wasRaw)
  const keys = removeAnswers(Buffer.concat(chunks))
  if (keys.length > 0) stdin.unshift(keys)
  const colors = [...seen().matchAll(answers)].flatMap(({ groups }) => groups?.['color'] ?? [])
  return colors.map(backgroundOf).find((background) => background !== undefined)
}
