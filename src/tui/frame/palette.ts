import type { Messages } from '../../i18n/messages.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { type KeyScope, listBindings, type UiCommand } from './keys.ts'

/** A choice is a command in the palette. */
export interface Choice {
  readonly command: UiCommand
  readonly argument: number
  readonly name: string
  readonly key: string
}

/** Keys that are pressed again and again are of no use in the palette. */
const repeatedKeys: readonly UiCommand[] = ['move', 'page', 'edge', 'choose', 'palette']

/** Lists all commands of a scope, in the order of the keys. */
export const listCommands = (
  scope: KeyScope,
  messages: Messages,
  paint: Pick<Paint, 'unicode' | 'spoken'>
): readonly Choice[] =>
  listBindings(scope, paint)
    .filter(({ command }) => !repeatedKeys.includes(command))
    .flatMap(({ command, keys }) => {
      const seen = new Set<number>()
      return Object.entries(keys).flatMap(([key, argument]) => {
        if (seen.has(argument)) return []
        seen.add(argument)
        const words: { readonly long: string; readonly each?: Readonly<Record<number, string>> } =
          messages.tui.keys[command]
        return [{ command, argument, name: words.each?.[argument] ?? words.long, key }]
      })
    })

/** Keeps the choices that have every typed word in their name or in the id of their command. */
export const filterChoices = (choices: readonly Choice[], typed: string): readonly Choice[] => {
  const words = typed
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
  return choices.filter(({ name, command }) => {
    const text = `${name} ${command}`.toLowerCase()
    return words.every((word) => text.includes(word))
  })
}
