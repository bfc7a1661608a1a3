import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readFirewall } from '../../../../src/probes/systems/host/firewall.ts'

const read = (output: string, exitCode = 0) => readFirewall({ output, exitCode }, '10.77')

const ruleset = `table inet hardening {
	chain input {
		type filter hook input priority filter; policy drop;
		ct state established,related accept
		tcp dport 22 accept comment "drop in"
		udp dport 123 drop
	}
	chain output {
		type filter hook output priority filter; policy accept;
	}
}
table ip filter {
	chain INPUT {
		type filter hook input priority filter; policy accept;
		meta l4proto tcp tcp dport 4567 counter packets 3 bytes 180 drop
		ip saddr 10.77.0.12 counter packets 0 bytes 0 reject with icmp port-unreachable
	}
}
`

describe('the firewall', () => {
  it('has a number of rules, and a list of those that drop packets', () => {
    expect(read(ruleset)).toEqual({
      firewallDrops: [
        'input: type filter hook input priority filter; policy drop;',
        'input: udp dport 123 drop',
        'INPUT: meta l4proto tcp tcp dport 4567 drop',
        'INPUT: ip saddr 10.77.0.12 reject with icmp port-unreachable'
      ],
      firewallCuts: [
        'input: udp dport 123 drop',
        'INPUT: meta l4proto tcp tcp dport 4567 drop',
        'INPUT: ip saddr 10.77.0.12 reject with icmp port-unreachable'
      ]
    })
  })

  it('may be empty', () => {
    expect(read('')).toEqual({ firewallDrops: [], firewallCuts: [] })
    expect(read('table inet x {\n}\n')).toEqual({ firewallDrops: [], firewallCuts: [] })
  })

  it('may refuse by default, what is broken, and strangers, without a cut between the controllers', () => {
    const sound = `table inet filter {
	chain input {
		type filter hook input priority filter; policy drop;
		ct state established,related accept
		ct state invalid drop
		iifname "lo" accept
		ip saddr 203.0.113.0/24 drop
		icmp type echo-request limit rate over 20/second drop
		ip saddr { 10.77.0.0/24, 10.77.1.0/24 } accept
		tcp dport 3306 drop
		log prefix "refused: " counter packets 7 bytes 420 reject with icmpx admin-prohibited
	}
}
`
    expect(read(sound)).toMatchObject({ firewallCuts: [] })
    expect(read(sound.replace('ip saddr 203.0.113.0/24 drop', 'tcp dport 3306 drop'))).toMatchObject({
      firewallCuts: ['input: tcp dport 3306 drop']
    })
  })

  it('is unknown if it could not be listed', () => {
    const unknown = { firewallDrops: undefined, firewallCuts: undefined }
    expect(read('', 124)).toEqual(unknown)
    expect(read('sh: 2: nft: not found\n')).toEqual(unknown)
    expect(read('timeout: failed to run command \u2018nft\u2019: No such file or directory\n')).toEqual(unknown)
    expect(read('Operation not permitted (you must be root)\n')).toEqual(unknown)
    expect(read(ruleset.slice(0, 200))).toEqual(unknown)
  })

  it('never throws', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 500 }), (text) => {
        const { firewallDrops } = read(text)
        expect(firewallDrops?.length ?? 0).toBeLessThanOrEqual(10)
      })
    )
  })
})
