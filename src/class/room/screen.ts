// This module watches the screen of a desk, and types there after the learner has allowed it.

import { randomBytes } from 'node:crypto'
import * as z from 'zod'
import { stripControl } from '../../base/text/control.ts'
import type { Channel } from '../../engines/engine.ts'
import { deskHome } from '../names.ts'
import { buildSessionCall, outdated } from '../seats/session-script.ts'

const typingSchema = z.enum(['off', 'asked', 'allowed'])
/** This state says whether the watcher can type. Only the learner's key press changes `asked` to `allowed`. */
export type Typing = z.infer<typeof typingSchema>

/** With `absent`, the learner has no session that can announce a watcher. With `taken`, somebody else watches. */
export type NoScreen = 'absent' | 'taken' | 'silent' | typeof outdated

export interface DeskScreen {
  readonly columns: number
  readonly rows: number
  /** The cursor is undefined while it is hidden. */
  readonly cursor: { readonly x: number; readonly y: number } | undefined
  /** This flag is true if the learner's program expects arrow keys in the terminal's application mode. */
  readonly hasApplicationKeys: boolean
  readonly isLoggedIn: boolean
  readonly typing: Typing
  /** The desk has sent these styled rows. They may hold any escape sequence, and must not reach a real terminal. */
  readonly untrustedText: string
}

const limits = { columns: 500, rows: 200, answer: { milliseconds: 15_000, bytes: 500_000 }, keysAtOnce: 1000 } as const

const count = (least: number, most: number) =>
  z.coerce
    .number<string>()
    .int()
    .min(least)
    .transform((value) => Math.min(value, most))
const flag = z.string().transform((text) => text !== '0')

const headSchema = z.tuple([
  z.literal('shown'),
  count(1, limits.columns),
  count(1, limits.rows),
  count(0, limits.columns),
  count(0, limits.rows),
  flag,
  flag,
  flag,
  typingSchema
])

/** The learner is root in the desk, so the answer may be anything. */
export const parseScreen = (answer: string): DeskScreen | NoScreen => {
  const [head = '', ...lines] = answer.split('\n')
  const { data } = headSchema.safeParse(head.split(' '))
  if (data === undefined) return head === 'taken' || head === outdated ? head : 'absent'
  const [, columns, rows, x, y, hasCursor, hasApplicationKeys, isLoggedIn, typing] = data
  const cursor = hasCursor ? { x, y } : undefined
  const untrustedText = lines.slice(0, rows).join('\n')
  return { columns, rows, cursor, hasApplicationKeys, isLoggedIn, typing, untrustedText }
}

export interface ScreenWatch {
  /** Reading also keeps the learner's notice up. The notice disappears 15 seconds after the last call. */
  read(): Promise<DeskScreen | NoScreen>
  askToType(): Promise<unknown>
  stopTyping(): Promise<unknown>
  /** The desk drops the keys unless the learner has allowed them. */
  type(keys: Buffer): Promise<unknown>
  leave(): Promise<unknown>
}

/** These paths are inside the desk. */
interface WatchPaths {
  readonly typedFile?: string
  readonly scriptFolder?: string
}

/** @param notices has the text of the last row of the learner's screen in each state */
export const watchScreen = (
  channel: Pick<Channel, 'ask'>,
  notices: Readonly<Record<Typing, string>>,
  { typedFile = deskHome.watcherTyped, scriptFolder }: WatchPaths = {}
): ScreenWatch => {
  const watcher = randomBytes(8).toString('hex')
  const run = (...args: readonly string[]) =>
    channel.ask(buildSessionCall('watch', [watcher, ...args], scriptFolder), limits.answer)
  // tmux reads # as the start of a style, and a last ; as the end of a command.
  const texts = typingSchema.options.map((state) =>
    stripControl(notices[state]).replaceAll('#', '##').replace(/;$/, '')
  )
  return {
    read: async () => {
      const answer = await run('show', ...texts)
      return answer.kind === 'silent' ? 'silent' : parseScreen(answer.text)
    },
    askToType: () => run('ask'),
    stopTyping: () => run('stop'),
    type: (keys) => {
      const parts = keys.toString('hex').match(new RegExp(`.{1,${2 * limits.keysAtOnce}}`, 'g')) ?? []
      return Promise.all(parts.map((part) => run('type', typedFile, ...(part.match(/../g) ?? []))))
    },
    leave: () => run('leave')
  }
}
