import { stat } from 'node:fs/promises'
import { callError, environmentError } from '../../base/errors.ts'
import { writeOut } from '../../base/files/out-file.ts'
import { stripControl } from '../../base/text/control.ts'
import { findOwnCourseFolder } from '../../course/load/origin.ts'
import {
  backupEnding,
  findSeed,
  hasKey,
  maskProgressFiles,
  packBackup,
  readBackup,
  unpackBackup
} from '../../grading/backup/file.ts'
import { subtractEntries } from '../../grading/backup/join.ts'
import { readEntriesOfFiles } from '../../grading/backup/plan.ts'
import { loadSigningKey } from '../../grading/submission/key.ts'
import { listHomeworkLines } from '../../progress/journal/attempts.ts'
import { readJournalText } from '../../progress/journal/journal.ts'
import { makeProgressLostError } from '../../progress/store/learner.ts'
import { getHomeFileName, readProgressFiles } from '../../progress/store/progress-files.ts'
import { readStudySources } from '../../progress/study/study.ts'
import type { CliContext, CommandHandler } from '../context.ts'

/** Tests whether a new backup has all of a file. A learner who means `import` must not destroy the only backup. */
const supersedes = async (content: Buffer, file: string): Promise<boolean> => {
  const [next, old] = [unpackBackup(content), await readBackup(file).catch(() => undefined)]
  if (typeof next === 'string' || old === undefined || !hasKey(old.files)) return false
  return (
    findSeed(old.files) === findSeed(next.files) &&
    subtractEntries(readEntriesOfFiles(old.files), readEntriesOfFiles(next.files)).length === 0
  )
}

/** Writes a backup, which only its owner can read. @throws call error `export-exists` */
export const saveExport = async (
  context: CliContext,
  content: Buffer,
  file = `progress-${new Date().toLocaleDateString('sv')}${backupEnding}`
): Promise<number> => {
  const found = await stat(file).catch(() => undefined)
  if (found?.isFile() && found.size > 0 && !(await supersedes(content, file)))
    throw callError('export-exists', { file })
  await writeOut(file, content)
  if (context.json) context.printJson({ file, bytes: content.length })
  else context.remark(context.messages.backup.exported(stripControl(file)))
  return 0
}

/** Runs `quorate export [FILE]`, which writes the progress, the values, the key and the chosen course into one file. */
export const run: CommandHandler<[string?]> = async (context, file) => {
  const { home, courseFolder } = context
  const { course, seed, lines } = await readStudySources(home, courseFolder)
  // The key is made now, so that both computers sign with the same key.
  await loadSigningKey(home)
  const journal = listHomeworkLines(lines)
  const progress = await maskProgressFiles(await readProgressFiles(home), { course, seed, journal })
  const files = { ...progress, [getHomeFileName('journal')]: await readJournalText(home) }
  const content = packBackup(files, { id: course.file.id, folder: findOwnCourseFolder(courseFolder) })
  // The backup is tested now. Otherwise, a backup that cannot be imported would be noticed too late.
  const refusal = unpackBackup(content)
  if (refusal === 'too-large') throw environmentError('export-too-large', { folder: home.recordings })
  if (typeof refusal === 'string') throw await makeProgressLostError(home, home.journal)
  return saveExport(context, content, file)
}
