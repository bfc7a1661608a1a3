import { Box, render, Text, useApp, useInput, useWindowSize } from 'ink'
import { type ReactElement, useEffect, useState } from 'react'
import { pause } from '../../base/pause.ts'
import { stripControl } from '../../base/text/control.ts'
import type { RoomRow, RoomView } from '../../class/room/room.ts'
import { formatDetailLines, formatExamLine, formatRoomLines, sortByUrgency } from '../../class/room/rows.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { type Paint, toAsciiInPlace } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { decodeKeys } from '../frame/keys.ts'
import { formatError } from '../frame/notice.ts'

export interface RoomAccess {
  look(): Promise<RoomView>
  lowerHand(student: string): Promise<void>
  /** Sends a message to one learner, or to all. */
  say(text: string, student: string | undefined): Promise<void>
  /** Shows the checks of a learner's lab, again and again until the signal aborts. */
  check(student: string, signal: AbortSignal, show: (text: string) => void): Promise<void>
  /** Shows a learner's screen, which has the terminal until the watching ends. */
  watch(student: string): Promise<void>
}

interface RoomProps {
  readonly access: RoomAccess
  readonly messages: Messages
  readonly paint: Paint
}

/** Two rounds of questions to the desks are this many milliseconds apart. */
const period = 5000

const useView = (access: RoomAccess, onProblem: (error: unknown) => void): RoomView | undefined => {
  const [view, setView] = useState<RoomView>()
  useEffect(() => {
    const stop = new AbortController()
    const follow = async (): Promise<void> => {
      for (;;) {
        const seen = await access.look()
        setView({ ...seen, learners: sortByUrgency(seen.learners, Date.now()) })
        await pause(period, stop.signal)
      }
    }
    follow().catch((error: unknown) => stop.signal.aborted || onProblem(error))
    return () => stop.abort()
  }, [access, onProblem])
  return view
}

/** Returns the checks of one learner as text, or the reason why there are none. */
const useLab = ({ access, messages }: RoomProps, student: string | undefined, columns: number): string | undefined => {
  const [text, setText] = useState<string>()
  useEffect(() => {
    setText(undefined)
    if (student === undefined) return undefined
    const stop = new AbortController()
    const show = (shown: string): void => void (stop.signal.aborted || setText(shown))
    access
      .check(student, stop.signal, show)
      .catch((error) => show(wrapText(formatError(error, messages), columns).join('\n')))
    return () => stop.abort()
  }, [access, messages, student, columns])
  return text
}

/** A draft is a message that is being typed. Without a learner, it goes to all learners. */
interface Draft {
  readonly to: string | undefined
  readonly text: string
}

