import { type Replayed, readLabRecordings } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { formatFullReport } from '../../../src/cli/check/check-text.ts'
import type { Course, CourseLab } from '../../../src/course/course.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { rightSetupsOf } from './right-setups.ts'

/** The units that Pacemaker runs in any recording of a lab. Its agent for Galera takes the place of mariadb.service. */
export const findUnitsOfPacemaker = async (course: Course, lab: CourseLab): Promise<readonly string[]> => {
  const recordings = [...(await readLabRecordings(course, lab, 13)).values()]
  const status = recordings
    .flatMap((recording) => Object.values(recording?.sections['pacemaker.cluster']?.nodes ?? {}))
    .flatMap((output) => ('output' in output ? output.output : []))
    .join()
  const agents = [...status.matchAll(/resource_agent="(?:systemd:([\w-]+)|ocf:heartbeat:galera)/g)]
  return [...new Set(agents.map(([, unit = 'mariadb']) => unit))].sort()
}

/** The hints of a lab, and the full report of each of its recordings. */
export const listAdvice = async (lab: CourseLab, all: readonly Replayed[]): Promise<readonly string[]> => {
  const messages = await loadMessages('en')
  const terminal = { messages, locale: 'en', columns: 2000, verbose: true, paint: createPaint(false, true) } as const
  const right = await rightSetupsOf(lab.id)
  const reports = all.map(({ comparedWith, values }) => {
    const result = comparedWith(right)
    return formatFullReport(terminal, { ...result, durationMs: 0, labs: [result] }, [lab], values)
  })
  return [...lab.tasks.flatMap(({ hints = [] }) => hints.flatMap(Object.values)), ...reports]
}

/** The lines that tell the learner to change the state of such a unit with systemd. A reload does not disturb Pacemaker. */
export const findSystemctlAdvice = (texts: readonly string[], units: readonly string[]): readonly string[] => {
  const unit = `(?<![\\w-])(?:${units.join('|')})(?![\\w-])`
  const command = new RegExp(
    `systemctl (?:--\\S+ )*(?:\\S*start|stop|enable|kill)\\b[^;&|\`]*${unit}|${unit}.*Start the unit`
  )
  // Lines with a bar quote a file or a log.
  return texts.flatMap((text) => text.split('\n')).filter((line) => command.test(line) && !/^ +\d* ?\|/.test(line))
}
