// These lines are what the operator's tools print in a state. The model and the real cluster show the same lines.

import type { Evidence } from './state.ts'

export const quoteTotalVotes = (node: number, votes: number): Evidence => ({
  node,
  command: 'corosync-quorumtool -s | grep Total',
  line: `Total votes:      ${votes}`
})

export const quoteQuorate = (node: number, hasQuorum: boolean): Evidence => ({
  node,
  command: 'corosync-quorumtool -s | grep Quorate:',
  line: `Quorate:          ${hasQuorum ? 'Yes' : 'No'}`
})

export const quoteUnclean = (node: number, lost: number): Evidence => ({
  node,
  command: 'crm_mon -1 | grep UNCLEAN',
  line: `  * Node controller${lost}: UNCLEAN (offline)`
})

export const quoteOffline = (node: number, lost: readonly number[]): Evidence => ({
  node,
  command: 'crm_mon -1 | grep OFFLINE',
  line: `  * OFFLINE: [ ${lost.map((number) => `controller${number}`).join(' ')} ]`
})

export const quoteGaleraStatus = (node: number, name: string, value: string | number): Evidence => ({
  node,
  command: `mariadb -NBe "show status like '${name}'"`,
  line: `${name}  ${value}`
})

/** `ps` shows the state `T` for a process that a signal has stopped. */
export const quoteProcess = (node: number, name: string, isHung: boolean): Evidence =>
  isHung
    ? { node, command: `ps -o state=,comm= -C ${name}`, line: `T ${name}` }
    : { node, command: `pgrep -c -x ${name}`, line: '0' }
