import { randomBytes } from 'node:crypto'
import pLimit from 'p-limit'
import type { Channel, ChannelAnswer } from './engine.ts'

/** A plain shell runs on a controller without a terminal. */
export interface PlainShell {
  onData(listener: (stream: 'stdout' | 'stderr', chunk: Buffer) => void): void
  write(data: string): void
  close(): void
  readonly ended: Promise<number>
}

/**
 * Runs scripts one after another in a shell that stays open. The output of each script ends with a random mark, which
 * no script can imitate. A shell that does not print the mark in time is closed, because its late output would look
 * like the output of the next script.
 */
export const openChannelOver = (shell: PlainShell): Channel => {
  let closed = false
  let receive: ((chunk: Buffer) => void) | undefined
  let giveUp: (() => void) | undefined
  const inTurn = pLimit(1)

  const close = (): void => {
    closed = true
    shell.close()
    giveUp?.()
  }
  shell.onData((stream, chunk) => {
    if (stream === 'stdout') receive?.(chunk)
  })
  shell.ended.then(close, close)

  const ask = async (script: string, limits: { milliseconds: number; bytes: number }): Promise<ChannelAnswer> => {
    if (closed) return { kind: 'silent', reason: 'closed' }
    const mark = `--${randomBytes(16).toString('hex')}--`
    // The shell joins the two halves, so that the mark is not part of the script's own text.
    const [head, rest] = [mark.slice(0, 10), mark.slice(10)]
    return new Promise((resolve) => {
      const chunks: Buffer[] = []
      let size = 0
      let end = Buffer.alloc(0)
      const finish = (answer: ChannelAnswer): void => {
        clearTimeout(timer)
        receive = undefined
        giveUp = undefined
        resolve(answer)
      }
      const timer = setTimeout(() => {
        finish({ kind: 'silent', reason: 'time-out' })
        close()
      }, limits.milliseconds)
      giveUp = () => finish({ kind: 'silent', reason: 'closed' })
      receive = (chunk) => {
        if (size < limits.bytes) chunks.push(chunk.subarray(0, limits.bytes - size))
        size += chunk.length
        end = Buffer.concat([end, chunk]).subarray(-mark.length - 1)
        if (end.toString('latin1') !== `${mark}\n`) return
        const text = Buffer.concat(chunks).toString('utf8')
        finish({ kind: 'output', text: size <= limits.bytes ? text.slice(0, -mark.length - 1) : text })
      }
      shell.write(`(\n${script}\n) </dev/null 2>/dev/null\nprintf '%s%s\\n' '${head}' '${rest}'\n`)
    })
  }

  return {
    ask: (script, limits) => inTurn(ask, script, limits),
    [Symbol.dispose]: close
  }
}
