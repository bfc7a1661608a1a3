import type { ProbeSection, SectionOutput } from '../probe.ts'

export const addressesSection: ProbeSection = { command: 'ip -4 -oneline address show' }

/** Reads `ip -4 -oneline address show`. The result is undefined if the output has no address. */
export const readAddresses = ({ output, exitCode }: SectionOutput) => {
  const found = [
    ...output.matchAll(/^\d+:\s+(\S+)\s+inet (\d{1,3}(?:\.\d{1,3}){3})(?:\/\d{1,2})?(?: peer \S+)?\s/gm)
  ].map(([, nic = '', address = '']) => ({ nic, address }))
  return exitCode !== 0 || found.length === 0 ? undefined : found
}
