import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { closeSeat, fetchWork, openSeat } from '../../../class/acts.ts'
import { learnersNamed } from '../../../class/store.ts'
import { handOverUnfinished, holdingLab, visit } from '../../../class/visit.ts'
import { callError, messageOf } from '../../../errors.ts'
import { labsToGrade } from '../../../grade/examine.ts'
import { fileFor } from '../../../grade/file-for.ts'
import { gradedParts } from '../../../grade/parts.ts'
import { openStudy } from '../../../lab/study/study.ts'
import { withClassCourse } from '../../class-course.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { writeSubmission } from '../submit.ts'
import { changingClass, conclude, eachLearner } from './common.ts'

interface Options {
  readonly out: string
  readonly lab?: readonly string[]
}

/** `quorate class grade [LEARNER…] --out DIR`: runs all checks from this machine, and writes a submission for each learner. */
export const run: CommandHandler<[string[], Options]> = (called, names, { out, lab: labIds = [] }) =>
  changingClass(called, async (work) => {
    const context = withClassCourse(called)
    const { messages } = context
    const learners = learnersNamed(work.open.record, names)
    // A mistyped lab shows before any seat is started.
    const study = await openStudy(context.home, context.courseFolder)
    labsToGrade(study, labIds)
    const labs = labIds.length > 0 ? labIds : gradedParts(study.course, context).map(({ id }) => id)
    await mkdir(out, { recursive: true }).catch((error: unknown) => {
      throw callError('file-unwritable', { path: out, detail: messageOf(error) }, error)
    })
    const results = await eachLearner(context, work, learners, async (seat, learner) => {
      const wasClosed = (await seat.deskState()) !== 'running'
      const file = await fileFor(
        join(out, `${learner.student.replace(/[^\p{L}\p{N}@_-]/gu, '_').slice(0, 50)}-${learner.id}`),
        labs
      )
      const visiting = { seat, learner, context: context.lab, announcement: messages.class.desk.graded }
      try {
        await openSeat(seat)
        const gradedAt = new Date().toISOString()
        const { grade } = await holdingLab(seat, () =>
          visit(visiting, async (lab) => {
            // Several learners are graded at once: their steps would be mixed up.
            const job = { ...context.job, report: () => undefined }
            const quiet: CliContext = { ...context, home: lab.home, lab, job, remark: () => undefined }
            try {
              return await writeSubmission(quiet, labIds, learner.student, file)
            } finally {
              await handOverUnfinished(seat, lab.home)
            }
          })
        )
        await work.open.changeLearner(learner, () => ({ gradedAt }))
        await fetchWork(work, seat, learner)
        return messages.grade.of(grade)
      } finally {
        if (wasClosed && !context.job.signal.aborted) await closeSeat(work, seat, learner)
      }
    })
    return conclude(context, results, messages.class.nextGradebook(out))
  })
