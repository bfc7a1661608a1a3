import { readStat } from '../../debian/processes.ts'
import { printNow } from '../../debian/systemd.ts'
import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'

/** A joiner waits for a full copy on this port. */
const port = 4444

/** A donor needs some seconds to lock its tables before it connects. */
const timeout = 15

/** This section prints the connections of a state transfer, and the process that waits for a connection. */
export const transferSection: ProbeSection = {
  explains: true,
  uses: 'sockets',
  before: printNow,
  command: `ss -Htn '( sport = :${port} or dport = :${port} )'`,
  after: `id=$(echo "$sockets" | sed -n 's/^tcp .*:${port} .*[(,]pid=\\([0-9]*\\),.*/\\1/p' | head -n 1)
[ -z "$id" ] || ! read -r process <"/proc/$id/stat" || echo "process $process"`
}

/** A transfer is stuck if a process has been waiting for some time, and nobody is connected. */
export const readTransfer = ({ output }: SectionOutput): { readonly isStuck: boolean } => {
  const lines = splitLines(output)
  const after = (word: string) =>
    lines.flatMap((line) => (line.startsWith(`${word} `) ? (readStat(line.slice(word.length + 1)) ?? []) : []))
  const now = after('now')[0]?.startedAt ?? 0
  const isOld = after('process').some(({ startedAt }) => now - startedAt >= timeout)
  return { isStuck: isOld && !lines.some((line) => line.startsWith('ESTAB')) }
}
