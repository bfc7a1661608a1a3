import { formatElapsed } from '../../base/text/elapsed.ts'
import { summarizeFailure } from '../../checks/wording/failure.ts'
import { outcomeTones } from '../../grading/report/words.ts'
import type { ExperimentEvent } from '../../testbed/experiment/events.ts'
import type { CliContext } from '../context.ts'

/** Reports the progress of a grade's experiments. Each start and verdict gets a line. The steps share one line. */
export const tellGradeProgress = (context: CliContext): ((event: ExperimentEvent) => void) => {
  const { messages, paint, job } = context
  const words = messages.check.experiment
  const began = Date.now()
  const tell = (text: string): void =>
    context.remark(`${paint('quiet', formatElapsed(Date.now() - began).padStart(5, '0'))} ${text}`)
  /** The map has the present step of each running experiment. The newest step stands last. */
  const steps = new Map<string, string>()
  const rebooted = new Set<string>()
  let isInRound = false
  return (event) => {
    switch (event.kind) {
      case 'begin':
        isInRound = false
        steps.set(event.experiment.id, event.experiment.id)
        tell(words.begins({ ...event, check: event.experiment.id }))
        break
      case 'round':
        isInRound = true
        rebooted.clear()
        tell(words.round(messages.check.list(event.experiments.map(({ lab }) => lab.id))))
        break
      case 'step': {
        const { experiment, index, says, victim } = event
        if (isInRound && victim && experiment.check.experiment[index]?.phase === 'fault' && !rebooted.has(victim)) {
          rebooted.add(victim)
          tell(words.reboots(victim))
        }
        if (context.verbose) tell(paint('quiet', `  ${words.running({ check: experiment.id, says })}`))
        if (event.isInternal) break
        steps.delete(experiment.id)
        steps.set(experiment.id, says)
        break
      }
      case 'awaits-round':
        steps.delete(event.id)
        tell(paint('quiet', words.awaitsRound(event.id)))
        break
      case 'retry': {
        const { id: check, trouble, result } = event
        steps.delete(check)
        const text = trouble ? words.repeated({ check, why: words.troubles[trouble] }) : words.secondTry(check)
        tell(paint('warning', text))
        if (!trouble || result.mismatches) context.remark(`      ${summarizeFailure(result, context)}`)
        break
      }
      case 'estimate':
        tell(messages.handIn.timeLeft(Math.ceil(event.milliseconds / 60_000)))
        break
      case 'verdict': {
        const { id, outcome } = event.result
        steps.delete(id)
        // The list of lost points explains the experiments that could not run.
        if (outcome === 'blocked' && !context.verbose) break
        tell(`${paint(outcomeTones[outcome], messages.check.outcomes[outcome])}  ${id}`)
        if (outcome === 'fail' || outcome === 'error')
          context.remark(`      ${summarizeFailure(event.result, context)}`)
      }
    }
    const detail = [...steps.values()].at(-1)
    if (detail !== undefined) job.report({ step: 'run-experiments', detail })
  }
}
