// This module shows a grade and a hand-in, in a terminal or in the terminal UI.

import { join, resolve } from 'node:path'
import { makeOutFolder } from '../../base/files/out-file.ts'
import { listUnchecked } from '../../grading/finding.ts'
import {
  type GradeListener,
  type HandInOrder,
  handInWork,
  type WrittenSubmission
} from '../../grading/hand-in/hand-in.ts'
import { describeLostPoints } from '../../grading/hand-in/lost-points.ts'
import type { CliContext } from '../context.ts'
import { outbox } from '../vm/route.ts'
import { tellGradeProgress } from './grade-progress.ts'

/** @param warn gets the remarks on the result, but not the remarks on progress */
export const listenToGrade = (context: CliContext, warn = context.remark): GradeListener => ({
  onEvent: tellGradeProgress(context),
  remark: context.remark,
  warnOfHost: (text) => context.remark(context.paint('warning', text)),
  warn
})

/** In a virtual machine, the Quorate outside fetches the files of one folder. */
const defaultFile = async (name: string): Promise<string> => {
  if (!process.env['QUORATE_LAUNCHER']) return resolve(name)
  await makeOutFolder(outbox)
  return join(outbox, name)
}

export const handInAndTell = (
  context: CliContext,
  { out, ...order }: Omit<HandInOrder, 'chooseFile' | 'onWritten'> & { readonly out?: string | undefined },
  warn = context.remark
): Promise<void> => {
  const { messages } = context
  const { student } = order
  const onWritten = ({ file, grade, total: { credit, possible }, report }: WrittenSubmission): void => {
    const unchecked = listUnchecked(report)
    if (context.json)
      context.printJson({
        file,
        student,
        points: grade.points,
        possible,
        credit,
        ...(unchecked.length > 0 && { unchecked })
      })
    else {
      for (const line of describeLostPoints(grade, report, context)) warn(line)
      context.print(messages.grade.of({ credit, possible }))
      context.print(messages.grade.submit.written({ file, student }))
      warn(messages.grade.submit.content)
    }
  }
  return handInWork(
    context,
    { ...order, chooseFile: async (name) => out ?? defaultFile(name), onWritten },
    listenToGrade(context, warn)
  )
}
