import { getCheckName } from '../../../src/authoring/proofs/proofs.ts'
import type { Replayed } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { listMistakes } from '../../../src/authoring/proofs/states.ts'
import type { RightSetups } from '../../../src/checks/causes/right-setups.ts'
import { findShownCheck } from '../../../src/cli/check/check-screen.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import type { Values } from '../../../src/course/variables.ts'
import { rank } from '../../checks/wording/plain.ts'

const mostLines = 3

/** Hides what differs between two recordings of one mistake, so that a diff shows changes of the evidence only. */
export const hideValues = (text: string, values: Values) =>
  Object.entries(values)
    .filter(([, value]) => typeof value === 'string')
    .toSorted(([, first], [, second]) => String(second).length - String(first).length)
    .reduce((rest, [name, value]) => rest.replaceAll(String(value), `<${name}>`), text)
    .replace(/\b[0-9a-f]{8}[0-9a-f-]*\b|\d\d:\d\d:\d\d\S*|\d{4}-\d\d-\d\d|(?<=\w\[)\d+/g, 'N')
    .replace(/\s+/g, ' ')
    .slice(0, 200)
    .trim()

/** For each mistake of a lab: the check that `quorate check` shows, and the first thing that explains it. */
export const firstEvidence = (lab: CourseLab, replayed: readonly Replayed[], right: RightSetups) =>
  replayed
    .flatMap(({ states, values, comparedWith }) => {
      const mistakes = listMistakes(lab, states)
      const checks = mistakes.length === 0 ? [] : comparedWith(right).checks
      return mistakes.map(({ name, fails }) => {
        const shown = findShownCheck(checks.filter(({ id }) => fails.includes(getCheckName(id))))
        const [best] = shown === undefined ? [] : rank(shown).best.filter(({ isHint }) => !isHint)
        const lines = best
          ? [`${best.kind}: ${best.title}`, ...best.lines.slice(0, mostLines)]
          : [`observed: ${shown?.observed}`]
        // The evidence may then show the change of another mistake.
        const together = mistakes.length > 1 ? ', recorded with other mistakes' : ''
        return `${name} (${getCheckName(shown?.id ?? '')}${together})\n${lines.map((line) => `  ${hideValues(line, values)}\n`).join('')}`
      })
    })
    .sort()
    .join('')
