import { describe, expect, it } from 'vitest'
import { findCardIn, findFreePrefix, type OwnAddress, parseNetworks } from '../../../src/testbed/machines/addresses.ts'

const having = (...addresses: readonly string[]): OwnAddress[] =>
  addresses.map((address, index) => ({ card: `eth${index}`, address }))

describe("the networks of a lab and the machine's own addresses", () => {
  it('finds the card with an address in one of the two networks', () => {
    expect(findCardIn('10.77', having('127.0.0.1', '10.77.1.5'))).toBe('eth1')
    expect(findCardIn('10.77', having('10.77.2.5', '10.7.0.1'))).toBeUndefined()
  })

  it('a lab without a prefix gets the first free one', () => {
    expect(findFreePrefix(undefined, [])).toBe('10.77')
    expect(findFreePrefix(undefined, having('10.77.0.1', '10.78.0.1'))).toBe('10.79')
  })

  it('starts again at the lowest prefix when no higher one is free', () => {
    expect(findFreePrefix('10.255', having('10.255.0.1'))).toBe('10.0')
  })

  it('finds the network of a stopped lab in the routes, and no network behind a gateway', () => {
    const routes = `Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
eth0\t00000000\t010200C0\t0003\t0\t0\t0\t00000000\t0\t0\t0
qrb4331340m\t00004D0A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
eth0\t00004E0A\t010200C0\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0
`
    expect(parseNetworks(routes)).toEqual([{ card: 'qrb4331340m', address: '10.77.0.0' }])
  })
})
