import { isInDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { version } from '../../base/version.ts'
import { type Course, isOfQuestions } from '../../course/course.ts'
import { builtInFolder } from '../../course/load/built-in.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { describeSource } from '../../course/load/origin.ts'
import { type Backup, readBackup } from '../../grading/backup/file.ts'
import { performImport, previewImport } from '../../grading/backup/import.ts'
import { changesNothing, findStudentId } from '../../grading/backup/plan.ts'
import { describeImport, findChangedLabs, readHomework } from '../../grading/backup/question.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { getHomeFileName } from '../../progress/store/progress-files.ts'
import { findLabToResumeForFree } from '../../progress/study/resume.ts'
import { noteOwner } from '../../testbed/machines/lost.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { buildCourseChoice } from '../course/chosen-course.ts'
import { confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'

/** Finds the course of a backup on this computer. @throws call error `import-other-course` */
export const findBackupCourse = async (
  { home, courseFolder, isCourseNamed }: CliContext,
  { course: wanted }: Backup
): Promise<Course> => {
  const load = (folder: string): Promise<Course> => loadCourse(folder, { folder: home.cache, version })
  const inUse = await load(courseFolder)
  if (wanted === undefined) return inUse
  // Windows would log in to a server that such a path names.
  const isRemote = /^[\\/][\\/?]/.test(wanted.folder ?? '')
  const isChosen = isCourseNamed || (courseFolder !== builtInFolder && inUse.file.id === wanted.id)
  const named = isChosen || isRemote ? undefined : await load(wanted.folder ?? builtInFolder).catch(() => undefined)
  const found = [named, inUse].find((course) => course?.file.id === wanted.id)
  if (found === undefined) throw callError('import-other-course', { id: wanted.id, inUse: inUse.file.id })
  return found
}

export const describeCourseChange = ({ messages }: CliContext, { file, folder }: Course): string =>
  messages.backup.course({ id: file.id, source: describeSource(folder, messages) })

/** Runs `quorate import FILE`, which takes the progress from a backup or a submission. */
export const run: CommandHandler<[string]> = async (context, file) => {
  if (isInDesk()) throw callError('desk-option', { option: 'import' })
  const { home, messages, locale } = context
  const words = messages.backup
  const backup = await readBackup(file)
  const course = await findBackupCourse(context, backup)
  const plan = await previewImport(home, backup.files)
  const isOtherCourse = course.folder !== context.courseFolder
  if (changesNothing(plan) && !isOtherCourse) {
    // An import that was killed may not have told the engine the new values.
    await noteOwner(context.lab)
    if (context.json) context.printJson({ isChanged: false, labs: [] })
    else context.print(words.nothingNew)
    return 0
  }
  const manifest = await readManifest(home)
  const time = new Date(backup.createdAt).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' })
  sayWrapped(
    context,
    words.from({ time, student: findStudentId(backup.files) }),
    ...describeImport(course, plan, manifest, messages)
  )
  if (isOtherCourse) sayWrapped(context, describeCourseChange(context, course))
  if (!(await confirm(context, words.question))) return 1

  const choice = isOtherCourse
    ? { [getHomeFileName('course')]: JSON.stringify(await buildCourseChoice(home, course)) }
    : {}
  const kept = await performImport(home, plan, choice)
  await noteOwner(context.lab)
  const labs = findChangedLabs(course, plan, manifest)
  const hasWorkToRebuild = course.labs.some(
    (lab) => !isOfQuestions(lab) && labs.some(({ id, isPassed }) => id === lab.id && isPassed)
  )
  const next = hasWorkToRebuild ? findLabToResumeForFree(course, readHomework(plan.after)) : undefined
  if (context.json) context.printJson({ isChanged: true, labs, kept, next })
  else {
    context.print(words.done)
    if (kept !== undefined) context.print(words.kept(stripControl(kept)))
    if (next !== undefined) context.print(words.next({ lab: next, hasLab: manifest !== undefined }))
  }
  return 0
}
