import type { Drill } from '../../../course/drills/drills.ts'
import type { Language } from '../../../i18n/messages.ts'
import { type Incident, type IncidentResult, shiftLength } from '../shift.ts'

/** Returns one paragraph for each incident. */
export const describeShift = (results: readonly IncidentResult[], { messages }: Language): readonly string[] => {
  const { shift: words, outage } = messages.drill
  return results.map(({ number, drill, isFalseAlarm, diagnosisMs, outageMs, score }) =>
    messages.cli.sentences([
      words.incident({ number, drill: isFalseAlarm ? undefined : drill, score }),
      diagnosisMs === null ? words.undiagnosed : words.diagnosed(diagnosisMs),
      outage(outageMs)
    ])
  )
}

/** Returns what the learner is told before an incident begins. */
export const introduceIncident = ({ number, faults }: Incident, { messages }: Language): readonly string[] => {
  const words = messages.drill.shift
  return [words.title(number, shiftLength), messages.cli.sentences([words.rules, words.faults(faults)])]
}

/** Returns the title of the running drill. The title of an incident does not tell its drill. */
export const getLiveTitle = (
  drill: Drill,
  incident: Pick<Incident, 'number'> | undefined,
  language: Language
): string =>
  incident === undefined
    ? drill.title[language.locale]
    : language.messages.drill.shift.title(incident.number, shiftLength)
