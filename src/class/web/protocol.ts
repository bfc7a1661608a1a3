// The page and the server exchange these WebSocket messages. Binary messages are the terminal's input and output.

/** An ending says why the server closes a terminal. It is the reason of the close frame, and the key of a text. */
export const endings = [
  'ended',
  'replaced',
  'revoked',
  'unreachable',
  'other-key',
  'other-password',
  'too-often',
  'too-much'
] as const
export type Ending = (typeof endings)[number]

/** A notice is a text message of the page with its size, or with the number of bytes that it has drawn. */
export type Notice = { readonly resize: readonly [columns: number, rows: number] } | { readonly drawn: number }

/** The server sends an empty text this often, in milliseconds. A page cannot see the pings of the protocol. */
export const heartbeatInterval = 15_000
