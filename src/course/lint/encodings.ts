import { decodeText, type ReadFile } from '../../base/text/decode.ts'
import { isCourseText, readCourseFileBytes } from '../load/files.ts'
import { listCourseFiles } from '../parts-of-folder.ts'

/** Lists a course's text files, each with its encoding if that was guessed. The lint reports unreadable files. */
export const listEncodings = (folder: string): readonly ReadFile[] =>
  listCourseFiles(folder)
    .filter(isCourseText)
    .map((path) => {
      try {
        return { path, guessed: decodeText(readCourseFileBytes(path)).guessed }
      } catch {
        return { path }
      }
    })
