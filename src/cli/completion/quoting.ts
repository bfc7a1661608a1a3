/** Expands the variables of the environment, as a shell does. */
const withVariables = (text: string, environment: NodeJS.ProcessEnv): string =>
  text.replace(
    /\$(?:(\w+)|\{(\w+)\})/g,
    (_, plain?: string, braced?: string) => environment[plain ?? braced ?? ''] ?? ''
  )

const withHome = (text: string, environment: NodeJS.ProcessEnv): string =>
  text.replace(/^~(?=\/|$)/, () => environment['HOME'] ?? '~')

/** Returns the value of a word from fish, which has removed the quotation marks. */
export const expandUnquoted = (word: string, environment: NodeJS.ProcessEnv): string =>
  withVariables(withHome(word, environment), environment)

/**
 * Returns the value of a word as it is typed in bash or zsh, where a quotation mark may still be open.
 * No command is run, so `$(…)` stays unchanged.
 */
export const expandTyped = (typed: string, environment: NodeJS.ProcessEnv): string =>
  withHome(typed, environment).replace(
    /'([^']*)'?|"((?:[^"\\]|\\.)*)"?|\\(.?)|([^'"\\]+)/gs,
    (_, single?: string, double?: string, escaped?: string, bare?: string) =>
      single ??
      escaped ??
      (double === undefined
        ? withVariables(bare ?? '', environment)
        : withVariables(double, environment).replace(/\\(["\\$`])/g, '$1'))
  )

/** Finds the quotation mark that is still open at the end of the typed text. */
const openQuote = (typed: string): string | undefined =>
  /^(?:[^'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")*(?<mark>['"])/s.exec(typed)?.groups?.['mark']

/** Escapes a value for bash, so that the value can follow the typed text. */
export const escapeForBash = (value: string, typed: string): string => {
  switch (openQuote(typed)) {
    case "'":
      return value.replaceAll("'", "'\\''")
    case '"':
      return value.replace(/["\\$`]/g, '\\$&')
    default:
      return value.replace(/[^\p{L}\p{N}\p{M}_./=:@%+,-]/gu, '\\$&')
  }
}

/** Joins the pieces of words that bash has cut at `=` and `:`. */
export const joinPieces = (pieces: readonly string[]): readonly string[] => {
  const words: string[] = []
  let isOpen = false
  for (const piece of pieces) {
    const isCut = /^[=:]+$/.test(piece)
    if ((isCut || isOpen) && words.length > 0) words.push(`${words.pop()}${piece}`)
    else words.push(piece)
    isOpen = isCut
  }
  return words
}
