import { Box } from 'ink'
import { type ReactElement, type ReactNode, useEffect, useState } from 'react'
import { isInDesk } from '../../base/desk.ts'
import type { Messages } from '../../i18n/messages.ts'
import { readClassroom } from '../../progress/store/classroom.ts'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint, Tone } from '../../render/terminal/paint.ts'
import { type KeyScope, listBindings, spellKeys, type UiCommand } from './keys.ts'
import { Rows } from './Rows.tsx'
import { listRefusedCommands } from './refused-keys.ts'
import { horizontal } from './theme.ts'
import { useUi } from './ui.ts'

export interface FrameProps {
  readonly scope: KeyScope
  readonly title: string
  /** This text stands at the right end of the title's row. */
  readonly aside?: string
  /** These rows stand above the list of keys. */
  readonly notice?: readonly string[]
  /** If true, the children draw their own heading, and no line stands below the title. */
  readonly isHeaded?: boolean
  /** The last row shows these keys, which fit the moment. The other keys are in the help. */
  readonly foot?: Foot
  /** This text replaces the list of the scope's keys in the last row. */
  readonly keys?: string | undefined
  /** The children fill the room between title and notice. */
  readonly children?: ReactNode
}

/** Draws the title, line, notice and keys of every screen, in a box of exactly the window's size. */
export const Frame = ({
  scope,
  title,
  aside = '',
  notice = [],
  isHeaded,
  foot,
  keys,
  children
}: FrameProps): ReactElement => {
  const { paint, language, size, exam, study } = useUi()
  const { columns } = size
  const line = isHeaded === true || paint.spoken ? [] : [paint('quiet', horizontal.repeat(columns))]
  const { exam: words } = language.messages
  const clock = exam?.kind === 'running' ? words.clock(exam.minutesLeft) : exam?.kind === 'open' && words.isOpen
  const urgent = [useClassroom(), clock].filter(Boolean).join(' · ')
  const head = [titleRow(title, urgent || aside, columns, paint, urgent ? 'warning' : 'quiet'), ...line]
  return (
    <Box width={columns} height={size.rows} flexDirection="column" overflowY="hidden">
      <Rows size={{ columns, rows: head.length }} rows={head} />
      <Box flexGrow={1}>{children}</Box>
      <Rows size={{ columns, rows: notice.length }} rows={notice} />
      <Rows
        size={{ columns, rows: 1 }}
        rows={[
          keys === undefined
            ? drawKeys(scope, language.messages, columns, paint, foot, listRefusedCommands(study))
            : paint('accent', fitText(keys, columns))
        ]}
      />
    </Box>
  )
}

const titleRow = (title: string, aside: string, columns: number, paint: Paint, tone: Tone): string => {
  if (paint.spoken)
    return aside === '' ? fitText(title, columns) : `${fitText(title, columns - measureWidth(aside) - 2)}, ${aside}`
  const shown = fitText(title, columns - measureWidth(aside) - 2)
  const gap = ' '.repeat(Math.max(0, columns - measureWidth(shown) - measureWidth(aside)))
  return paint('strong', shown) + gap + paint(tone, aside)
}

/** A foot lists the commands of the last row. A command may have its own words, or show only one of its keys. */
export type Foot = readonly (
  | UiCommand
  | { readonly command: UiCommand; readonly words: string; readonly shown?: string }
)[]

/** A screen without a foot shows this many of its first keys, and the key that leads back. */
const usualKeys = 2
const notFirst: readonly UiCommand[] = ['help', 'palette', 'back', 'leave']

/** Draws the keys that fit the moment, as far as there is room, and the key that lists all keys. */
export const drawKeys = (
  scope: KeyScope,
  messages: Messages,
  columns: number,
  paint: Paint,
  foot?: Foot,
  refused?: readonly UiCommand[]
): string => {
  const bindings = listBindings(scope, paint, refused)
  const help = bindings.filter(({ command }) => command === 'help')
  const wanted: Foot =
    foot ??
    bindings
      .map(({ command }) => command)
      .filter((command) => !notFirst.includes(command))
      .slice(0, usualKeys)
      .concat('back')
  const chosen = wanted.flatMap((one) => {
    const { command, words, shown } =
      typeof one === 'string' ? { command: one, words: undefined, shown: undefined } : one
    const binding = bindings.find((candidate) => candidate.command === command)
    return binding === undefined
      ? []
      : [{ binding: { ...binding, shown: shown ?? binding.shown }, brief: words ?? messages.tui.keys[command].brief }]
  })
  const last = help.map((binding) => ({ binding, brief: messages.tui.keys.help.brief }))
  const widthOfKey = ({ binding, brief }: (typeof chosen)[number]): number =>
    measureWidth(`${spellKeys(binding.shown, paint)} ${brief}`) + 2
  // The key for help always shows, and so does the first key, with its words cut if need be.
  let room = columns + 2 - last.reduce((sum, one) => sum + widthOfKey(one), 0)
  const fitting = chosen.flatMap((one, index) => {
    room -= widthOfKey(one)
    if (room >= 0) return [one]
    return index === 0 ? [{ ...one, brief: fitText(one.brief, Math.max(0, measureWidth(one.brief) + room)) }] : []
  })
  const shown = [...fitting, ...last].map(
    ({ binding, brief }) => `${paint('accent', spellKeys(binding.shown, paint))} ${paint('quiet', brief)}`
  )
  return shown.join(paint.spoken ? ', ' : '  ')
}

/** The period is in milliseconds. */
const period = 2000

/** Says in a desk that the instructor is looking or has written, or that the learner's hand is up. */
const useClassroom = (): string | undefined => {
  const { home, language } = useUi()
  const [state, setState] = useState<'newMessage' | 'watched' | 'handUp'>()
  useEffect(() => {
    if (!isInDesk()) return undefined
    const update = async (): Promise<void> => {
      const { isWatched, isHandUp, hasNewMessage } = await readClassroom(home)
      setState(isWatched ? 'watched' : hasNewMessage ? 'newMessage' : isHandUp ? 'handUp' : undefined)
    }
    void update()
    const timer = setInterval(update, period)
    return () => clearInterval(timer)
  }, [home])
  return state && language.messages.class.desk[state]
}
