// This module adds to a report what only the learner gets: the findings from the command log, and the state of each
// check. A hand-in does not call this module, so no submission has these additions.

import { remember } from '../../base/remember.ts'
import { nodeNames } from '../../base/topology.ts'
import { createShellFinder } from '../../checks/causes/shell-findings.ts'
import type { CheckReport, LabResult } from '../../checks/judge/outcome.ts'
import { addCheckStates } from '../../checks/judge/task-state.ts'
import { type CourseLab, listFactChecks } from '../../course/course.ts'
import { readBlocks } from '../../course/lesson/blocks.ts'
import { placeRuns } from '../../course/lesson/failures.ts'
import { readPages } from '../../course/lesson/lesson-steps.ts'
import type { CommandLog } from '../../course/lesson/shell-runs.ts'
import type { Home } from '../../progress/store/home.ts'
import { readOpenTimeline, type Study } from '../../progress/study/study.ts'
import { listTaskWork } from './task-work.ts'

/** @param began the start of the checks, in ms since 1970. The checks have not seen the work of later commands */
type AddWork = (report: CheckReport, log: CommandLog, began?: number) => Promise<CheckReport>

/** @returns a function that reads each lesson only once */
export const createLearnerReporter = (home: Home, study: Study): AddWork => {
  // A lesson that cannot be read must not hide the results of the checks.
  const lessonOf = remember(
    async (lab: CourseLab) => ({
      blocks: await readBlocks(lab, study).catch(() => []),
      pages: await readPages(lab).catch(() => [])
    }),
    ({ id }) => id
  )
  return async (report, log, began = Infinity) => {
    const nodes = nodeNames.filter((node) => log[node] !== undefined)
    const present = report.outcome === 'pass' ? undefined : (await readOpenTimeline(home)).timeline.present
    const addTo = async (result: LabResult): Promise<LabResult> => {
      const lab = study.course.labs.find(({ id }) => id === result.id)
      if (lab === undefined || result.outcome === 'pass') return result
      const { blocks, pages } = await lessonOf(lab)
      const runs = placeRuns(log, lab.id, blocks)
      const findFor = createShellFinder({ blocks, nodes, runs })
      const checks = result.checks.map((check) => {
        const found = findFor(check)
        return found.length === 0 ? check : { ...check, findings: [...(check.findings ?? []), ...found] }
      })
      // No lesson leads through such a lab from task to task, so each failing check is red.
      if (study.workspace.rules.help !== 'free' || lab.defects !== undefined) return { ...result, checks }
      const plain = checks.filter((check) => listFactChecks(lab).some(({ id }) => `${lab.id}.${id}` === check.id))
      const judged = addCheckStates(
        plain,
        listTaskWork(lab, { pages, blocks, runs, began, work: present?.labs[lab.id] })
      )
      return { ...result, checks: checks.map((check) => judged.find(({ id }) => id === check.id) ?? check) }
    }
    return { ...report, labs: await Promise.all(report.labs.map(addTo)) }
  }
}
