import { setTimeout as sleep } from 'node:timers/promises'
import { type KnownWords, redactCommand } from '../../base/secrets/stored.ts'
import { stripControl } from '../../base/text/control.ts'
import type { NodeName } from '../../base/topology.ts'
import { type LogEntry, limitText, maxTextLength } from '../../checks/outages/log.ts'
import type { DrillStep } from '../../course/drills/schema.ts'
import { findKnownWords } from '../../course/vocabulary.ts'
import type { Controllers } from '../../engines/engine.ts'
import type { Home } from '../../progress/store/home.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import type { Log } from '../client/operation.ts'
import { appendLog } from './log-file.ts'

const historyFile = '/var/log/quorate-drill-commands'

/** This step makes new login shells note each command before they run it. The rollback at the end removes that. */
export const noteCommands: DrillStep = {
  on: 'each',
  run: `install -m 600 /dev/null ${historyFile}
cat > /etc/profile.d/quorate-drill.sh <<'END'
# During a drill, commands are noted for its timeline.
[ -z "$BASH_VERSION" ] || PS0+='$(HISTTIMEFORMAT= history 1 | sed -n "1s/^ *[0-9]*[* ] /$EPOCHREALTIME /p" 2>/dev/null >> ${historyFile})'
END`
}

/** Makes the entry for a learner's command, without passwords. */
const commandEntry = (known: KnownWords, node: NodeName, typed: string): LogEntry => ({
  entry: 'command',
  at: Date.now(),
  node,
  text: limitText(
    redactCommand(
      stripControl(typed.slice(0, 10 * maxTextLength))
        .replace(/\s+/g, ' ')
        .trim(),
      known
    )
  )
})

/** Logs a command of `quorate exec`, which no shell notes. */
export const logExec = async (
  home: Home,
  courseFolder: string,
  nodes: readonly NodeName[],
  command: readonly string[]
): Promise<void> => {
  const known = findKnownWords(await openStudy(home, courseFolder))
  const typed = command.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word}'`)).join(' ')
  await appendLog(
    home,
    nodes.map((node) => commandEntry(known, node, typed))
  )
}

/** After its connection has ended, a controller is asked again after this many milliseconds. */
const reconnectAfter = 3000

/** Logs the commands that shells note on a controller, until the signal aborts. */
export const logCommands = async (
  controllers: Controllers,
  node: NodeName,
  study: Study,
  log: Log,
  signal: AbortSignal
): Promise<void> => {
  // After a boot, the file is read from its beginning again. The time in each line makes the line unique.
  const seen = new Set<string>()
  const known = findKnownWords(study)
  while (!signal.aborted) {
    let rest = ''
    const decoder = new TextDecoder()
    const onOutput = (stream: 'stdout' | 'stderr', chunk: Buffer): void => {
      if (stream !== 'stdout') return
      const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n')
      rest = (lines.pop() ?? '').slice(0, 10 * maxTextLength)
      for (const line of lines.filter((one) => !seen.has(one))) {
        seen.add(line)
        log(commandEntry(known, node, line.slice(line.indexOf(' ') + 1)))
      }
    }
    // The controller may be off.
    await controllers.exec(node, ['tail', '-n', '+1', '-F', historyFile], { signal, onOutput }).catch(() => undefined)
    await sleep(reconnectAfter, undefined, { signal }).catch(() => undefined)
  }
}