/** Shows the room of a class, or the lab of one of its learners. */
const RoomScreen = (props: RoomProps): ReactElement => {
  const { access, messages, paint } = props
  const words = messages.class.room
  const { exit, suspendTerminal } = useApp()
  const { columns, rows: height } = useWindowSize()
  const view = useView(access, exit)
  const { learners: rows, warnings = [] } = view ?? {}
  const exam = view && formatExamLine(view, messages, Date.now())
  // The learners keep most of the window.
  const topRows = [
    ...(exam === undefined ? [] : wrapText(exam, columns).map((line) => paint('accent', line))),
    ...warnings.flatMap((warning) => wrapText(warning, columns)).map((line) => paint('bad', line))
  ].slice(0, Math.floor(height / 3))
  const detailRows = Math.max(1, Math.min(4, Math.floor(height / 6)))
  // The choice is kept by name, because the order changes when a hand goes up.
  const [chosen, setChosen] = useState<string>()
  const [opened, setOpened] = useState<string>()
  const [scrolled, setScrolled] = useState(0)
  const [problem, setProblem] = useState<string>()
  const [draft, setDraft] = useState<Draft>()
  const lab = useLab(props, opened, columns)?.split('\n') ?? [words.asking]
  const index = Math.max(0, rows?.findIndex(({ student }) => student === chosen) ?? 0)
  const row = rows?.[index]
  const room = Math.max(1, height - 3 - detailRows - topRows.length)

  const steps: Readonly<Record<string, number>> = {
    up: -1,
    k: -1,
    down: 1,
    j: 1,
    pageUp: -room,
    pageDown: room,
    ' ': room
  }
  const type = ({ to, text: before }: Draft, keys: readonly string[]): void => {
    const letters = Array.from(before)
    for (const name of keys) {
      if (name === 'backspace') letters.pop()
      else if (Array.from(name).length === 1) letters.push(name)
    }
    const text = stripControl(letters.join(''))
    const isDone = keys.some((name) => ['return', 'escape', 'ctrl+c'].includes(name))
    setDraft(isDone ? undefined : { to, text })
    if (keys.includes('return') && text.trim() !== '')
      access.say(text, to).then(
        () => setProblem(words.sent),
        (error) => setProblem(formatError(error, messages))
      )
  }
  useInput((input, key) => {
    const keys = decodeKeys(input, key)
    if (draft !== undefined) return type(draft, keys)
    const step = keys.reduce((sum, name) => sum + (steps[name] ?? 0), 0)
    const isBack = keys.includes('q') || keys.includes('escape')
    setProblem(undefined)
    if (keys.includes('ctrl+c') || (isBack && opened === undefined)) exit()
    else if (isBack) setOpened(undefined)
    else if (input === 'a') setDraft({ to: undefined, text: '' })
    else if (input === 'r' && row !== undefined) setDraft({ to: opened ?? row.student, text: '' })
    else if (input === 'w' && row !== undefined) {
      setChosen(row.student)
      suspendTerminal(() => access.watch(opened ?? row.student)).catch((error) =>
        setProblem(formatError(error, messages))
      )
    } else if (keys.includes('h') && row !== undefined)
      access.lowerHand(opened ?? row.student).catch((error) => setProblem(formatError(error, messages)))
    else if (opened !== undefined) setScrolled(Math.max(0, Math.min(scrolled + step, lab.length - room - 1)))
    else if (keys.includes('return')) {
      setScrolled(0)
      setChosen(row?.student)
      setOpened(row?.student)
    } else setChosen(rows?.[Math.max(0, Math.min(index + step, rows.length - 1))]?.student)
  })

  const list = (): readonly string[] => {
    if (rows === undefined) return [words.asking]
    const [heading = '', ...lines] = formatRoomLines(rows, { messages, paint, columns: columns - 2 }, Date.now())
    const first = Math.max(0, Math.min(index - Math.floor(room / 2), lines.length - room))
    const marked = lines.map((line, at) => `${at === index ? paint('accent', '›') : ' '} ${line}`)
    return [`  ${heading}`, ...marked.slice(first, first + room)]
  }
  const count = (is: (one: RoomRow) => unknown): number => rows?.filter(is).length ?? 0
  const title =
    opened === undefined
      ? words.title({
          learners: count(Boolean),
          running: count(({ desk }) => desk === 'running'),
          hands: count(({ hand }) => hand)
        })
      : words.looking(opened)
  const body = opened === undefined ? list() : lab.slice(scrolled, scrolled + room + 1)
  const details =
    problem === undefined ? (row ? formatDetailLines(row, messages, Date.now()) : []) : wrapText(problem, columns)
  const lines = [
    paint('strong', fitText(title, columns)),
    ...topRows,
    ...Array.from({ length: room + 1 }, (_, at) => body[at] ?? ''),
    ...Array.from({ length: detailRows }, (_, at) => paint('warning', fitText(details[at] ?? '', columns))),
    draft === undefined
      ? paint('quiet', fitText(opened === undefined ? words.keys : words.keysInLab, columns))
      : (wrapText(`${words.draft(draft.to)}${draft.text}_`, columns).at(-1) ?? '')
  ].join('\n')
  return (
    <Box width={columns} height={height}>
      <Text wrap="truncate">{paint.unicode ? lines : toAsciiInPlace(lines)}</Text>
    </Box>
  )
}

/** Shows the room until the instructor leaves it, or the signal aborts. */
export const openRoom = async (props: RoomProps, signal: AbortSignal): Promise<void> => {
  const options = { interactive: true, alternateScreen: true, exitOnCtrlC: false, patchConsole: false }
  const instance = render(<RoomScreen {...props} />, options)
  signal.addEventListener('abort', () => instance.unmount(), { once: true })
  await instance.waitUntilExit()
}
