import { useCallback, useEffect, useRef, useState } from 'react'
import type { Survey } from '../../testbed/machines/setup-plan.ts'
import { useUi } from '../frame/ui.ts'

/** Times are in milliseconds since 1970. */
export type SurveyState =
  | { readonly kind: 'examining'; readonly since: number }
  | { readonly kind: 'examined'; readonly survey: Survey }
  | { readonly kind: 'failed'; readonly error: unknown }

const examining = (): SurveyState => ({ kind: 'examining', since: Date.now() })

/** Examines this machine at once, and again when the returned function is called. */
export const useSurvey = (onExamined: (survey: Survey) => void): readonly [SurveyState, () => void] => {
  const { setup } = useUi()
  const [state, setState] = useState(examining)
  const latest = useRef(onExamined)
  latest.current = onExamined
  /** The examinations are counted, so that the results of earlier examinations can be ignored. */
  const round = useRef(0)
  const examine = useCallback((): void => {
    round.current += 1
    const own = round.current
    setState(examining)
    setup.survey().then(
      (survey) => {
        if (own !== round.current) return
        setState({ kind: 'examined', survey })
        latest.current(survey)
      },
      (error: unknown) => {
        if (own === round.current) setState({ kind: 'failed', error })
      }
    )
  }, [setup])
  useEffect(() => {
    examine()
    return () => {
      round.current = -1
    }
  }, [examine])
  return [state, examine]
}
