import { createInterface } from 'node:readline/promises'
import type { ReadStream } from 'node:tty'
import { callError, Interrupted } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import type { CliContext } from '../context.ts'

/** This time, in milliseconds, is longer than the pause between two keys of a person who types. */
const typingPause = 700

/** Drops keys until the typing stops. They were meant for a closed screen, and must not answer the next question. */
export const discardTypedKeys = async (signal: AbortSignal, stdin: ReadStream = process.stdin): Promise<void> => {
  let hasKeys = true
  const onKeys = (): void => {
    hasKeys = true
  }
  stdin.setRawMode(true)
  stdin.on('data', onKeys).resume()
  try {
    while (hasKeys) {
      hasKeys = false
      await pause(typingPause, signal)
    }
  } finally {
    stdin.off('data', onKeys).pause().setRawMode(false)
  }
}

/** Prompts for one line at the terminal. @throws Interrupted at Ctrl-C or at the end of input */
export const askLine = async (context: CliContext, question: string): Promise<string> => {
  // After the terminal UI, waiting for input would not keep the process alive.
  process.stdin.ref()
  using lines = createInterface({ input: process.stdin, output: process.stderr })
  try {
    const ended = new Promise<never>((_resolve, reject) => lines.once('close', () => reject(new Interrupted())))
    return await Promise.race([lines.question(question, { signal: context.job.signal }), ended])
  } catch {
    throw new Interrupted()
  }
}

/**
 * Asks before an action that cannot be undone. `--yes` skips the question.
 * @throws call error `needs-yes` without a terminal
 */
export const confirm = async (context: CliContext, question: string): Promise<boolean> => {
  if (context.yes) return true
  if (!context.interactive) {
    context.remark(question)
    throw callError('needs-yes', {})
  }
  const answer = await askLine(context, `${question} ${context.messages.cli.confirm} `)
  return context.messages.cli.yesWords.includes(answer.trim().toLowerCase())
}
