import { isInDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import { lowerHand, raiseHand } from '../../progress/store/classroom.ts'
import type { CommandHandler } from '../context.ts'

/** Runs `quorate ask [QUESTION…]`, which raises the learner's hand in the instructor's view of the room. */
export const run: CommandHandler<[string[], { readonly done?: boolean }]> = async (context, words, { done }) => {
  if (!isInDesk()) throw callError('desk-absent', {})
  const hand = done ? undefined : await raiseHand(context.home, words.join(' '))
  if (done) await lowerHand(context.home)
  if (context.json) context.printJson({ hand: hand ?? null })
  else context.print(context.messages.class.desk[done ? 'lowered' : 'raised'])
  return 0
}
