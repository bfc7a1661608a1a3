import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'

export const referenceWords = ['time-source', 'controller', 'own-clock', 'stranger', 'none'] as const

export const leapWords = ['normal', 'insert-second', 'delete-second', 'not-synchronised'] as const

export const findHostController = (host: string, { nodes }: Topology): NodeName | undefined =>
  nodeNames.find((name) => name === host || nodes[name].management === host || nodes[name].cluster === host)

/** The local clock has this reference ID, which is 127.127.1.1. */
const ownClock = '7F7F0101'
const nothing = '00000000'

const referenceOf = (id: string, topology: Topology) => {
  const word = (reference: (typeof referenceWords)[number], referenceAddress?: string) => ({
    reference,
    referenceAddress
  })
  if (id === nothing) return word('none')
  if (id === ownClock) return word('own-clock')
  const address = [0, 2, 4, 6].map((at) => Number.parseInt(id.slice(at, at + 2), 16)).join('.')
  if (address === topology.labHost) return word('time-source', address)
  return word(findHostController(address, topology) === undefined ? 'stranger' : 'controller', address)
}

const trackingLine =
  /^(?<id>[0-9A-F]{8}),[^,]*,(?<stratum>\d{1,2}),[\d.]+,-?\d+\.\d+,(?:-?[\d.]+,){8}(?<leap>[A-Z][a-z ]+)$/m

const leaps: Readonly<Record<string, (typeof leapWords)[number]>> = {
  Normal: 'normal',
  'Insert second': 'insert-second',
  'Delete second': 'delete-second',
  'Not synchronised': 'not-synchronised'
}

/** Reads `chronyc -N -c tracking`. The result is undefined if the output is incomplete. */
export const readTracking = (output: string, topology: Topology) => {
  const { id, stratum, leap: word } = trackingLine.exec(output)?.groups ?? {}
  const leap = leaps[word ?? '']
  if (id === undefined || leap === undefined) return undefined
  return { ...referenceOf(id, topology), stratum: Number(stratum), leap }
}
