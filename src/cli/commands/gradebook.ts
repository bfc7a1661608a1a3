import { type GradebookFiles, makeGradebook } from '../../grading/gradebook/make-gradebook.ts'
import type { CommandHandler } from '../context.ts'
import { withClassCourse } from '../course/class-course.ts'
import { showGradebook } from '../grading/gradebook-text.ts'
import { loadRoster } from '../grading/roster-file.ts'
import { beginMarking } from '../grading/submissions.ts'
import { remarkOnEncodings } from '../output/encoding.ts'

interface Options extends GradebookFiles {
  readonly lab?: readonly string[]
  readonly studentColumn?: string
  readonly assignment?: string
}

/**
 * Runs `quorate gradebook ZIP|DIR|FILE…`, which grades the submissions of a class into one table,
 * and fills in the tables that learning platforms exported.
 */
export const run: CommandHandler<[string[], Options]> = async (called, paths, options) => {
  const context = withClassCourse(called)
  const { lab: only, assignment, studentColumn: _, ...files } = options
  const outcome = await makeGradebook(await beginMarking(context), {
    paths,
    only,
    assignment,
    files,
    readRoster: () => loadRoster(context, options),
    onRead: (read) => remarkOnEncodings(context, read)
  })
  showGradebook(context, outcome)
  return outcome.needsLook ? 1 : 0
}
