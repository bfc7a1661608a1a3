import { readStat } from '../../debian/processes.ts'
import { linesOf, type ProbeSection, type SectionOutput } from '../../probe.ts'

/** The port on which a joiner waits for a full copy. */
const port = 4444

/** A donor needs some seconds to lock its tables before it connects. */
const patience = 15

/** The connections of a state transfer, and the process that waits for one. */
export const transferSection: ProbeSection = {
  explains: true,
  command: () => `ss -Htn '( sport = :${port} or dport = :${port} )'`,
  needs: { sockets: [port] },
  script: () => `read -r now </proc/self/stat; echo "now $now"
timeout 2 ss -Htn '( sport = :${port} or dport = :${port} )' || exit
waiting=$(printf '%s\\n' "$sockets" | sed -n 's/^tcp .*:${port} .*[(,]pid=\\([0-9]*\\),.*/\\1/p' | head -n 1)
[ -z "$waiting" ] || ! read -r process <"/proc/$waiting/stat" || echo "process $process"`,
  excerpt: (output) =>
    linesOf(output)
      .filter((line) => /^[A-Z]/.test(line))
      .join('\n')
}

/** `isStuck`: a process has been waiting for some time, and nobody is connected. */
export const readTransfer = ({ output }: SectionOutput): { readonly isStuck: boolean } => {
  const lines = linesOf(output)
  const after = (word: string) =>
    lines.flatMap((line) => (line.startsWith(`${word} `) ? (readStat(line.slice(word.length + 1)) ?? []) : []))
  const now = after('now')[0]?.startedAt ?? 0
  const isOld = after('process').some(({ startedAt }) => now - startedAt >= patience)
  return { isStuck: isOld && !lines.some((line) => line.startsWith('ESTAB')) }
}
