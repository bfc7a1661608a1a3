import type { ReactElement } from 'react'
import { fit, fitExactly, widthOf } from '../../terminal/cells.ts'
import { bindingsShown, type KeyScope, keyWords } from './keys.ts'
import { Rows } from './Rows.tsx'
import { useUi } from './ui.ts'
import { useOverlayScroll } from './useOverlayScroll.ts'

/** All keys of a scope. A list longer than the window scrolls; any other key closes it. */
export const Help = ({ scope }: { readonly scope: KeyScope }): ReactElement => {
  const { paint, language, size } = useUi()
  const { keys } = language.messages.tui
  const bindings = bindingsShown(scope, paint).map(({ command, shown }) => ({
    command,
    shown: keyWords(shown, paint)
  }))
  const width = Math.max(...bindings.map(({ shown }) => widthOf(shown)))
  const signs =
    scope === 'lab'
      ? [...(paint.spoken ? [] : [keys.taskSigns]), keys.signs].map((text) => paint('quiet', fit(text, size.columns)))
      : []
  const room = size.rows - 2 - signs.length
  const { first, last } = useOverlayScroll(bindings.length, room)
  const list = bindings.map(
    ({ command, shown }) =>
      `${paint('accent', fitExactly(shown, width))}  ${fit(keys[command].long, size.columns - width - 2)}`
  )
  const rows = [
    paint('strong', fit(keys.title, size.columns)),
    ...list.slice(first, first + room),
    ...signs,
    paint('quiet', fit(last > 0 ? keys.more(bindings.length - first - room) : keys.close, size.columns))
  ]
  return <Rows size={size} rows={rows} />
}
