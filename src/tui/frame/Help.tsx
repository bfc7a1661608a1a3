import type { ReactElement } from 'react'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import { type KeyScope, listBindings, spellKeys, type UiCommand } from './keys.ts'
import { Rows } from './Rows.tsx'
import { listRefusedCommands } from './refused-keys.ts'
import { useUi } from './ui.ts'
import { useOverlayScroll } from './useOverlayScroll.ts'

/** A first lab needs these keys, in this order. */
const firstKeys: readonly UiCommand[] = [
  'page',
  'section',
  'code',
  'type',
  'typeInTurn',
  'leaveShell',
  'shell',
  'open',
  'back'
]

/** Shows all keys of a scope. A list longer than the window scrolls, and any other key closes it. */
export const Help = ({ scope }: { readonly scope: KeyScope }): ReactElement => {
  const { paint, language, size, study } = useUi()
  const { keys } = language.messages.tui
  const all = listBindings(scope, paint, listRefusedCommands(study)).filter(({ shown }) => shown !== '')
  const basic =
    scope === 'lab'
      ? firstKeys.flatMap((wanted) =>
          [...all, ...(paint.spoken ? [] : listBindings('shell', paint))].filter(({ command }) => command === wanted)
        )
      : []
  const bindings = [...basic, ...all.filter((binding) => !basic.includes(binding))].map(({ command, shown }) => ({
    command,
    shown: spellKeys(shown, paint)
  }))
  const width = Math.max(...bindings.map(({ shown }) => measureWidth(shown)))
  const signs =
    scope === 'lab'
      ? [...(paint.spoken ? [] : [keys.taskSigns]), keys.signs].map((text) =>
          paint('quiet', fitText(text, size.columns))
        )
      : []
  const room = size.rows - 2 - signs.length
  const entries = bindings.map(
    ({ command, shown }) =>
      `${paint('accent', fitExactly(shown, width))}  ${fitText(keys[command].long, size.columns - width - 2)}`
  )
  const list = basic.length === 0 ? entries : entries.toSpliced(basic.length, 0, '', paint('strong', keys.others))
  const { first, last } = useOverlayScroll(list.length, room)
  const rows = [
    paint('strong', fitText(basic.length > 0 && first === 0 ? keys.first : keys.title, size.columns)),
    ...list.slice(first, first + room),
    ...signs,
    paint('quiet', fitText(last > 0 ? keys.more(list.length - first - room) : keys.close, size.columns))
  ]
  return <Rows size={size} rows={rows} />
}
