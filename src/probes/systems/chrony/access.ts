interface Rule {
  readonly allows: boolean
  readonly from: number
  readonly bits: number
  readonly written: string
}

/** Parses an IPv4 address or subnet. `10.77` stands for `10.77.0.0/16`, as in chrony.conf. */
const subnetOf = (text: string): { readonly from: number; readonly bits: number } | undefined => {
  const { address, bits } = /^(?<address>\d{1,3}(?:\.\d{1,3}){0,3})(?:\/(?<bits>\d{1,2}))?$/.exec(text)?.groups ?? {}
  if (address === undefined) return undefined
  const octets = address.split('.').map(Number)
  const value = [0, 1, 2, 3].reduce((sum, at) => sum * 256 + (octets[at] ?? 0), 0)
  return { from: value, bits: bits === undefined ? 8 * octets.length : Math.min(32, Number(bits)) }
}

const contains = (rule: Pick<Rule, 'from' | 'bits'>, address: number): boolean =>
  Math.floor(rule.from / 2 ** (32 - rule.bits)) === Math.floor(address / 2 ** (32 - rule.bits))

/**
 * Finds the `deny` that shuts out an address for which there is an `allow`. As in chronyd, the narrower subnet counts
 * whatever the order, of two equal subnets the later, and `all` also removes the rules for everything inside.
 */
export const findDenial = (directives: readonly (readonly string[])[], address: string): string | undefined => {
  const asked = subnetOf(address)?.from
  if (asked === undefined) return undefined
  let rules: readonly Rule[] = []
  let isMeant = false
  for (const [name, ...words] of directives) {
    if (name !== 'allow' && name !== 'deny') continue
    const isForAll = words[0] === 'all'
    const subnet = (isForAll ? words[1] : words[0]) ?? '0.0.0.0/0'
    const range = subnetOf(subnet)
    if (range === undefined) continue
    const rule: Rule = { ...range, allows: name === 'allow', written: [name, ...words].join(' ') }
    if (rule.allows && contains(rule, asked)) isMeant = true
    rules = [
      ...rules.filter(
        (other) => !(contains(rule, other.from) && (isForAll ? other.bits >= rule.bits : other.bits === rule.bits))
      ),
      rule
    ]
  }
  const [decisive] = rules.filter((rule) => contains(rule, asked)).sort((one, other) => other.bits - one.bits)
  return isMeant && decisive?.allows === false ? decisive.written : undefined
}
