import { useCursor } from 'ink'
import { type ReactElement, useState } from 'react'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import { editLine } from './edit-line.ts'
import { type CommandHandlers, type KeyScope, nameKey, spellKeys } from './keys.ts'
import { findFirstRow } from './layout.ts'
import { type Choice, filterChoices, listCommands } from './palette.ts'
import { Rows } from './Rows.tsx'
import { listRefusedCommands } from './refused-keys.ts'
import { cursorSign } from './theme.ts'
import { useUi } from './ui.ts'
import { useEveryKey } from './useKeys.ts'

export interface PaletteProps {
  readonly scope: KeyScope
  readonly commands: CommandHandlers
}

/** The limit is longer than any name. */
const maxTextLength = 40

/** Finds and runs a command by its name. */
export const Palette = ({ scope, commands }: PaletteProps): ReactElement => {
  const { paint, language, size, study, setOverlay } = useUi()
  const { messages } = language
  const words = messages.tui.palette
  const [typed, setTyped] = useState('')
  const [chosen, setChosen] = useState(0)
  const refused = listRefusedCommands(study)
  const able = listCommands(scope, messages, paint).filter(
    ({ command }) => commands[command] !== undefined && !refused.includes(command)
  )
  const choices = filterChoices(able, typed)
  const at = Math.min(chosen, choices.length - 1)
  const type = (text: string): void => {
    setTyped(text.slice(0, maxTextLength))
    setChosen(0)
  }
  const run = ({ command, argument }: Choice): void => {
    setOverlay(undefined)
    commands[command]?.(argument)
  }
  useEveryKey((key) => {
    const choice = choices[at]
    if (key === 'escape' || key === 'ctrl+c') setOverlay(undefined)
    else if (key === 'up') setChosen(Math.max(0, at - 1))
    else if (key === 'down') setChosen(Math.min(choices.length - 1, at + 1))
    else if (key === 'return' && choice !== undefined) run(choice)
    else type(editLine(typed, key))
  })
  const { columns } = size
  const prompt = fitText(`${words.prompt} ${typed}`, columns)
  // Input methods open at the cursor, and screen readers follow it.
  useCursor().setCursorPosition({ x: Math.min(measureWidth(prompt), columns - 1), y: 1 })
  const keyWidth = Math.max(...able.map(({ key }) => measureWidth(nameKey(key))))
  const list = choices.map(({ name, key }, index) => {
    if (paint.spoken) {
      const text = messages.tui.spoken.list([name, spellKeys(nameKey(key), paint)])
      return fitText(index === at ? messages.tui.spoken.chosen(text) : text, columns)
    }
    const text = fitExactly(name, columns - keyWidth - 4)
    const sign = index === at ? paint('accent', cursorSign) : ' '
    return `${sign} ${index === at ? paint('strong', text) : text}  ${paint('quiet', nameKey(key))}`
  })
  const listRows = size.rows - 4
  const from = findFirstRow(list.length, listRows, at)
  const rows = [
    paint('strong', fitText(words.title, columns)),
    prompt,
    ...(list.length === 0 ? [paint('quiet', fitText(words.none, columns))] : list.slice(from, from + listRows)),
    '',
    paint('quiet', fitText(words.close, columns))
  ]
  return <Rows size={size} rows={rows} />
}
