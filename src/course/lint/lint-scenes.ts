import { findScene, sceneForm, sceneLine } from '../../quorum-model/scene.ts'
import { sectionHeading, splitLessonLines } from '../lesson/lesson.ts'
import type { ReportProblem } from '../load/report-problem.ts'

/** Checks the scenes of a lesson. One key opens the scene of a page, so a page has at most one. */
export const lintScenes = (text: string, file: string, report: ReportProblem): void => {
  let hasScene = false
  for (const [index, line] of splitLessonLines(text).entries()) {
    if (!line.inCode && sectionHeading.test(line.text)) hasScene = false
    if (line.text.search(sceneLine) === -1) continue
    if (hasScene || line.inCode || findScene(line.text) === undefined)
      report({ file, line: index + 1, column: 1 }, { code: 'scene-marker', form: sceneForm })
    hasScene = true
  }
}
