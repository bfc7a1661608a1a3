import { defaultPrefix, nodeNames, topologyOf } from '../../common/topology.ts'
import { type CourseLab, isBehaviour } from '../course.ts'
import type { ReportProblem } from '../load/report-problem.ts'
import type { CourseFile } from '../schema/course.ts'
import { findPlaceholders, topologyVariables } from '../variables.ts'

/** A learner can read these on every controller. */
const ownAddresses = Object.keys(topologyVariables(topologyOf(defaultPrefix))).filter(
  (name) => name === 'prefix' || nodeNames.some((node) => name.startsWith(node))
)

/** These keys do not judge the learner's work: texts, and the versions of a check that only older submissions have. */
const notJudging = ['title', 'why', 'says', 'earlier']

const variablesIn = (value: unknown): readonly string[] => {
  if (typeof value === 'string') return findPlaceholders(value)
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) =>
    notJudging.includes(key) ? [] : [...findPlaceholders(key), ...variablesIn(inner)]
  )
}

/** A drawn value cannot be guessed, so a sheet has to name each one that a check uses. */
export const lintSheet = (
  { checks }: Pick<CourseLab, 'checks'>,
  definitions: CourseFile['variables'],
  { file, text }: { readonly file: string; readonly text: string },
  report: ReportProblem
): void => {
  const known = new Set([...findPlaceholders(text), ...ownAddresses])
  for (const check of checks) {
    for (const used of variablesIn(check)) {
      const definition = definitions[used]
      // An experiment uses the services of the lab host for its own steps, for example the BMC for a reboot.
      if (isBehaviour(check) && definition === undefined && used !== 'vip') continue
      const name = definition?.kind === 'mysql-hash' ? definition.of : used
      if (!known.has(name)) report({ file }, { code: 'sheet-lacks', name, check: check.id })
      known.add(name)
    }
  }
}
