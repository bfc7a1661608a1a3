import type { Drill } from '../../course/drills/drills.ts'
import type { Language } from '../../i18n/messages.ts'
import type { DrillRecording } from '../judge/recording.ts'
import { scoreRun } from '../judge/score.ts'
import { type Incident, shiftLength, timeToDiagnosis } from '../judge/shift.ts'

/** The result of one incident of a shift. `--json` prints it. */
export interface IncidentResult {
  readonly number: number
  readonly drill: string
  readonly cause: string
  readonly isFalseAlarm: boolean
  /** Null if the diagnosis was not right. */
  readonly diagnosisMs: number | null
  readonly outageMs: number
  readonly score: number
}

/** Leaves out an incident whose cause the course no longer has. */
export const resultsOfShift = (shift: readonly DrillRecording[], drills: readonly Drill[]): readonly IncidentResult[] =>
  shift.flatMap((recording) => {
    const drill = drills.find(({ id }) => id === recording.drill)
    const cause = drill?.causes.find(({ id }) => id === recording.cause)
    if (drill === undefined || cause === undefined || recording.incident === undefined) return []
    const score = scoreRun(recording, drill, cause)
    return {
      number: recording.incident.number,
      drill: drill.id,
      cause: cause.id,
      isFalseAlarm: cause.kind === 'none',
      diagnosisMs: timeToDiagnosis(recording, cause, score) ?? null,
      outageMs: score.outageMs,
      score: score.total
    }
  })

/** One paragraph for each incident. */
export const shiftParagraphs = (results: readonly IncidentResult[], { messages }: Language): readonly string[] => {
  const { shift: words, outage } = messages.drill
  return results.map(({ number, drill, isFalseAlarm, diagnosisMs, outageMs, score }) =>
    messages.cli.sentences([
      words.incident({ number, drill: isFalseAlarm ? undefined : drill, score }),
      diagnosisMs === null ? words.undiagnosed : words.diagnosed(diagnosisMs),
      outage(outageMs)
    ])
  )
}

/** What the learner is told before an incident begins. */
export const incidentParagraphs = ({ number, faults }: Incident, { messages }: Language): readonly string[] => {
  const words = messages.drill.shift
  return [words.title(number, shiftLength), messages.cli.sentences([words.rules, words.faults(faults)])]
}

/** The title of the running drill. That of an incident does not tell its drill. */
export const liveTitle = (drill: Drill, incident: Pick<Incident, 'number'> | undefined, language: Language): string =>
  incident === undefined
    ? drill.title[language.locale]
    : language.messages.drill.shift.title(incident.number, shiftLength)
