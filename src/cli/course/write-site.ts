// This module runs `quorate read --all --html FOLDER`.

import { existsSync } from 'node:fs'
import { readFile, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { listUntaught } from '../../authoring/site/chapters.ts'
import { formatEditionMark, indexFile } from '../../authoring/site/frame.ts'
import { buildSite } from '../../authoring/site/site.ts'
import { isInDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import { isOversized } from '../../base/files/in-file.ts'
import { makeOutFolder, type Readers, writeRenewableFile } from '../../base/files/out-file.ts'
import { rootFolder } from '../../base/root.ts'
import { listExams } from '../../course/grading/exam.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { type Locale, locales } from '../../i18n/locales.ts'
import { isOpenAt } from '../../progress/study/schedule.ts'
import type { Study } from '../../progress/study/study.ts'
import type { CliContext } from '../context.ts'

/** @throws call errors if a learner would get what an exam, a challenge or a class holds back */
const refuseWhereHeldBack = ({ course, exam, challenge }: Study, hasAnswers: boolean): void => {
  if (isInDesk()) throw callError('site-on-desk', {})
  if (challenge !== undefined) throw callError('site-in-challenge', {})
  const open = exam ?? listExams(course).find((other) => hasAnswers && isOpenAt(other, Date.now()))
  if (open !== undefined) throw callError('site-in-exam', { exam: open.id })
}

/** Finds the files that an earlier call has written into a folder, with their edition. */
const findEarlierPages = async (folder: string): Promise<readonly { path: string; hasAnswers: boolean }[]> => {
  const inLanguages = locales.map(async (locale) =>
    listFolderNames(join(folder, locale)).map((name) => join(locale, name))
  )
  const paths = [indexFile, ...(await Promise.all(inLanguages)).flat()].filter((path) =>
    /\.(?:html|css|js)$/.test(path)
  )
  const pages = paths.map(async (path) => {
    if (isOversized(join(folder, path), 'otherCourseFile')) return []
    const text = await readFile(join(folder, path), 'utf8').catch(() => '')
    return [true, false].flatMap((hasAnswers) =>
      text.includes(formatEditionMark(hasAnswers)) ? { path, hasAnswers } : []
    )
  })
  return (await Promise.all(pages)).flat()
}

/** Reads the site's script from the build, with the licences of its libraries. */
const readScript = async (locale: Locale): Promise<string> => {
  const read = (name: string): Promise<string> => readFile(join(rootFolder, 'dist', 'site', name), 'utf8')
  return `/*\n${await read('licences.txt')}*/\n${await read(`${locale}.js`)}`
}

export const writeSite = async (
  context: CliContext,
  study: Study,
  folder: string,
  hasAnswers: boolean
): Promise<number> => {
  const { course } = study
  const words = context.messages.site
  refuseWhereHeldBack(study, hasAnswers)
  const files = await buildSite(course, context.locale, hasAnswers, readScript)
  const earlier = await findEarlierPages(folder)
  // The learners' folder may be published, so the two editions never share a folder.
  if (earlier.some((page) => page.hasAnswers !== hasAnswers)) throw callError('site-other-edition', { folder })
  const foreign = [...files.keys()].find(
    (path) => existsSync(join(folder, path)) && !earlier.some((page) => page.path === join(path))
  )
  if (foreign !== undefined) throw callError('site-would-replace', { file: join(folder, foreign) })
  const readers: Readers = hasAnswers ? 'owner' : 'everybody'
  for (const path of new Set(files.keys().map(dirname))) await makeOutFolder(join(folder, path), readers)
  for (const [path, text] of files) await writeRenewableFile(join(folder, path), text, readers)
  // A lab may have left the course, or have become part of an exam.
  const written = [...files.keys()].map((path) => join(path))
  for (const { path } of earlier) if (!written.includes(path)) await rm(join(folder, path))
  const index = join(folder, indexFile)
  const leftOut = hasAnswers ? [] : listUntaught(course)
  if (context.json) context.printJson({ index, files: [...files.keys()], hasAnswers, leftOut })
  else context.print(words.written({ pages: written.filter((path) => path.endsWith('.html')).length, index }))
  if (leftOut.length > 0) context.remark(words.leftOut(leftOut.join(', ')))
  if (hasAnswers) context.remark(words.keepPrivate)
  return 0
}
