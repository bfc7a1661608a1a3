// No list knows every place of a password. So a stored command keeps only words that are known to be harmless.

import type { Values, Variables } from './redact.ts'
import { maskAnyText, maskUrls, nameOwnPasswords, redacted, systemPath } from './redact.ts'
import { type Vocabulary, wordPattern } from './vocabulary.ts'

export interface KnownWords {
  readonly variables: Variables
  readonly values: Values
  readonly vocabulary: () => Vocabulary
}

/** A token is the text between spaces, quotes and shell operators. `[hash 1a2b]` is how Quorate shows a key. */
const tokenPattern = /\[hash \w{4}\]|[^\s"'`|;]+/g

/** A path, the name of an option, or a hash is harmless at the start of a token, whatever its words are. */
const harmlessStart = new RegExp(
  `^(?:[<>(]*${systemPath.source}|--[a-z][a-z-]*(?==|$)|-[a-oq-zA-OQ-Z][a-zA-Z]{0,4}$|-[a-zA-Z]|\\[hash \\w{4}\\])`
)

/** Masks a token from its first unknown word on. Symbols such as `@` and `!` join words to one password. */
const maskToken = (token: string, isHarmless: (word: string, before: string) => boolean): string => {
  const start = harmlessStart.exec(token)?.[0].length ?? 0
  const words = [...token.slice(start).matchAll(wordPattern)]
  const unknown = words.find(({ 0: word, index }) => !isHarmless(word, token.slice(0, start + index)))
  if (unknown === undefined) return token
  return token.slice(0, start) + token.slice(start, start + unknown.index).replace(/[^=:,./_(-]*$/, '') + redacted
}

const announcesPassword = /pas+w|pass(?![a-z])|pwd?\b|secret|identified|_user\b|auth\b|cookie/i

/** A word of this form is a program if it begins a command, and an option or a path follows. */
const programName = /^[a-z][a-z0-9-]*[a-z]$/

/** Only a variable or a keyword in capitals may follow this text. */
const beforePassword = /(?<![_a-z])passw(?:or)?d[ =:"']+$/i

/** This many arguments after an announcing word may be the password, as in `add_user NAME PASSWORD`. */
const guardedArguments = 3

/**
 * Masks the unknown words of a line. A password may also be a word of the course, such as `nova`. So near a word that
 * announces a password, a word stays only if the course has it behind the same word.
 */
const maskLine = (line: string, vocabulary: Vocabulary): string => {
  const hasPassword = announcesPassword.test(line)
  let previousWord = ''
  let guarded = 0
  return line.replace(tokenPattern, (token: string, at: number) => {
    if (
      !hasPassword &&
      programName.test(token) &&
      /(?:^|[|;] ?)$/.test(line.slice(0, at)) &&
      /^ [-/]/.test(line.slice(at + token.length))
    )
      return token
    const isPrinted = hasPassword && /\b(?:echo|printf) [^|]*$/.test(line.slice(0, at))
    const isGuarded = guarded > 0 || isPrinted
    const masked = maskToken(token, (word, before) => {
      const last = before.match(wordPattern)?.at(-1) ?? previousWord
      if (before.endsWith('{{')) return vocabulary.has(word)
      // Some programs have long options with one dash.
      if (/^-\w$/.test(before) && vocabulary.has(before.slice(1) + word)) return true
      if (/^[a-z]/.test(word) && beforePassword.test(line.slice(Math.max(0, at - 40), at) + before)) return false
      const isAssigned = /[=:]/.test(before) && announcesPassword.test(before)
      const isInLogin = /^-[pP]$/.test(before) || (/\D/.test(word) && /\w[:%!@#$&]+$/.test(before))
      if (isGuarded || isAssigned || isInLogin) return vocabulary.hasPair(last, word) && vocabulary.has(word)
      return /^\d{1,3}$/.test(word) || vocabulary.has(word) || vocabulary.isTypo(word)
    })
    previousWord = token.match(wordPattern)?.at(-1) ?? previousWord
    if (announcesPassword.test(token) && !/[=:].|\{\{/.test(token)) guarded = guardedArguments
    else if (/^-[pP]$/.test(token)) guarded = 1
    else if (!token.startsWith('-') && /\w/.test(token)) guarded = Math.max(0, guarded - 1)
    return masked
  })
}

/** Masks a typed command. Paths, options and the course's words stay, as the learner's evidence in a drill. */
export const redactCommand = (command: string, { variables, values, vocabulary }: KnownWords): string =>
  maskUrls(nameOwnPasswords(command, variables, values)).replace(/.+/g, (line) => maskLine(line, vocabulary()))

interface Run {
  readonly command: string
  readonly output: string
}

/** Masks a command and its output. Errors often quote arguments, so the output loses the same words. */
export const redactRun = ({ command, output }: Run, known: KnownWords): Run => {
  const { variables, values } = known
  const joined = nameOwnPasswords(command.replace(/[ \t]*\\\n[ \t]*/g, ' '), variables, values)
  const masked = redactCommand(joined, known)
  // A password may stand directly behind the letter of an option.
  const lost = new Set(`${joined} ${joined.replace(/(?<!\w)-\w/g, ' ')}`.match(wordPattern))
  for (const word of masked.match(wordPattern) ?? []) lost.delete(word)
  const isKept = (word: string, before: string): boolean => !lost.has(word) && !lost.has(before.slice(1) + word)
  return {
    command: masked,
    output: maskAnyText(nameOwnPasswords(output, variables, values)).replace(tokenPattern, (token) =>
      maskToken(token, isKept)
    )
  }
}
