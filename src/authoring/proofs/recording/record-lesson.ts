import type { Release } from '../../../base/release.ts'
import type { CourseLab } from '../../../course/course.ts'
import { readPages } from '../../../course/lesson/lesson-steps.ts'
import { doLesson, type LessonRun } from '../lesson/do-lesson.ts'
import type { LessonFault } from '../lesson/fault.ts'
import type { State } from '../states.ts'
import { listStateInputs } from './inputs.ts'
import { buildRecording, storeRecording } from './record-lab.ts'
import { stampInputs } from './stamps.ts'

/** Does a lesson, and records the state at its end. A run with a fault on the way leaves no recording. */
export const recordLesson = async (
  run: LessonRun,
  lab: CourseLab,
  release: Release,
  on: { readonly onFault: (fault: LessonFault) => void; readonly onRefused: (states: readonly State[]) => void }
): Promise<void> => {
  const { study, locale } = run
  // The stamps are taken first, because a block that changes during the run must not count as recorded.
  const madeBy = stampInputs(await listStateInputs(study, release, lab, ['lesson']), study.values)
  const began = performance.now()
  const observed = await doLesson(run, lab, await readPages(lab), on.onFault)
  if (observed === undefined) return
  const tookMs = Math.round(performance.now() - began)
  const recording = buildRecording({ open: observed.open, study }, lab, observed, { madeBy, tookMs })
  if (!(await storeRecording({ course: study.course, locale }, lab, recording, observed.result)))
    on.onRefused(['lesson'])
}
