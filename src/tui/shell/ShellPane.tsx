import { Box } from 'ink'
import { type ReactElement, useCallback, useLayoutEffect, useSyncExternalStore } from 'react'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { Cursor } from '../frame/Cursor.tsx'
import type { Size } from '../frame/layout.ts'
import { formatError } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { heavyHorizontal } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import type { EmbeddedShell, ShellScreen, ShellState } from './EmbeddedShell.ts'

/** These shells were opened so far. */
export type Shells = Readonly<Partial<Record<NodeName, EmbeddedShell>>>

export interface ShellPaneProps {
  /** The area is a part of the window, and includes the row of the head. */
  readonly area: Size & { readonly x: number; readonly y: number }
  readonly shells: Shells
  readonly shown: NodeName
  /** The value is true if keys go to the shell. */
  readonly isFocused: boolean
}

/** Returns the size of the shell in a pane of this size. */
export const getShellSize = ({ columns, rows }: Size): Size => ({ columns, rows: Math.max(1, rows - headRows) })

const headRows = 1

/** This sign stands beside a controller in whose shell a program runs. */
const runningSign = '●'

const noChange = (): (() => void) => () => undefined

/** Shows the shell on one controller, below a row of tabs for all controllers. */
export const ShellPane = (props: ShellPaneProps): ReactElement => {
  const { area, shells, shown, isFocused } = props
  const { paint, language } = useUi()
  const { messages } = language
  const shell = shells[shown]
  const screen = getShellSize(area)
  const { columns, rows } = screen
  useLayoutEffect(() => shell?.resize({ columns, rows }), [shell, columns, rows])
  const view = useSyncExternalStore(shell?.subscribe ?? noChange, () => shell?.getState())
  const running = useRunning(shells)
  const cursor = isFocused ? view?.cursor : undefined
  const head = drawShellTabs(shown, running, hintOf(view, shown, isFocused, messages), isFocused, columns, paint)
  const closed = (): readonly string[] => wrapText(messages.tui.shell.closed, columns).map((row) => paint('quiet', row))
  const body = (view === undefined ? closed() : bodyRows(view, shown, screen, messages, paint)).slice(0, rows)
  return (
    <Box width={columns} height={area.rows} flexDirection="column" flexShrink={0} overflowY="hidden">
      <Rows size={{ columns, rows: headRows }} rows={[head]} />
      {cursor && <Cursor x={area.x + cursor.x} y={area.y + headRows + cursor.y} />}
      {body.map((row, place) => (
        // Ink caches thousands of texts that it has measured. Rows are small and repeat, unlike whole screens.
        // biome-ignore lint/suspicious/noArrayIndexKey: rows have no other identity
        <Rows key={place} size={{ columns, rows: 1 }} rows={[row]} />
      ))}
    </Box>
  )
}

/** Returns the controllers on which a program runs as one text, which React compares by value. */
const useRunning = (shells: Shells): string => {
  const subscribe = useCallback(
    (listener: () => void) => {
      const ends = nodeNames.map((node) => shells[node]?.subscribe(listener))
      return () => {
        for (const end of ends) end?.()
      }
    },
    [shells]
  )
  return useSyncExternalStore(subscribe, () => nodeNames.filter((node) => shells[node]?.isRunning === true).join())
}

const hintOf = (view: ShellScreen | undefined, node: NodeName, isFocused: boolean, messages: Messages): string => {
  const words = messages.tui.shell
  if (view !== undefined && view.back > 0) return words.back(view.back)
  return isFocused ? words.leave(node) : ''
}

/** All tabs have their controller's name, or only the present tab, or no tab. The first form that fits is used. */
const namings: readonly ((node: NodeName, shown: NodeName) => boolean)[] = [
  () => true,
  (node, shown) => node === shown,
  () => false
]

/** Draws the tabs of the controllers, each with its key, and a hint at the right end. */
export const drawShellTabs = (
  shown: NodeName,
  running: string,
  hint: string,
  isFocused: boolean,
  columns: number,
  paint: Paint
): string => {
  const tabs = namings.map((isNamed) =>
    nodeNames.map((node, place) => ({
      text: isNamed(node, shown) ? `${place + 1} ${node}` : String(place + 1),
      sign: running.split(',').includes(node) ? runningSign : ' ',
      tone: node !== shown ? ('quiet' as const) : isFocused ? ('accent' as const) : ('strong' as const)
    }))
  )
  const widthOfTabs = (row: readonly { readonly text: string }[]): number =>
    row.reduce((sum, { text }) => sum + measureWidth(text) + 3, 0)
  const row = tabs.find((some) => widthOfTabs(some) + measureWidth(hint) <= columns) ?? tabs.at(-1) ?? []
  const left = Math.max(0, columns - widthOfTabs(row))
  const kept = fitText(hint, left)
  const painted = row.map(
    ({ text, sign, tone }) =>
      `${paint(tone, tone === 'accent' ? paint('strong', text) : text)} ${paint('warning', sign)} `
  )
  const gap = left - measureWidth(kept)
  // The head looks like the head of every pane that has the keyboard, which matters most here.
  if (isFocused && gap > 1) {
    return `${painted.join('')}${paint('accent', heavyHorizontal.repeat(gap - 1))} ${paint('accent', kept)}`
  }
  return painted.join('') + ' '.repeat(gap) + paint('quiet', kept)
}

/** A shell has these exit codes after SIGHUP and SIGTERM. */
const shutdownCodes = [129, 143]

const sentenceOf = (state: ShellState, node: NodeName, messages: Messages): string | undefined => {
  const words = messages.tui.shell
  switch (state.kind) {
    case 'opening':
      return words.opening(node)
    case 'open':
      return undefined
    case 'ended':
      return shutdownCodes.includes(state.exitCode) ? messages.accidents.hungUp : words.ended(state.exitCode)
    case 'off':
      return messages.accidents.off(node)
    case 'failed':
      return words.failed(formatError(state.error, messages))
  }
}

/** Draws the screen, with a message below its text if the shell is not open. Empty rows make room first. */
const bodyRows = (
  { state, rows }: ShellScreen,
  node: NodeName,
  { columns, rows: height }: Size,
  messages: Messages,
  paint: Paint
): readonly string[] => {
  const sentence = sentenceOf(state, node, messages)
  if (sentence === undefined) return rows
  const tone = state.kind === 'failed' || state.kind === 'off' ? 'warning' : 'quiet'
  const said = wrapText(sentence, columns).slice(0, height)
  const text = rows.slice(0, rows.findLastIndex((row) => row.trim() !== '') + 1)
  const kept = text.slice(Math.max(0, text.length + said.length - height))
  const empty = Array.from({ length: height - kept.length - said.length }, () => '')
  return [...kept, ...empty, ...said.map((row) => paint(tone, fitExactly(row, columns)))]
}
