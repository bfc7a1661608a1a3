import type { Job } from '../../base/job.ts'
import { formatStep } from '../../engines/amounts.ts'
import type { ChangeHooks } from '../../testbed/rollback/change.ts'
import type { ChangePlan } from '../../testbed/rollback/plan.ts'
import { describeResult } from '../../testbed/rollback/question.ts'
import type { Ui } from '../frame/ui.ts'

/** A restore that ends within this many reports of starting services stays on its own screen. */
const patience = 3

/**
 * Carries out a plan. If services take long, a plain restore returns as soon as the shells work. Notices then name the
 * services that still start. @returns the notice to show now
 */
export const changeUntilShells = (ui: Ui, plan: ChangePlan, job: Job, hooks: ChangeHooks): Promise<string> => {
  const { messages } = ui.language
  const { promise, resolve, reject } = Promise.withResolvers<string>()
  const stopping = new AbortController()
  const stop = (): void => stopping.abort()
  job.signal.addEventListener('abort', stop)
  const notices = [describeResult(plan, messages)]
  let [reports, said] = [0, '']
  const report: Job['report'] = (event) => {
    if (event.awaited?.length && plan.request.kind !== 'start') reports += 1
    if (reports < patience) return job.report(event)
    // The screen of the work aborts its job when it closes.
    job.signal.removeEventListener('abort', stop)
    const text = formatStep(event, messages)
    if (said === '') resolve(text)
    else if (text !== said) ui.say(text)
    said = text
  }
  const onStartedAgain: Job['onStartedAgain'] = (one) => notices.splice(1, 1, messages.grade.startedAgain(one))
  ui.changes.perform(plan, { report, onStartedAgain, signal: stopping.signal }, hooks).then(
    ({ saved, broken }) => {
      if (broken.length > 0) notices.push(messages.rollback.broken(broken))
      if (saved !== undefined) notices.push(messages.rollback.ui.undoKey)
      const show = said === '' ? resolve : ui.say
      show(notices.map((notice) => notice.replace(/[.。]$/, '')).join(' · '))
    },
    (error: unknown) => (said === '' ? reject : ui.sayProblem)(error)
  )
  return promise
}
