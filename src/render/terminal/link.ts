/** A `Link` is the target of a hyperlink, and comes from `createLink`. */
export interface Link {
  /** The address is printable ASCII only, so that it cannot break out of its escape sequence. */
  readonly address: string
}

/** Terminals refuse longer addresses or cut them off; the limit of VTE is 2083. */
const maxAddressLength = 2000

/**
 * Creates a link to a web page or a mail address, and encodes the characters beyond ASCII.
 * @returns undefined for anything else, such as a file or an anchor
 */
export const createLink = (href: string): Link | undefined => {
  if (!/^(?:https?|mailto):/i.test(href)) return undefined
  const address = URL.parse(href)?.href
  if (address === undefined || address.length > maxAddressLength || !/^[!-~]+$/.test(address)) return undefined
  return { address }
}

/** Makes a text a hyperlink (OSC 8): https://gist.github.com/egmontkob/eb114294efbcd5adb1944c9f3cb5feda */
export const formatLink = (text: string, { address }: Link): string =>
  `\u001b]8;;${address}\u001b\\${text}\u001b]8;;\u001b\\`

/** Compares a version such as `3.4.15`, or a date such as `20240203`. */
const isAtLeast = (version: string | undefined, ...least: readonly number[]): boolean => {
  const parts = (version ?? '').split(/[.-]/).map(Number)
  const differing = least.findIndex((part, index) => parts[index] !== part)
  return differing === -1 || (parts[differing] ?? 0) > (least[differing] ?? 0)
}

/**
 * Tests whether the terminal supports hyperlinks, as far as its environment tells. The versions are from the package
 * supports-hyperlinks (https://github.com/chalk/supports-hyperlinks). `FORCE_HYPERLINK` overrides everything.
 * tmux and screen may drop links with their addresses, so addresses are written out there. VTE 0.50.0 crashes on links.
 */
export const showsLinks = (environment: NodeJS.ProcessEnv): boolean => {
  const { FORCE_HYPERLINK: forced, TERM: term = '', TERM_PROGRAM: program, VTE_VERSION: vte } = environment
  if (forced) return Number(forced) !== 0
  if (environment['TMUX'] || environment['STY'] || /^(?:tmux|screen|dumb|linux)/.test(term)) return false
  if (environment['WT_SESSION']) return true
  const version = environment['TERM_PROGRAM_VERSION']
  switch (program) {
    case 'iTerm.app':
      return isAtLeast(version, 3, 1)
    case 'WezTerm':
      return isAtLeast(version, 20_200_620)
    case 'vscode':
      return isAtLeast(version, 1, 72)
    case 'ghostty':
    case 'zed':
      return true
  }
  if (/^(?:alacritty|xterm-kitty|xterm-ghostty|foot)/.test(term)) return true
  return vte !== undefined && vte !== '0.50.0' && Number(vte) >= 5000
}
