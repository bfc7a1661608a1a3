import { buildTopology, defaultPrefix, nodeNames } from '../../base/topology.ts'
import { findBuiltTask, turnIntoChallenge } from '../challenge/challenge.ts'
import { selectSheetText, splitSheet } from '../challenge/sheet.ts'
import { type CourseLab, isExperiment } from '../course.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import type { CourseFile } from '../schema/course.ts'
import { findPlaceholders, getTopologyVariables } from '../variables.ts'

/** A learner can read these addresses on every controller. */
const ownAddresses = Object.keys(getTopologyVariables(buildTopology(defaultPrefix))).filter(
  (name) => name === 'prefix' || nodeNames.some((node) => name.startsWith(node))
)

/** These keys do not judge the learner's work: they have texts, or the earlier versions of a check. */
const notJudging = ['title', 'why', 'says', 'earlier']

const variablesIn = (value: unknown): readonly string[] => {
  if (typeof value === 'string') return findPlaceholders(value)
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) =>
    notJudging.includes(key) ? [] : [...findPlaceholders(key), ...variablesIn(inner)]
  )
}

interface SheetFile {
  readonly file: string
  readonly text: string
}

/** A drawn value cannot be guessed, so a sheet has to name each value that a check uses. */
const lintValues = (
  checks: CourseLab['checks'],
  definitions: CourseFile['variables'],
  { file, text }: SheetFile,
  report: ReportProblem
): void => {
  const known = new Set([...findPlaceholders(text), ...ownAddresses])
  for (const check of checks) {
    for (const used of variablesIn(check)) {
      const definition = definitions[used]
      // An experiment uses the services of the lab host for its own steps, for example the BMC for a reboot.
      if (isExperiment(check) && definition === undefined && used !== 'vip') continue
      const name = definition?.kind === 'mysql-hash' ? definition.of : used
      if (!known.has(name)) report({ file }, { code: 'sheet-lacks', name, check: check.id })
      known.add(name)
    }
  }
}

/** Checks the whole sheet, and the part of it that each build of one task shows. */
export const lintSheet = (
  lab: CourseLab,
  definitions: CourseFile['variables'],
  sheet: SheetFile,
  report: ReportProblem
): void => {
  const { file, text } = sheet
  const [tasks, marked] = [lab.tasks.map(({ id }) => id), splitSheet(text).flatMap(({ task }) => task ?? [])]
  const reported = new Set<string>()
  const reportOnce: ReportProblem = (place, problem) => {
    const key = JSON.stringify(problem)
    if (!reported.has(key)) report(place, problem)
    reported.add(key)
  }
  lintValues(lab.checks, definitions, sheet, reportOnce)
  for (const task of marked.filter((name) => !tasks.includes(name)))
    report({ file }, describeUnknown('task', task, tasks))
  for (const { id } of lab.tasks.filter(({ buildMinutes }) => buildMinutes)) {
    // The reference solution has made the values of the earlier tasks.
    const own = turnIntoChallenge(lab, 'build', id).checks.filter(({ task }) => findBuiltTask(lab, task) === id)
    if (marked.includes(id) && own.length > 0)
      lintValues(own, definitions, { file, text: selectSheetText(text, id) }, reportOnce)
    else report({ file }, { code: 'task-build-empty', task: id })
  }
}
