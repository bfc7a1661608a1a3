import type { DeskScreen } from '../../class/room/screen.ts'
import type { Capabilities } from '../frame/capabilities.ts'
import type { Size } from '../frame/layout.ts'
import { Emulator } from '../shell/emulator.ts'
import { drawScreen } from '../shell/rows.ts'

export interface Viewport extends Size {
  readonly left: number
  readonly top: number
}

/** This text ends an open sequence, resets the terminal, stops wrapping, and selects tmux's lines for boxes. */
const fresh = '\u0018\u001bc\u001b[?7l\u001b)0'

/** This class draws the screen of a desk in memory. Only the characters and their styles come out again. */
export class ScreenCopy {
  readonly #emulator = new Emulator({ columns: 80, rows: 24 }, { onReply: () => undefined, onMark: () => undefined })

  load({ columns, rows, untrustedText }: DeskScreen): Promise<void> {
    const { terminal } = this.#emulator
    terminal.resize(columns, rows)
    return new Promise((resolve) => terminal.write(fresh + untrustedText.replaceAll('\n', '\r\n'), resolve))
  }

  rowsIn(viewport: Viewport, capabilities: Capabilities): readonly string[] {
    const { active } = this.#emulator.terminal.buffer
    return drawScreen(active, active.baseY + viewport.top, viewport, capabilities)
  }
}
