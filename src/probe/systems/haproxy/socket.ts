// The answer of HAProxy's statistics socket.

import type { SectionOutput } from '../../probe.ts'
import type { socketWords } from './facts.ts'
import { type HaproxyState, readHaproxyState } from './stats.ts'

export const readState = ({
  output,
  exitCode
}: SectionOutput): { readonly state: HaproxyState | undefined; readonly word: (typeof socketWords)[number] } => {
  const { said = '', end } = /^(?<said>[\s\S]*)^end (?<end>\d{1,3})\s*$/m.exec(output)?.groups ?? {}
  const state = end === '0' ? readHaproxyState(said) : undefined
  if (state !== undefined) return { state, word: 'answered' }
  if (exitCode === 3) return { state, word: 'not-configured' }
  if (exitCode === 4) return { state, word: 'absent' }
  if (end === '124' || end === '137' || (end !== undefined && said === '')) return { state, word: 'silent' }
  return { state, word: /refused/i.test(said) ? 'refused' : 'not-understood' }
}

/** The state of the servers as a table for people. */
export const shownState = (output: string): string => {
  const { state } = readState({ output, exitCode: 0 })
  if (state === undefined) return output
  return state.servers
    .map(({ proxy, name, status, backup, check, code }) =>
      [proxy, name, status, backup ? 'backup' : 'active', check, code].join(' ').trim()
    )
    .join('\n')
}
