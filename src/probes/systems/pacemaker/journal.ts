import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'

/** The cluster's status omits most of these lines: results of operations, errors of fence agents, fatal errors. */
const wanted = 'Result of [a-z]+ operation|^Failed: |^Unable to |(crit|emerg): |Starting Pacemaker'

export const journalSection: ProbeSection = {
  explains: true,
  command: `journalctl -u pacemaker -n 400 -o cat -q --no-pager | grep -E '${wanted}' | cut -c 1-400`
}

/** Reads the last result of each resource if it is an error, with the line that a fence agent printed before it. */
export const readAgentErrors = ({ output }: SectionOutput, resources: readonly string[]): string[] => {
  const lines = splitLines(output)
  return resources.flatMap((resource) => {
    // Pacemaker stops a resource that did not start, and that succeeds.
    const last = lines.findLastIndex(
      (line) => line.includes(` operation for ${resource} on `) && !line.includes('Result of stop ')
    )
    const result = /Result of \w+ operation for \S+ on \S+: (?!ok|not running|cancelled).*/i.exec(
      lines[last] ?? ''
    )?.[0]
    if (result === undefined) return []
    const before = lines[last - 1] ?? ''
    return /^(?:Failed:|Unable to) /.test(before) ? [before, result] : [result]
  })
}

/** Reads the first fatal error since Pacemaker was started last. */
export const readFatalError = ({ output }: SectionOutput): string | undefined =>
  /(?:crit|emerg): +(.+)/.exec(output.slice(Math.max(0, output.lastIndexOf('Starting Pacemaker'))))?.[1]
