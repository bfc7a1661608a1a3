// Adds what the shells have seen to a report for the learner. A hand-in does not call this, so no submission has it.

import { type CheckReport, mapChecks } from '../../check/outcome.ts'
import { nodeNames } from '../../common/topology.ts'
import { shellFinderOf } from '../../compare/shell-findings.ts'
import { type LessonBlock, readBlocks } from '../../course/lesson/blocks.ts'
import { placeRuns } from '../../course/lesson/failures.ts'
import type { ShellRecord } from '../../course/lesson/shell-runs.ts'
import type { Study } from './study.ts'

/** @returns a function that reads each lesson only once */
export const shellExplainerOf = (study: Pick<Study, 'course' | 'values'>) => {
  const lessons = new Map<string, readonly LessonBlock[]>()
  return async (report: CheckReport, record: ShellRecord): Promise<CheckReport> => {
    const nodes = nodeNames.filter((node) => record[node] !== undefined)
    let explained = report
    for (const lab of study.course.labs) {
      const isOpen = report.labs.some(({ id, outcome }) => id === lab.id && outcome !== 'pass')
      if (!isOpen || !nodes.some((node) => record[node]?.some((run) => run.lab === lab.id))) continue
      // The course of an exam may have no lessons.
      const blocks = lessons.get(lab.id) ?? (await readBlocks(lab, study).catch(() => []))
      lessons.set(lab.id, blocks)
      const findFor = shellFinderOf({ blocks, nodes, runs: placeRuns(record, lab.id, blocks) })
      explained = mapChecks(explained, (check) => {
        const found = check.id.startsWith(`${lab.id}.`) ? findFor(check) : []
        return found.length === 0 ? check : { ...check, findings: [...(check.findings ?? []), ...found] }
      })
    }
    return explained
  }
}
