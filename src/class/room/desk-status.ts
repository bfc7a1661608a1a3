// This module has the script with which the room asks a desk, and parses the answer.

import * as z from 'zod'
import { stripControl } from '../../base/text/control.ts'
import { type JournalLine, parseJournal } from '../../progress/journal/journal.ts'
import { type FailedCommand, failedCommandSchema, type Hand, handSchema } from '../../progress/store/classroom.ts'
import { deskHome, inside } from '../names.ts'

/** These limits apply to one answer and to a whole journal. A whole course writes a few hundred thousand bytes. */
export const journalBytes = { atOnce: 1024 ** 2, whole: 8 * 1024 ** 2 } as const

/**
 * The script prints hand, drill, failed command, activity and the size of the journal on a line each, and then the
 * journal from `offset` on. A damaged desk has the size -1. sshd names the terminal of a login in the title of its
 * process, and each key press renews the access time of that terminal.
 */
export const buildStatusScript = (
  offset: number
): string => `for file in ${deskHome.hand} ${deskHome.drill} ${deskHome.failedCommand}; do
  [ ! -f "$file" ] || head -c 4000 "$file" | tr -d '\\n'; echo
done
set -- $(grep -hsao '^sshd.*@pts/[0-9]*' /proc/[0-9]*/cmdline | sed 's,.*@,/dev/,' | xargs -r stat -c %X | sort -rn)
[ $# = 0 ] || printf '{"idle":%d,"count":%d,"hasUi":%d}' $(($(date +%s) - $1)) $# $(ls ${deskHome.uiDrawing} | wc -l); echo
size=$(stat -c %s ${deskHome.journal}) || size=0
[ -f ${deskHome.learner} ] && [ -x ${inside.command} ] || size=-1; echo "$size"
[ "$size" -le ${offset} ] || tail -c +${offset + 1} ${deskHome.journal} | head -c ${journalBytes.atOnce}`

const parsed = <T>(schema: z.ZodType<T>, text = ''): T | undefined => {
  try {
    return schema.parse(JSON.parse(text))
  } catch {
    return undefined
  }
}

const linesIn = (line: string): readonly JournalLine[] => {
  try {
    return parseJournal(line).lines
  } catch {
    return []
  }
}

const oneLine = (text: string): string => stripControl(text).replace(/\s+/g, ' ')

const drillSchema = z.object({ name: z.string().regex(/^[a-z0-9-]{1,64}$/) })

const loginSchema = z.object({
  /** This many seconds have passed since the learner's last key press. */
  idle: z.number().min(-60).max(1e9),
  /** The desk has this many logins with a terminal, through ssh or the browser. */
  count: z.int().min(1).max(1000),
  hasUi: z.coerce.boolean()
})

/** The status of a desk sums up its answers so far. */
export interface DeskStatus {
  readonly journal: readonly JournalLine[]
  /** This many bytes of the journal have been read. */
  readonly offset: number
  readonly hand?: Hand | undefined
  readonly drill?: string | undefined
  readonly failed?: FailedCommand | undefined
  /** The login is undefined unless the learner is logged in. */
  readonly login?: z.infer<typeof loginSchema> | undefined
}

export const emptyStatus: DeskStatus = { journal: [], offset: 0 }

/** Adds the answer of a desk to its status. The learner controls the text, so invalid parts are left out. */
export const readStatus = (before: DeskStatus, answer: string): DeskStatus | 'damaged' => {
  const [handText, drill, failedText, login, size, ...lines] = answer.split('\n')
  if (size === '-1') return 'damaged'
  if (Number(size) < before.offset) return emptyStatus
  // The last line is still being written, or was cut.
  const whole = before.offset < journalBytes.whole ? lines.slice(0, -1) : []
  const [hand, failed] = [parsed(handSchema, handText), parsed(failedCommandSchema, failedText)]
  return {
    journal: whole.length === 0 ? before.journal : [...before.journal, ...whole.flatMap(linesIn)],
    offset: whole.reduce((sum, line) => sum + Buffer.byteLength(line) + 1, before.offset),
    hand: hand && { ...hand, question: oneLine(hand.question) },
    drill: parsed(drillSchema, drill)?.name,
    failed: failed && { ...failed, command: oneLine(failed.command), error: oneLine(failed.error) },
    login: parsed(loginSchema, login)
  }
}
