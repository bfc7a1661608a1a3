import { once } from 'node:events'
import { parentPort } from 'node:worker_threads'
import { gradeSubmission } from '../../grading/gradebook/intake.ts'
import type { GradingTask } from '../../grading/gradebook/pool.ts'
import { packResult } from '../../grading/report/packed.ts'
import { loadGradingContext } from '../../grading/scoring/grading-context.ts'
import type { CommandHandler } from '../context.ts'

/** Runs `quorate grade-worker`, a thread of `regrade` and `gradebook` that receives files and returns their grades. */
export const run: CommandHandler<[{ brief?: true }]> = async (context, { brief: isBrief = false }) => {
  const port = parentPort
  if (port === null) return 2
  const own = await loadGradingContext(context.home, context.courseFolder, context.messages, context.locale)
  // A brief result has no room for causes. Without diagnoses, the grader searches for no causes.
  const grading = isBrief ? { ...own, course: { ...own.course, diagnoses: [] } } : own
  const grade = async ({ file, content, edits }: GradingTask): Promise<void> => {
    const taken = await gradeSubmission(file, { ...grading, edits }, content)
    port.postMessage(packResult(taken, grading, isBrief))
  }
  port.on('message', (task: GradingTask) => void grade(task))
  // This message says that the thread is ready.
  port.postMessage(undefined)
  await once(port, 'close')
  return 0
}
