import type { Locale } from '../../i18n/messages.ts'
import type { Ending } from './protocol.ts'

export interface TerminalOptions {
  readonly columns: number
  readonly rows: number
  readonly locale: Locale
  readonly isSpoken: boolean
  readonly onOutput: (chunk: Buffer) => void
}

/** A browser uses a desk or the room through this interface. */
export interface RemoteTerminal {
  write(data: Buffer): void
  resize(columns: number, rows: number): void
  /** Holds back further output, or lets it come again. */
  hold(isHeld: boolean): void
  close(): void
  readonly ended: Promise<Ending>
}
