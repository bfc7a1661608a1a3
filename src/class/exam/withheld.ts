// This module makes the course for learners' own desks. Learners are root there, so no file may hold withheld text.

import { existsSync } from 'node:fs'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { callError } from '../../common/errors.ts'
import { suppliesFolder } from '../../course/challenge/sheet.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { findOpenBookExam, listExams, mergeExamIntoLab } from '../../course/grading/exam.ts'
import { hideAnswers } from '../../course/lesson/gaps.ts'
import { getLessonFile } from '../../course/lesson/lesson.ts'
import { assembleLab } from '../../course/load/assemble-lab.ts'
import { copyCourse, rewriteYaml } from '../../course/load/copy.ts'
import { type LabSource, labParts, readSources, recordingsFolder, scriptsFolder } from '../../course/load/sources.ts'
import { locales } from '../../i18n/messages.ts'
import type { Home } from '../../lab/store/home.ts'

const nothing = { en: '-', 'zh-CN': '-' }

/** Puts all parts and scripts of a lab into its `lab.yaml`, so that no other file keeps what is removed there. */
const joinFiles = async (source: LabSource): Promise<void> => {
  const assembled = assembleLab(source)
  if (!assembled.ok) throw callError('course-broken', { problems: assembled.problems })
  await writeFile(source.file, JSON.stringify(assembled.value.written))
  for (const name of [scriptsFolder, ...labParts.map((key) => `${key}.yaml`)])
    await rm(join(source.folder, name), { recursive: true, force: true })
}

const removeHelp = async (folder: string, { tasks, mistakes, defects }: CourseLab): Promise<void> => {
  // The desk makes the defects when its learner begins.
  const kept = mistakes.filter(({ name }) => defects?.groups.flat().includes(name))
  const others = mistakes.filter((one) => !kept.includes(one)).map(({ name }) => `mistakes/${name}.sh`)
  for (const name of ['solution', 'routes', suppliesFolder, ...(kept.length === 0 ? ['mistakes'] : others)])
    await rm(join(folder, name), { recursive: true, force: true })
  for (const file of locales.map((locale) => getLessonFile({ folder }, locale)).filter(existsSync))
    await writeFile(file, hideAnswers(await readFile(file, 'utf8')))
  await rewriteYaml(join(folder, 'lab.yaml'), {
    tasks: tasks.map((task) => ({ ...task, hints: task.hints.map(() => nothing) })),
    mistakes: kept.map(({ name, on, fails }) => ({ name, on, fails })),
    repairs: undefined,
    routes: []
  })
}

/**
 * Labs that exist only in an exam are left out with that exam. Learners take an open-book exam
 * on their own desks, so its labs lose their solutions, hints and filled gaps.
 * @returns the folder of the course for desks
 */
export const prepareCourseForDesks = async (home: Home, course: Course): Promise<string> => {
  const { grading } = course.file
  const exams = listExams(course).filter(({ taught }) => taught)
  const inExam = findOpenBookExam(grading)?.labs ?? []
  const absent = listExams(course).flatMap(({ taught, labs }) => (taught ? [] : labs))
  if (inExam.length + absent.length === 0) return course.folder
  const folder = join(home.folder, 'class', 'course-for-desks')
  await copyCourse(course.folder, folder, async (copy) => {
    // The recordings of right setups hold the files that the solutions write.
    await rm(join(copy, recordingsFolder), { recursive: true, force: true })
    for (const source of (await readSources(copy)).labs) if (inExam.includes(source.id)) await joinFiles(source)
    for (const lab of course.labs) {
      const own = join(copy, basename(lab.folder))
      if (absent.includes(lab.id)) await rm(own, { recursive: true })
      if (inExam.includes(lab.id)) await removeHelp(own, lab)
    }
    if (grading === undefined || absent.length === 0) return
    const ofPresent = (rules: object = {}): object =>
      Object.fromEntries(Object.entries(rules).filter(([name]) => !absent.includes(name.replace(/\..*/, ''))))
    await rewriteYaml(join(copy, 'course.yaml'), {
      labs: course.file.labs.filter((id) => !absent.includes(id)),
      ungraded: course.file.ungraded?.filter((id) => !absent.includes(id)),
      grading: {
        ...grading,
        opens: ofPresent(grading.opens),
        points: ofPresent(grading.points),
        weights: ofPresent(grading.weights),
        // The desk has to show the same maximum as the gradebook.
        withheldPoints: Object.fromEntries(
          listExams(course).flatMap((exam) =>
            exams.includes(exam) ? [] : [[exam.id, mergeExamIntoLab(course, exam).points]]
          )
        ),
        challenges: grading.challenges && { ...grading.challenges, points: ofPresent(grading.challenges.points) },
        exams
      }
    })
  })
  return folder
}
