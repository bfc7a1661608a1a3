// This module makes the course for learners' own desks. Learners are root there, so no file may hold withheld text.

import { rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { Course } from '../../course/course.ts'
import { listExams } from '../../course/grading/exam.ts'
import { listPartNames } from '../../course/grading/parts.ts'
import { copyCourse, rewriteYaml } from '../../course/load/copy.ts'
import { recordingsFolder } from '../../course/load/sources.ts'
import type { Home } from '../../progress/store/home.ts'

/** A course needs one lab. This lab takes the place of a course that has only exams. */
const standIn = { extends: 'built-in', labs: ['concepts'], ungraded: ['concepts'] }

/**
 * Labs that exist only in an exam are left out with that exam, and with all parts that need these labs.
 * @returns the folder of the course for desks
 */
export const prepareCourseForDesks = async (home: Home, course: Course): Promise<string> => {
  const { grading, labs, drills, ungraded } = course.file
  const untaught = listExams(course).flatMap((exam) => (exam.taught ? [] : exam.labs))
  if (grading === undefined || untaught.length === 0) return course.folder
  const kept = course.parts.filter(({ id, needs }) => ![id, ...needs].some((lab) => untaught.includes(lab)))
  const isKept = (name: string): boolean => listPartNames(kept).includes(name)
  const keptDrills = drills?.filter((id) => kept.some(({ kind, source }) => kind === 'drill' && source === id))
  const exams = listExams(course).filter(
    (exam) => exam.taught && exam.labs.every(isKept) && (exam.drills ?? []).every((id) => keptDrills?.includes(id))
  )
  const withheld = kept.filter(({ id, kind }) => kind === 'exam' && !exams.some((exam) => exam.id === id))
  const keepKeys = (settings: object = {}, isWanted = isKept): object =>
    Object.fromEntries(Object.entries(settings).filter(([name]) => isWanted(name)))
  const ofWithheld = (key: 'opens' | 'due' | 'points'): object =>
    Object.fromEntries(withheld.map((exam) => [exam.id, exam[key]]))
  const folder = join(home.folder, 'class', 'course-for-desks')
  await copyCourse(course.folder, folder, async (copy) => {
    // The recordings of right setups hold the files that the solutions write.
    await rm(join(copy, recordingsFolder), { recursive: true, force: true })
    for (const lab of course.labs) if (!isKept(lab.id)) await rm(join(copy, basename(lab.folder)), { recursive: true })
    await rewriteYaml(join(copy, 'course.yaml'), {
      labs: labs.filter(isKept),
      drills: keptDrills,
      ungraded: ungraded?.filter(isKept),
      ...(!labs.some(isKept) && standIn),
      grading: {
        ...grading,
        opens: { ...keepKeys(grading.opens), ...ofWithheld('opens') },
        late: grading.late && { ...grading.late, labs: { ...keepKeys(grading.late.labs), ...ofWithheld('due') } },
        points: keepKeys(grading.points, (item) => isKept(item.replace(/\..*/, ''))),
        weights: keepKeys(grading.weights),
        // The desk has to show the same maximum as the gradebook.
        withheldPoints: ofWithheld('points'),
        challenges: grading.challenges && { points: keepKeys(grading.challenges.points) },
        exams
      }
    })
  })
  return folder
}
