// In `export` and `import`, the progress is inside the virtual machine, but the file and the chosen course are outside.

import { existsSync } from 'node:fs'
import { exitCodeOf } from '../../base/errors.ts'
import { readBackup } from '../../grading/backup/file.ts'
import { getHomeFileName } from '../../progress/store/progress-files.ts'
import { saveExport } from '../commands/export.ts'
import { describeCourseChange, findBackupCourse } from '../commands/import.ts'
import type { CliContext } from '../context.ts'
import { chooseCourse } from '../course/chosen-course.ts'
import type { Launcher } from './launcher.ts'

/** Makes a call of the Quorate in the machine, and copies its course there. */
export type CallInside = (args: readonly string[], courseFolder?: string) => Promise<readonly string[]>

type Transfer = (context: CliContext, launcher: Launcher, callWith: CallInside, file?: string) => Promise<number>

const inside = 'moving.quorate-backup'

/** A successful export would name the file in the machine, so only an error is passed on. */
const quietly = `rm -f ${inside}; said=$("$@" 2>&1) && exit; code=$?; printf '%s\\n' "$said" >&"$0"; exit $code`

export const exportFromVm: Transfer = async (context, launcher, callWith, file) => {
  const stream = context.json ? '1' : '2'
  const exitCode = await launcher.runInside(['sh', '-c', quietly, stream, ...(await callWith(['export', inside]))])
  if (exitCode !== 0) return exitCode
  const content = await launcher.fetch('cat "$1"; rm "$1"', inside)
  return content === undefined ? exitCodeOf.environment : saveExport(context, content, file)
}

export const importIntoVm: Transfer = async (context, launcher, callWith, file = '') => {
  // An import names the replaced progress by its path in the machine.
  if (file.includes(`/${getHomeFileName('replaced')}/`) && !existsSync(file))
    return launcher.runInside(await callWith(['import', file]))
  const course = await findBackupCourse(context, await readBackup(file))
  const isOtherCourse = course.folder !== context.courseFolder
  if (isOtherCourse) context.remark(describeCourseChange(context, course))
  await launcher.put(file, inside)
  const exitCode = await launcher.runInside(await callWith(['import', inside], course.folder))
  if (exitCode === 0 && isOtherCourse) await chooseCourse(context.home, course)
  await launcher.fetch('rm "$1"', inside)
  return exitCode
}
