import type { Problem } from '../../i18n/subjects/course-problem.ts'
import { parseChallengeName } from '../challenge/kinds.ts'
import type { Course } from '../course.ts'
import { listExamGaps, listExams } from '../grading/exam.ts'
import { findGroup, listPartNames } from '../grading/parts.ts'
import { describeUnknown } from './report-problem.ts'
import type { Places } from './yaml.ts'

/**
 * Finds mistakes in exams, graded challenges, weights and opening dates. A course with such a mistake does not load,
 * because a mistyped lab would stay open, with its solution.
 */
export const findScheduleProblems = (course: Course, places: Places): readonly Problem[] => {
  const { file, parts } = course
  const { opens = {}, weights = {}, challenges } = file.grading ?? {}
  const names = listPartNames(parts)
  const offered = parts.flatMap((part) => (findGroup(part) === 'challenges' ? part.id : []))
  const findUnknown = (of: 'part' | 'challenge', path: readonly string[], settings: object, known: readonly string[]) =>
    Object.keys(settings)
      .filter((id) => !known.includes(id))
      .map((id): Problem => ({ ...describeUnknown(of, id, known), place: places.ofKey(['grading', ...path, id]) }))
  const problems = [
    ...findUnknown('part', ['opens'], opens, names),
    ...findUnknown('part', ['weights'], weights, names),
    ...findUnknown('challenge', ['challenges', 'points'], challenges?.points ?? {}, offered)
  ]
  const exams = listExams(course)
  for (const [index, exam] of exams.entries()) {
    const placeOf = (...path: readonly PropertyKey[]) => places.of(['grading', 'exams', index, ...path])
    const asked = (exam.challenges ?? []).map(parseChallengeName)
    for (const [at, id] of exam.labs.entries())
      if (!file.labs.includes(id) && !asked.some(({ lab }) => lab === id))
        problems.push({ ...describeUnknown('lab', id, file.labs), place: placeOf('labs', at) })
    for (const [at, id] of (exam.drills ?? []).entries())
      if (!file.drills?.includes(id))
        problems.push({ ...describeUnknown('drill', id, file.drills ?? []), place: placeOf('drills', at) })
    // Labs, drills and exams share the columns of a gradebook.
    const taken = [
      ...file.labs,
      'drills',
      ...(challenges ? ['challenges'] : []),
      ...exams.slice(0, index).map(({ id }) => id)
    ]
    if (taken.includes(exam.id)) problems.push({ code: 'duplicate', of: 'part', id: exam.id, place: placeOf('id') })
    if (Date.parse(exam.closes) <= Date.parse(exam.opens))
      problems.push({ code: 'exam-times', place: placeOf('closes') })
    for (const [at, { lab, kind }] of asked.entries()) {
      const place = placeOf('challenges', at)
      // A name with a wrong ending is left as it was written.
      const name = lab.includes('.') ? lab : `${lab}.${kind}`
      if (!offered.includes(name)) problems.push({ ...describeUnknown('challenge', name, offered), place })
      else if (asked.slice(0, at).some((other) => other.lab === lab && other.kind !== kind))
        problems.push({ code: 'duplicate', of: 'lab', id: lab, place })
    }
    for (const lab of listExamGaps(course, exam))
      problems.push({ code: 'exam-gap', lab: lab.id, isRepair: exam.labs.includes(lab.id), place: placeOf('labs') })
  }
  return problems
}
