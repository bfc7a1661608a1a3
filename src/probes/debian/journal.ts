import { type ProbeSection, type SectionOutput, splitLines } from '../probe.ts'

/** Prints the end of a unit's journal, which also has errors from before a daemon opened its own log. */
export const journalSection = (unit: string): ProbeSection => ({
  explains: true,
  command: `journalctl -u ${unit} -n 30 -o short-unix --no-hostname -q --no-pager | cut -c 1-300`
})

/** chronyd and corosync log these messages in every container, and run all the same. */
export const isContainerNoise = (line: string): boolean =>
  /SCHED_RR|RLIMIT_MEMLOCK|CAP_SYS_TIME|Could not set priority/.test(line)

/** Reads the lines that a daemon has printed since its last start, if it has failed since. */
export const readStartErrors = ({ output }: SectionOutput): string[] => {
  const lines = splitLines(output)
  const since = lines.slice(lines.findLastIndex((line) => /^\S+ systemd\[1\]: Start(?:ed|ing) /.test(line)) + 1)
  if (!since.some((line) => line.includes('Failed with result'))) return []
  return since.flatMap((line) => /^\S+ (?!systemd\[)\S+: (.+)$/.exec(line)?.[1] ?? [])
}
