import { type SectionOutput, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import type { socketWords } from './facts.ts'
import { type HaproxyState, readHaproxyState } from './stats.ts'

export const findSocket = script('systems/haproxy/find-socket.sh')

export const showState = "echo 'show info;show stat' | timeout 2 socat -t 60 - UNIX-CONNECT:$found,readbytes=200000"

export const readState = ({
  output,
  exitCode
}: SectionOutput): { readonly state: HaproxyState | undefined; readonly word: (typeof socketWords)[number] } => {
  const { received = '', end } = /^(?<received>[\s\S]*)^end (?<end>\d{1,3})\s*$/m.exec(output)?.groups ?? {}
  const state = end === '0' ? readHaproxyState(received) : undefined
  if (state !== undefined) return { state, word: 'answered' }
  if (exitCode === 3) return { state, word: 'not-configured' }
  if (exitCode === 4) return { state, word: 'absent' }
  if (end === '124' || end === '137' || (end !== undefined && received === '')) return { state, word: 'silent' }
  return { state, word: /refused/i.test(received) ? 'refused' : 'not-understood' }
}

/** The table has about 200 columns. These show proxy, server, status, backup, and the result of the last health check. */
const shownColumns = [0, 1, 17, 20, 36, 37]

/** Makes the excerpt of `showState`: the heading and the rows of the servers, or the error. */
export const showServers = (output: string): string =>
  splitLines(output)
    .filter((line) => /^# pxname|socat\[|^[^,]*,(?!FRONTEND,|BACKEND,)[^,]*,\d/.test(line))
    .map((line) =>
      line.includes('socat[')
        ? line
        : line
            .split(',')
            .filter((_, index) => shownColumns.includes(index))
            .join()
    )
    .join('\n')
