// The desk of an exam has no shell. So its texts advise the key of the UI in place of a command of Quorate.

import { splitSentences } from '../../base/text/sentences.ts'
import type { Messages } from '../../i18n/messages.ts'

/** The first pattern that matches the words of a command gives the key. */
const keysOfCommands: readonly (readonly [command: RegExp, key: string])[] = [
  [/^check.* --experiments/, 'e'],
  [/^check.* --watch/, 'r'],
  [/^check/, 'Enter'],
  [/^exam/, 'E'],
  [/^quiz/, 'a'],
  [/^read.* --variant/, 'v'],
  [/^reset/, 'R'],
  [/^undo/, 'U'],
  [/^(?:up|status)$/, 'u'],
  [/^snapshot/, 's'],
  [/^(?:shell|exec)/, '1/2/3'],
  [/^drill/, 'd'],
  [/^labs/, 'q'],
  [/^dismiss/, 'D'],
  [/^messages/, 'm'],
  [/^ask/, '!']
]

export const withKeyAdvice = (text: string, messages: Messages): string => {
  if (!text.includes('quorate ')) return text
  const [commands, words] = [Object.keys(messages.cli.commands), messages.exam.advice]
  const start = `(?<![\\w./-])quorate (?=(?:${commands.join('|')})(?![\\w-])|--[a-z])`
  const call = new RegExp(`(${words.runPattern})?\`?${start}((?:[^\\n\`,.()（），。；]|\\.(?=\\S))*)\`?`, 'g')
  const rewrite = (sentence: string): string => {
    // The UI is open already.
    if (sentence.includes('quorate learn')) return ''
    let hasKeys = true
    const rewritten = sentence
      .replace(/quorate exec (\S+) -- /g, '$1# ')
      .replace(call, (_, verb: string | undefined, command: string) => {
        const key = keysOfCommands.find(([pattern]) => pattern.test(command.trim()))?.[1]
        hasKeys &&= key !== undefined
        return verb?.startsWith('R') ? words.press(key ?? '').replace(/^p/, 'P') : words.press(key ?? '')
      })
    return hasKeys ? rewritten : `${words.askInstructor}${/ *$/.exec(sentence)?.[0]}`
  }
  const rewriteLine = (line: string): string => [...new Set(splitSentences(line).map(rewrite))].join('')
  return text.split('\n').map(rewriteLine).join('\n')
}
