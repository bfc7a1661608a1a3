// Reports the progress of the experiments of `check` on standard error.

import { formatElapsed } from '../../base/text/elapsed.ts'
import { concealCheck } from '../../checks/judge/conceal.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Study } from '../../progress/study/study.ts'
import type { ExperimentEvent } from '../../testbed/experiment/events.ts'
import type { CliContext } from '../context.ts'
import { formatOutcome } from './check-rows.ts'
import { createPage } from './check-text.ts'

export const tellExperiments = (
  context: CliContext,
  { values, workspace }: Study,
  concealed: readonly CourseLab[]
): ((event: ExperimentEvent) => void) => {
  const { messages, paint, remark } = context
  const words = messages.check.experiment
  const page = createPage({ ...context, hasNoPoints: !workspace.rules.showsPoints }, values)
  const began = Date.now()
  return (event: ExperimentEvent): void => {
    if (event.kind === 'begin') remark(paint('strong', words.begins({ ...event, check: event.experiment.check.id })))
    else if (event.kind === 'step' && (context.verbose || !event.isInternal)) {
      const step = words.step({ at: event.index + 1, of: event.experiment.check.experiment.length, says: event.says })
      remark(`  ${paint('quiet', formatElapsed(Date.now() - began))} ${step}`)
    } else if (event.kind === 'retry' && event.trouble)
      remark(paint('warning', words.repeated({ check: event.id, why: words.troubles[event.trouble] })))
    else if (event.kind === 'verdict') {
      const isConcealed = concealed.some(({ id }) => event.result.id.startsWith(`${id}.`))
      const result = isConcealed ? concealCheck(event.result) : event.result
      if (result.outcome === 'pass' && result.observed) remark(`  ${result.observed}`)
      const said =
        result.stepsPassed !== undefined && result.mismatches ? words.notPassed(result.observed ?? '') : result.observed
      const found = result.outcome !== 'pass' && said ? [`    ${said}`] : []
      const untested = (result.untested ?? []).map((promise) => paint('quiet', `  ${words.untested(promise)}`))
      remark([...formatOutcome(result, page), ...found, ...untested, ''].join('\n'))
    }
  }
}
