// This module puts the plan of an import into words.

import { isDeepStrictEqual } from 'node:util'
import type { Course, CourseLab } from '../../course/course.ts'
import { listGradedDrills } from '../../course/grading/parts.ts'
import type { Messages } from '../../i18n/messages.ts'
import { findCountedRun, listRuns } from '../../progress/drills/runs.ts'
import { listHomeworkLines } from '../../progress/journal/attempts.ts'
import { addImportMarks, importedSchema } from '../../progress/journal/imported.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { hasFailedWork, hasPassed } from '../../progress/score/earned.ts'
import { getHomeFileName, getRecordingName, type ProgressFiles } from '../../progress/store/progress-files.ts'
import { courseWorkspace } from '../../progress/store/workspace-id.ts'
import { buildStudy, type StudySources } from '../../progress/study/build-study.ts'
import { findSeed, hasKey, parseFile } from './file.ts'
import { listEntryLines } from './join.ts'
import { type ImportPlan, readEntriesOfFiles } from './plan.ts'

const linesIn = (files: ProgressFiles): readonly JournalLine[] =>
  addImportMarks(
    listEntryLines(readEntriesOfFiles(files)),
    parseFile(files[getHomeFileName('imported')], importedSchema)
  )

export const readHomework = (files: ProgressFiles): readonly JournalLine[] => listHomeworkLines(linesIn(files))

type Snapshots = StudySources['manifest']

/** @returns a function that gives a lab's best points, and the points that `quorate labs` shows on this testbed */
const readProgress = (course: Course, files: ProgressFiles, manifest: Snapshots) => {
  const sources = { course, seed: findSeed(files) ?? '', manifest, lines: linesIn(files), briefing: undefined }
  const { progress, journal } = buildStudy(sources, courseWorkspace)
  return (lab: CourseLab) => ({
    reached: progress.get(lab.id)?.points ?? 0,
    shown: progress.get(lab.id)?.pointsNow ?? 0,
    isPassed: hasPassed(journal, lab)
  })
}

/** Finds the labs whose points an import changes, or which it makes passed. */
export const findChangedLabs = (course: Course, plan: ImportPlan, manifest: Snapshots) => {
  const [before, after] = [readProgress(course, plan.before, manifest), readProgress(course, plan.after, manifest)]
  return course.labs.flatMap((lab) => {
    const [now, then] = [before(lab), after(lab)]
    if (isDeepStrictEqual(now, then)) return []
    const shown = { shownBefore: now.shown, shownAfter: then.shown }
    return { id: lab.id, before: now.reached, after: then.reached, isPassed: then.isPassed, ...shown }
  })
}

export const describeImport = (
  course: Course,
  plan: ImportPlan,
  manifest: Snapshots,
  { backup: words }: Messages
): readonly string[] => {
  const { before, after, kind } = plan
  const changed = findChangedLabs(course, plan, manifest)
  const labs = changed.map((lab) => `  ${words.lab(lab)}`)
  const journal = readHomework(after)
  const failed = course.labs.filter((lab) => changed.some(({ id }) => id === lab.id) && hasFailedWork(journal, lab))
  const runs = listRuns(journal)
  const unrecorded = listGradedDrills(course).filter((drill) => {
    const counted = findCountedRun(course, runs, drill)
    return counted !== undefined && !(getRecordingName(counted.run) in after)
  })
  return [
    words.kinds[kind],
    ...(labs.length > 0 ? [words.points, ...labs, words.needControllers] : []),
    ...(failed.length > 0 ? [words.failed(failed.map(({ id }) => id))] : []),
    ...(findSeed(before) === findSeed(after) ? [] : [words.values]),
    ...(hasKey(after) ? [] : [words.newKey]),
    ...(unrecorded.length > 0 ? [words.unrecorded(unrecorded)] : [])
  ]
}
