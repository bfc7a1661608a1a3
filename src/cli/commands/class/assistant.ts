// An assistant logs in to the instructor's account with a key that can run only the commands of this file.

import { join } from 'node:path'
import { callError } from '../../../base/errors.ts'
import { buildAssistantLine } from '../../../class/use-cases/assistant.ts'
import type { CommandHandler } from '../../context.ts'
import { run as gradebook } from '../gradebook.ts'
import { run as grade } from './grade.ts'
import { run as restore } from './restore.ts'
import { look, showRoom } from './room.ts'
import { history, say } from './talk.ts'
import { watchAs } from './watch.ts'

/** Runs `quorate class assistant FILE`, which prints the line of `authorized_keys` for an assistant's public key. */
export const add: CommandHandler<[string]> = async (context, path) => {
  const { home, lab, locale, job } = context
  const line = await buildAssistantLine({ home, program: lab.program, locale }, path, job)
  if (context.json) context.printJson({ line })
  else context.print(line)
  context.remark(context.messages.class.assistant)
  return 0
}

/** Runs the command that an assistant sent through ssh. Its words are never used as options, paths or shell text. */
export const assist: CommandHandler<[string?]> = async (context, assistant) => {
  const watcher = context.messages.class.watch.assistant(assistant)
  const [command = '', ...words] = (process.env['SSH_ORIGINAL_COMMAND'] ?? '').trim().split(/\s+/)
  const [name, ...rest] = words
  const out = join(context.home.folder, 'class', 'grades')
  if (command === '') return showRoom(context, watcher)
  if (command === 'watch' && name !== undefined) return watchAs(context, words.join(' '), watcher)
  if (command === 'look' && name !== undefined) return look(context, words.join(' '))
  if (command === 'history' && name !== undefined) return history(context, words.join(' '))
  if (command === 'restore' && name !== undefined) return restore(context, name, rest[0])
  if (command === 'say') return say(context, words, {})
  if (command === 'reply' && name !== undefined) return say(context, rest, { to: [name] })
  if (command === 'grade') return grade(context, [], { out, lab: words, feedback: true })
  if (command === 'gradebook') return gradebook(context, [out], name === undefined ? {} : { lab: words })
  throw callError('class-assist', {})
}
