import { readFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { isInDesk } from '../../base/desk.ts'
import { defaultPrefix } from '../../base/topology.ts'
import type { Lock } from '../../progress/store/lock.ts'
import { tryMachineLock } from '../../progress/store/machine-lock.ts'

export interface OwnAddress {
  readonly card: string
  /** The address belongs to this machine, or to the network that the card is connected to. */
  readonly address: string
}

/**
 * Reads the networks of the cards from Linux's `/proc/net/route`, whose addresses are hexadecimal, with the last byte
 * first. Networks behind a gateway are left out.
 */
export const parseNetworks = (routes: string): readonly OwnAddress[] =>
  routes.split('\n').flatMap((line) => {
    const [card = '', destination = '', gateway] = line.split(/\s+/)
    if (gateway !== '00000000' || !/^[\dA-F]{8}$/.test(destination)) return []
    const bytes = [...Buffer.from(destination, 'hex')].toReversed()
    return [{ card, address: bytes.join('.') }]
  })

/**
 * Lists this machine's addresses. Node omits unconnected cards, as of a stopped testbed, but Linux has their routes.
 */
const ownAddresses = (): readonly OwnAddress[] => {
  const known = Object.entries(networkInterfaces()).flatMap(([card, addresses = []]) =>
    addresses.map(({ address }) => ({ card, address }))
  )
  try {
    return [...known, ...parseNetworks(readFileSync('/proc/net/route', 'utf8'))]
  } catch {
    // Other systems have no such file.
    return known
  }
}

/** Finds the network card of this machine that has an address in the networks of a prefix. */
export const findCardIn = (prefix: string, own: readonly OwnAddress[] = ownAddresses()): string | undefined =>
  own.find(({ address }) => address.startsWith(`${prefix}.0.`) || address.startsWith(`${prefix}.1.`))?.card

/** Finds the first prefix from `first` on whose networks this machine does not use. Returns `first` if none is free. */
export const findFreePrefix = (first = defaultPrefix, own: readonly OwnAddress[] = ownAddresses()): string => {
  const begin = Number(first.slice('10.'.length))
  for (let step = 0; step < 256; step++) {
    const prefix = `10.${(begin + step) % 256}`
    if (findCardIn(prefix, own) === undefined) return prefix
  }
  return first
}

/** Reserves a prefix while a testbed is created. @returns undefined if the prefix is reserved or in use */
export const claimPrefix = async (prefix: string): Promise<Lock | undefined> => {
  const claim = await tryMachineLock(`networks-${prefix}`)
  // The cards are read only now, because a testbed that has just released the claim has its networks by now. A desk has
  // the lab host's address from the start, on a network that only its testbed uses.
  if (claim === undefined || isInDesk() || findCardIn(prefix) === undefined) return claim
  await claim.release()
  return undefined
}

export interface ClaimedPrefix {
  readonly prefix: string
  readonly claim: Lock
}

/** Reserves the first prefix whose networks are free, if there is such a prefix. */
export const claimFreePrefix = async (): Promise<ClaimedPrefix | undefined> => {
  const begin = Number(defaultPrefix.slice('10.'.length))
  for (let step = 0; step < 256; step++) {
    const prefix = `10.${(begin + step) % 256}`
    const claim = await claimPrefix(prefix)
    if (claim !== undefined) return { prefix, claim }
  }
  return undefined
}
