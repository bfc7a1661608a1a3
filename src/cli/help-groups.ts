import type { Messages } from '../i18n/messages.ts'
import type { CommandDefinition } from './definition.ts'

type Group = keyof Messages['help']

/** The key is the name of the parent command. The last group also gets every command that is not named here. */
const groups: Readonly<Record<string, readonly (readonly [Group, string])[]>> = {
  quorate: [
    ['learning', 'learn labs course read check hint dismiss quiz challenge drill fault solve goto reset undo'],
    ['handingIn', 'grade submit exam ask messages'],
    ['controllers', 'up down status shell exec snapshot rebuild pager packages destroy'],
    ['teaching', 'gradebook regrade class lint verify'],
    ['computer', 'doctor export import vm box add-command completion']
  ],
  class: [
    ['classSetup', 'create add list web link password assistant'],
    ['classLesson', 'open look say history restore shell close'],
    ['classGrades', 'fetch exam release reopen grade'],
    ['classEnd', 'recover remove']
  ]
}

export const commandNames: readonly string[] = (groups['quorate'] ?? []).flatMap(([, names]) => names.split(' '))

/** Sorts the subcommands of a command for its help. Each subcommand has its group if the help has groups. */
export const groupCommands = (
  parent: string,
  definitions: readonly CommandDefinition[]
): readonly (readonly [CommandDefinition, Group | undefined])[] => {
  const places = (groups[parent] ?? []).flatMap(([group, names]) => names.split(' ').map((name) => ({ name, group })))
  const indexes = new Map(places.map(({ name }, index) => [name, index]))
  const placeOf = ({ syntax }: CommandDefinition): number =>
    indexes.get(syntax.split(' ')[0] ?? '') ?? places.length - 1
  return definitions
    .toSorted((one, other) => placeOf(one) - placeOf(other))
    .map((one) => [one, places[placeOf(one)]?.group])
}
