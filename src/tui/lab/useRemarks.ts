import { useEffect, useMemo, useRef, useState } from 'react'
import type { Remark } from '../../checks/judge/outcome.ts'
import { listShownRemarks } from '../../checks/wording/remark-rows.ts'
import { dismissRemarks } from '../../progress/store/remarks.ts'
import { useUi } from '../frame/ui.ts'
import type { CheckState } from './useChecks.ts'

export interface Remarks {
  readonly shown: readonly Remark[]
  /** Gives another remark at each call. */
  readonly takeNext: () => Remark | undefined
  readonly hide: (remark: Remark) => void
}

export const useRemarks = ({ remarks, result }: CheckState): Remarks => {
  const { home, sayProblem } = useUi()
  const [hidden, setHidden] = useState<readonly string[]>([])
  const isPassed = result?.outcome === 'pass'
  const shown = useMemo(
    () => (isPassed ? listShownRemarks(remarks).filter(({ id }) => !hidden.includes(id)) : []),
    [isPassed, remarks, hidden]
  )
  const next = useRef(0)
  useEffect(() => {
    if (shown.length <= next.current) next.current = 0
  }, [shown])
  return {
    shown,
    takeNext: () => shown[next.current++ % shown.length],
    hide: (remark) => {
      next.current = shown.indexOf(remark)
      dismissRemarks(home, [remark.id]).then(() => setHidden((before) => [...before, remark.id]), sayProblem)
    }
  }
}
