import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { replayLab } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { listStatesToProve, type State } from '../../../src/authoring/proofs/states.ts'
import type { Course, CourseLab } from '../../../src/course/course.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import type { Paint } from '../../../src/render/terminal/paint.ts'
import { folderWith } from '../../support/folder.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

export const plainPage = { messages: en, paint: ((_tone: string, text: string) => text) as Paint }

export const original = await loadSharedCourse('labs')

/** The course with one lab and its recordings in a folder of the test's own. */
export const copyOf = (id: string) => {
  const folder = folderWith({})
  const own = requireCourseLab(original, id)
  const lab = { ...own, folder: join(folder, basename(own.folder)) }
  const recordings = join('recordings', 'debian-13', id)
  cpSync(own.folder, lab.folder, { recursive: true })
  cpSync(join('labs', recordings), join(folder, recordings), { recursive: true })
  return { course: { ...original, folder }, lab, recordings: join(folder, recordings) }
}

export const replay = (course: Course, lab: CourseLab, states: readonly State[] = listStatesToProve(lab, 13, 'full')) =>
  replayLab(course, lab, { release: 13, states, locale: 'en' })

export const editFile = (file: string, change: (text: string) => string): void =>
  writeFileSync(file, change(readFileSync(file, 'utf8')))
