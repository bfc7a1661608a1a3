import { resolve } from 'node:path'
import { nodeNames } from '../../base/topology.ts'
import { version } from '../../base/version.ts'
import type { Course } from '../../course/course.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { measureWidth } from '../../render/terminal/cells.ts'
import { type Choice, type CommandLine, type CommandTable, parseCommandLine } from '../completion/command-line.ts'
import { escapeForBash, expandTyped, expandUnquoted, joinPieces } from '../completion/quoting.ts'
import { shells } from '../completion/shells.ts'
import type { CliContext, CommandHandler } from '../context.ts'

interface Candidate {
  readonly value: string
  /** The description is shown beside the value, and may be empty. */
  readonly description: string
}

const undescribed = (values: readonly string[]): readonly Candidate[] =>
  values.map((value) => ({ value, description: '' }))

/** Lists the candidates for an argument or an option, by the name of its value in the table of commands. */
const valuesOf = async (
  name: string,
  before: readonly string[],
  { courseFolder, home, locale }: CliContext
): Promise<readonly Candidate[]> => {
  const course = (): Promise<Course> => loadCourse(courseFolder, { folder: home.cache, version })
  switch (name) {
    case 'lab':
      return (await course()).labs
        .filter(({ id }) => !before.includes(id))
        .map(({ id, title }) => ({ value: id, description: title[locale] }))
    case 'task':
    case 'check': {
      const lab = (await course()).labs.find(({ id }) => id === before[0])
      return (lab?.[`${name}s`] ?? []).map(({ id, title }) => ({ value: id, description: title[locale] }))
    }
    case 'drill':
      return undescribed((await course()).file.drills ?? [])
    case 'node':
      return undescribed(nodeNames)
    case 'node|all':
      return undescribed([...nodeNames, 'all'])
    case 'snapshot':
      return undescribed((await readManifest(home))?.snapshots.map((snapshot) => snapshot.name) ?? [])
    case 'shell':
      return undescribed(shells)
    case 'file':
    case 'path':
      return undescribed(['/files'])
    case 'dir':
      return undescribed(['/folders'])
    default:
      return []
  }
}

const descriptionOf = ({ help }: Choice, { messages }: CliContext): string => {
  if (help === undefined) return ''
  return help.of === 'commands' ? messages.cli.commands[help.key] : messages.cli.options[help.key]
}

const candidatesFor = async (
  { completion, options, instead }: CommandLine,
  context: CliContext
): Promise<readonly Candidate[]> => {
  const folder = options.get('--course')
  const courseFolder = folder === undefined ? context.courseFolder : resolve(folder)
  if (completion.kind === 'value') return valuesOf(completion.name, completion.before, { ...context, courseFolder })
  return [
    ...completion.choices.map((choice) => ({ value: choice.value, description: descriptionOf(choice, context) })),
    ...(instead === undefined ? [] : await valuesOf(instead, [], { ...context, courseFolder }))
  ]
}

const isOneLine = ({ value }: Candidate): boolean => value !== '' && !/\p{Cc}/u.test(value)

/**
 * Runs `quorate complete SHELL -- WORD…`, which prints the candidates for the last word, one on each line.
 * Shells call this command while a person types, so it prints no errors.
 */
export const run: CommandHandler<[CommandTable, string | undefined, readonly string[]]> = async (
  context,
  table,
  shell,
  typed
) => {
  const { env } = process
  const pieces = typed[0] === '--' ? typed.slice(1) : typed
  const words = (shell === 'bash' ? joinPieces(pieces) : pieces).map((word) =>
    shell === 'fish' ? expandUnquoted(word, env) : expandTyped(word, env)
  )
  try {
    const line = parseCommandLine(table, words)
    const found = (await candidatesFor(line, context)).filter(isOneLine)
    const isPath = found[0]?.value.startsWith('/') === true
    const candidates = isPath ? found : found.map((one) => ({ ...one, value: line.prefix + one.value }))
    const lines = isPath
      ? candidates.map(({ value }) => value)
      : shell === 'bash'
        ? forBash(candidates, words.at(-1) ?? '', pieces.at(-1) ?? '')
        : shell === 'zsh'
          ? forZsh(candidates)
          : candidates.map(({ value, description }) => (description === '' ? value : `${value}\t${description}`))
    if (lines.length > 0) context.print(lines.join('\n'))
  } catch {
    // The command itself will report a broken course or an unreadable home.
  }
  return 0
}

/** Bash wants only the matching candidates, escaped, and only their part after the last `=` or `:`. */
const forBash = (candidates: readonly Candidate[], word: string, piece: string): readonly string[] => {
  const cut = word.search(/[^=:]*$/)
  return candidates
    .filter(({ value }) => value.startsWith(word))
    .map(({ value }) => escapeForBash(value.slice(cut), piece))
}

/** Zsh shows a separate text for each candidate, which has the value and the description in columns. */
const forZsh = (candidates: readonly Candidate[]): readonly string[] => {
  const column = Math.max(0, ...candidates.map(({ value }) => measureWidth(value))) + 2
  return candidates.map(
    ({ value, description }) =>
      `${value}\t${value}${description === '' ? '' : ' '.repeat(column - measureWidth(value)) + description}`
  )
}
