// The instructor's room runs as a separate program, and only that program reads the key to the servers.

import { startPiped } from '../../base/programs/piped.ts'
import { runProgram } from '../../base/programs/run.ts'
import { quote } from '../../probes/shell.ts'
import type { RemoteTerminal, TerminalOptions } from './terminal.ts'

/** @param quorate has the words that start Quorate with the instructor's home */
export const openRoom = (
  quorate: readonly string[],
  { columns, rows, locale, onOutput }: TerminalOptions
): RemoteTerminal => {
  const room = [...quorate, '--lang', locale, 'class'].map(quote).join(' ')
  // script(1) provides the terminal, whose name is the first line. No shell is left behind the room.
  const command = `tty; stty cols ${columns} rows ${rows}; exec ${room}`
  const environment = { TERM: 'xterm-256color', COLORTERM: 'truecolor', SHELL: '/bin/sh', LANG: 'C.UTF-8' }
  const program = startPiped('script', ['--quiet', '--flush', '--command', command, '/dev/null'], environment)
  let terminal: string | undefined
  let size = [columns, rows] as const
  let isResizing = false
  /** Runs one `stty` at a time, however many sizes arrive. */
  const applySize = async (): Promise<void> => {
    isResizing = true
    for (let applied: unknown; terminal !== undefined && applied !== size;) {
      applied = size
      await runProgram('stty', ['-F', terminal, 'cols', String(size[0]), 'rows', String(size[1])])
    }
    isResizing = false
  }
  program.onData((_stream, chunk) => {
    const [line = '', name] = (terminal === undefined && /^(\/dev\/pts\/\d+)\r\n/.exec(chunk.toString('latin1'))) || []
    terminal ??= name
    onOutput(chunk.subarray(line.length))
  })
  return {
    write: program.write,
    resize: (...next) => {
      size = next
      if (!isResizing) void applySize()
    },
    hold: (isHeld) => program[isHeld ? 'pause' : 'resume'](),
    close: program.close,
    ended: program.ended.then(() => 'ended')
  }
}
