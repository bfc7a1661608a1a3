import { QuorateError } from '../../base/errors.ts'
import { locateHome } from '../../progress/store/home.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import type { CliContext } from '../context.ts'

/** Opens the course for reading. If another user owns the home, a remark says so, and the course has no progress. */
export const openStudyToRead = async ({ home, courseFolder, messages, remark }: CliContext): Promise<Study> => {
  try {
    return await openStudy(home, courseFolder)
  } catch (error) {
    if (!(error instanceof QuorateError && error.code === 'file-unreadable')) throw error
    remark(messages.lab.progressUnreadable(error.render(messages).message))
    // This home is certainly empty, because no folder can be below a file.
    return openStudy(locateHome({ QUORATE_HOME: '/dev/null/home' }), courseFolder)
  }
}
