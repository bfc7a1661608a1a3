import { listLabChallenges } from '../challenge/challenge.ts'
import { getChallengeName } from '../challenge/kinds.ts'
import type { CourseLab } from '../course.ts'
import { addDateOffsets } from '../grading/due.ts'
import { listExamGaps } from '../grading/exam.ts'
import type { CourseFile } from '../schema/course.ts'
import type { Problem } from './problem.ts'
import { describeUnknown } from './report-problem.ts'
import { locateValues, type SourceFile } from './yaml.ts'

/**
 * Finds mistakes in exams, graded challenges and opening dates. A course with such a mistake does not load, because a
 * mistyped lab would stay open, with its solution.
 */
export const findScheduleProblems = (
  file: CourseFile,
  source: SourceFile,
  labs: readonly CourseLab[]
): readonly Problem[] => {
  if (file.grading === undefined) return []
  const { opens = {}, exams = [], challenges } = addDateOffsets(file.grading).grading
  const places = locateValues(source)
  const problems: Problem[] = Object.keys(opens)
    .filter((id) => !file.labs.includes(id))
    .map((id) => ({ ...describeUnknown('lab', id, file.labs), place: places.ofKey(['grading', 'opens', id]) }))
  const offered = labs.flatMap(listLabChallenges)
  const [names, withSheet] = [offered.map(getChallengeName), [...new Set(offered.map(({ lab }) => lab))]]
  for (const name of Object.keys(challenges?.points ?? {}).filter((key) => !names.includes(key))) {
    const place = places.ofKey(['grading', 'challenges', 'points', name])
    problems.push({ ...describeUnknown('challenge', name, names), place })
  }
  for (const [index, exam] of exams.entries()) {
    const placeOf = (...path: readonly PropertyKey[]) => places.of(['grading', 'exams', index, ...path])
    for (const [at, id] of exam.labs.entries())
      if (!file.labs.includes(id) && (exam.openBook || !exam.challenges?.includes(id)))
        problems.push({ ...describeUnknown('lab', id, file.labs), place: placeOf('labs', at) })
    for (const [at, id] of (exam.drills ?? []).entries())
      if (!file.drills?.includes(id))
        problems.push({ ...describeUnknown('drill', id, file.drills ?? []), place: placeOf('drills', at) })
    if (exam.openBook) continue
    // Labs, drills and exams share the columns of a gradebook.
    if (
      [
        ...file.labs,
        'drills',
        ...(challenges ? ['challenges'] : []),
        ...exams.slice(0, index).map(({ id }) => id)
      ].includes(exam.id)
    )
      problems.push({ code: 'duplicate', of: 'lab', id: exam.id, place: placeOf('id') })
    if (Date.parse(exam.closes) <= Date.parse(exam.opens))
      problems.push({ code: 'exam-times', place: placeOf('closes') })
    for (const [at, id] of (exam.challenges ?? []).entries())
      if (!withSheet.includes(id))
        problems.push({ ...describeUnknown('challenge', id, withSheet), place: placeOf('challenges', at) })
    for (const lab of listExamGaps({ labs }, exam))
      problems.push({ code: 'exam-gap', lab: lab.id, place: placeOf('labs') })
  }
  return problems
}
