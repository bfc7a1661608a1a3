import { describe, expect, it } from 'vitest'
import { findDenial } from '../../../../src/probes/systems/chrony/access.ts'

const denial = (...lines: readonly string[]) =>
  findDenial(
    lines.map((line) => line.split(' ')),
    '10.77.0.12'
  )

describe('a deny', () => {
  it.each([
    [['allow 10.77.0.0/24', 'deny all'], 'deny all'],
    [['allow 10.77.0.0/24', 'deny 10.77.0.0/24'], 'deny 10.77.0.0/24'],
    [['deny 10.77.0.12', 'allow 10.77.0.0/24'], 'deny 10.77.0.12'],
    [['allow', 'deny 10.77'], 'deny 10.77'],
    [['allow 10.77.0.12', 'deny all 10.77.0.0/16'], 'deny all 10.77.0.0/16']
  ])('takes back an allow: %j', (lines, by) => {
    expect(denial(...lines)).toBe(by)
  })

  it.each([
    [['deny all', 'allow 10.77.0.0/24']],
    [['allow 10.77.0.0/24', 'deny']],
    [['allow 10.77.0.0/24', 'deny 10.77.1.0/24']],
    [['deny all']],
    [['allow 10.88.0.0/16', 'deny all']],
    [['allow 2001:db8::/32', 'deny nobody']]
  ])('takes back nothing: %j', (lines) => {
    expect(denial(...lines)).toBeUndefined()
  })
})
