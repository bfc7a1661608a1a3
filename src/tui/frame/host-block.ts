// This module runs a lesson's block for the lab host in the terminal itself, while the UI waits.

import { once } from 'node:events'
import type { ReadStream, WriteStream } from 'node:tty'
import type { Language, Locale } from '../../i18n/messages.ts'
import type { Paint } from '../../render/terminal/paint.ts'

/** A call is a line of a block as the lesson shows it, with its arguments for Quorate. */
export interface HostCall {
  readonly line: string
  readonly args: readonly string[]
}

interface Surroundings {
  readonly stdin: ReadStream
  readonly stdout: WriteStream
  readonly paint: Paint
  readonly signal: AbortSignal
  readonly runCall: (args: readonly string[], locale: Locale) => Promise<number>
}

/** An interrupted command has this exit code. */
const interrupted = 130

/** As on a controller, nothing runs before Enter. As in a shell, only Ctrl-C ends the block, not a failure. */
export const runHostBlock = async (
  calls: readonly HostCall[],
  { locale, messages }: Language,
  { stdin, stdout, paint, signal, runCall }: Surroundings
): Promise<void> => {
  const words = messages.tui.code.onHost
  const askForKey = async (question: string): Promise<string> => {
    stdout.write(`\n${paint('accent', question)}\n`)
    stdin.ref().setRawMode(true)
    // The wait fails if the UI is ending.
    const [key = ''] = await once(stdin.resume(), 'data', { signal }).catch(() => [])
    stdin.pause().setRawMode(false)
    return String(key)
  }
  stdout.write(`\n${paint('strong', words.title)}\n${calls.map(({ line }) => `  ${line}\n`).join('')}`)
  if (!/^[\r\n]/.test(await askForKey(words.keys))) return
  for (const { line, args } of calls) {
    stdout.write(`\n${paint('strong', `$ ${line}`)}\n`)
    if ((await runCall(args, locale)) === interrupted || signal.aborted) break
  }
  await askForKey(words.back)
}
