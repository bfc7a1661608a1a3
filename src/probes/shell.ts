// This module builds shell text from commands and from the script files of `src/probes`.

import { readFileSync } from 'node:fs'
import { basename, extname, join } from 'node:path'
import { rootFolder } from '../base/root.ts'

/** People see the shell text `shown`, which has the name of a file where `text` has its content. */
export type Shell = string | { readonly text: string; readonly shown: string }

export const getSentText = (shell: Shell): string => (typeof shell === 'string' ? shell : shell.text)
export const getShownText = (shell: Shell): string => (typeof shell === 'string' ? shell : shell.shown)

/** Quotes any text as one word of the shell. */
export const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

/** This pattern matches the script files from the root of the project. The files are shipped beside the bundle. */
export const scriptFiles = 'src/probes/**/*.{sh,pl,py,erl,sql}'

const files = new Map<string, string>()

/** Leaves out lines with only a comment, so that a changed comment makes no recording stale. */
const readScript = (file: string): string =>
  files.getOrInsertComputed(file, () =>
    readFileSync(join(rootFolder, 'src/probes', file), 'utf8')
      .replaceAll('\r\n', '\n')
      .replace(/^[ \t]*(?:(?:#|%%|--)(?:[ !].*)?)?\n/gm, '')
  )

/** Files are read when a script is sent, not when the program starts. */
export const deferShell = (shown: string, makeText: () => string): Shell => ({
  shown,
  get text() {
    return makeText()
  }
})

/** Joins parts of a command line with spaces. */
export const joinWords = (...parts: readonly Shell[]): Shell =>
  deferShell(parts.map(getShownText).join(' '), () => parts.map(getSentText).join(' '))

/** Quotes the content of files as one word of the shell. */
export const quoteFiles = (...paths: readonly string[]): Shell =>
  deferShell(`"$(cat ${paths.map((path) => basename(path)).join(' ')})"`, () => quote(paths.map(readScript).join('')))

/** Returns the text of a script, to run in the current shell. The text replaces the positional parameters. */
export const inlineScript = (file: string, ...args: readonly Shell[]): string =>
  `set -- ${args.map(getSentText).join(' ')}\n${readScript(file)}`

/**
 * Builds the call of a script file. The call carries the script, so nothing is installed on a controller.
 * @param file is relative to `src/probes`
 * @param args are words of the shell, so they need their own quotes
 */
export const script = (file: string, ...args: readonly Shell[]): Shell => {
  const call = (program: string): string => [program, basename(file), ...args.map(getShownText)].join(' ')
  const run = (program: string) => (): string => getSentText(joinWords(program, quoteFiles(file), ...args))
  if (extname(file) === '.pl') return deferShell(call('perl'), run('perl -e'))
  if (extname(file) === '.py') return deferShell(call('python3'), run('python3 -c'))
  // A subshell costs less than a new shell.
  return deferShell(call('sh'), () => `(${inlineScript(file, ...args)})`)
}
