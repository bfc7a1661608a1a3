import { spawn } from 'node:child_process'

/** These programs fill a clipboard. Each key is the variable that shows that the clipboard exists. */
const programs: Readonly<Record<string, readonly [string, ...string[]]>> = {
  TMUX: ['tmux', 'load-buffer', '-w', '-'],
  WAYLAND_DISPLAY: ['wl-copy'],
  DISPLAY: ['xclip', '-selection', 'clipboard']
}

/** Apple's Terminal ignores OSC 52, and its pbcopy is out of reach from a virtual machine. */
export const canCopy = (environment = process.env): boolean =>
  environment['TERM_PROGRAM'] !== 'Apple_Terminal' || process.platform === 'darwin'

/**
 * Asks the terminal to copy a text (OSC 52), which also works over SSH. Some terminals and tmux ignore the request
 * without an answer, so the programs for the clipboard get the text as well, if they are installed.
 */
export const copyToClipboard = (text: string, terminal: NodeJS.WritableStream, environment = process.env): void => {
  terminal.write(`\u001b]52;c;${Buffer.from(text).toString('base64')}\u0007`)
  const wanted = Object.entries(programs).flatMap(([variable, call]) => (environment[variable] ? [call] : []))
  if (process.platform === 'darwin') wanted.push(['pbcopy'])
  for (const [file, ...args] of wanted) {
    // wl-copy and xclip stay until something else is copied.
    const child = spawn(file, args, { env: environment, detached: true, stdio: ['pipe', 'ignore', 'ignore'] })
    child.on('error', () => undefined).unref()
    child.stdin.on('error', () => undefined).end(text)
  }
}
