import type { ProbeSection } from '../probe.ts'

/** Prints the IPv4 addresses of a controller. */
export const addressesSection: ProbeSection = {
  command: () => 'ip -4 -oneline address show',
  needs: { addresses: true },
  script: () => `printf '%s\\n' "$addresses"; exit "$addresses_code"`
}
