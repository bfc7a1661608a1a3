import { useEffect } from 'react'
import { isReachedNow } from './checklist.ts'
import type { LabAction } from './lab-state.ts'
import type { LabModel } from './useLabModel.ts'

/** Records the tasks that the learner reaches. */
export const useReachedTasks = (model: LabModel, isPassed: boolean, dispatch: (action: LabAction) => void): void => {
  const { state, sections, groups, task, scroll, limit } = model
  const { reached, section } = state
  const isReading = state.page === 'lesson' && state.search === undefined && model.checks.result !== undefined
  const isAtEnd = model.areas.some(({ pane }) => pane === 'lesson') && scroll >= limit
  const hasRun = model.code.flatMap(({ kind, machines }, index) => {
    const { runOn = [] } = model.blockStates[index] ?? {}
    return kind === 'sh' ? (machines.length > 0 ? machines.map((node) => runOn.includes(node)) : runOn.length > 0) : []
  })
  const typed = !hasRun.includes(true) ? 'nothing' : hasRun.includes(false) ? 'some' : 'all'
  const now = isReading && isReachedNow(groups, { isAtEnd, typed }) ? task?.id : undefined
  useEffect(() => {
    if (sections.length === 0) return
    if (reached === undefined) {
      // The learner may have worked without the UI, or with an earlier version.
      const behind = isPassed ? sections : sections.slice(0, section)
      dispatch({ type: 'reach', tasks: behind.flatMap(({ task }) => task ?? []) })
    } else if (now !== undefined && !reached.includes(now)) dispatch({ type: 'reach', tasks: [now] })
  }, [reached, now, sections, section, isPassed, dispatch])
}
