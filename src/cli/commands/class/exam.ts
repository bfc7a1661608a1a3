import { withClass } from '../../../class/open.ts'
import { loadRules, requireExam } from '../../../class/rules.ts'
import { holdExam } from '../../../class/use-cases/hold-exam.ts'
import type { CommandHandler } from '../../context.ts'
import { parseDiskOption, printResults, toClassCall } from './common.ts'
import { createExamLog } from './exam-log.ts'
import { adviseGradebook } from './grade.ts'

/** Runs `quorate class exam EXAM`, which holds an exam, and grades the exam at its end. The call can be repeated. */
export const run: CommandHandler<[string, { readonly disk?: string; readonly desksOnly?: boolean }?]> = (
  context,
  id,
  options = {}
) =>
  withClass(toClassCall(context), async (work) => {
    const rules = await loadRules(work)
    const exam = requireExam(rules.course, id)
    const holding = {
      rules,
      exam,
      disk: parseDiskOption(options.disk),
      isDeskOnly: options.desksOnly,
      language: context
    }
    const { results, gradesFolder } = await holdExam(work, holding, createExamLog(context, rules.course, exam))
    const next = gradesFolder === undefined ? undefined : adviseGradebook(context, gradesFolder, [id])
    if (next !== undefined && results.some((done) => 'error' in done)) context.remark(next)
    return printResults(context, results, next)
  })
