// This section tries a service's brokers and caches. The false login in `api.ts` tries its database and Keystone.

import * as z from 'zod'
import { keepLines, notRun, type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'
import { listFiles, type Service } from './names.ts'

export const connectionsSection = (service: Service): ProbeSection => ({
  explains: true,
  waits: true,
  // The packages come without compiled code. Keystone has left some in its cache, which saves most of the time.
  before: 'export PYTHONDONTWRITEBYTECODE=1 PYTHONPYCACHEPREFIX=/var/cache/keystone',
  command: joinWords('timeout 6', script('systems/openstack/try-connections.py', listFiles(service)), '2>/dev/null'),
  // A parser's error quotes its line.
  mask: (output) => output.replace(/^(file \S+: )(?!ok$).*/gm, '$1not readable'),
  excerpt: keepLines(/^(?:broker|cache) (?!options: ok$)/)
})

export const connectionFacts = {
  /** These brokers refuse the login of `transport_url`. Each entry has the error. */
  brokerErrors: z.array(z.string()),
  cacheErrors: z.array(z.string())
} as const

export const readConnections = (section: SectionOutput) => {
  const lines = splitLines(section.output)
  if (section !== notRun && !lines.some((line) => line.startsWith('cache options: '))) return undefined
  const listErrors = (kind: string): string[] =>
    lines.flatMap((line) =>
      line.startsWith(`${kind} `) && !line.endsWith(': ok') ? line.slice(kind.length + 1).replace(/^options: /, '') : []
    )
  return { brokerErrors: listErrors('broker'), cacheErrors: listErrors('cache') }
}
