import { useEffect, useMemo, useState } from 'react'
import { concealCheck, concealLab, hasHiddenMistake } from '../../../check/conceal.ts'
import type { CheckResult, LabResult } from '../../../check/outcome.ts'
import type { CourseLab } from '../../../course/course.ts'
import { describeMistakes, revealMistakes } from '../../../lab/challenge/text.ts'
import { useUi } from '../../frame/ui.ts'
import type { CheckState } from '../useChecks.ts'

/** What the learner may see of a challenge now. */
export interface ChallengeView {
  readonly checks: CheckState
  readonly experimentResults: readonly CheckResult[]
  readonly isConcealed: boolean
  /** In a repair: not even the outcomes of the checks show. */
  readonly isMistakeHidden: boolean
  /** The first check that does not pass, also while it is hidden. */
  readonly firstOpen: CheckResult | undefined
  readonly hasRemarks: boolean
  readonly showsLesson: boolean
  /** After a passed repair: what it was, as Markdown. */
  readonly review: string
  /** Shows the causes, until an outcome changes. */
  readonly reveal: () => void
  readonly showLesson: (isShown: boolean) => void
}

/** In a build, a check that has never passed is work that is still to do, and no mistake. */
const withOpenWork = (result: LabResult, passedAt: Readonly<Record<string, string>> = {}): LabResult => ({
  ...result,
  checks: result.checks.map((check) =>
    check.outcome === 'fail' && !(check.id.slice(result.id.length + 1) in passedAt)
      ? { ...check, state: 'not-begun' }
      : check
  )
})

/** Undefined for a lab that is no challenge. */
export const useChallenge = (
  lab: CourseLab,
  checks: CheckState,
  experimentResults: readonly CheckResult[]
): ChallengeView | undefined => {
  const { study, language, sayProblem } = useUi()
  const { challenge: run, values } = study
  const [revealed, setRevealed] = useState<string>()
  const [showsLesson, showLesson] = useState(false)
  const [review, setReview] = useState('')
  useEffect(() => {
    if (run?.passedAt === undefined) return
    revealMistakes(lab, run, values, language).then((all) => setReview(describeMistakes(all, language)), sayProblem)
  }, [lab, run, values, language, sayProblem])
  const passedAt = study.progress.get(lab.id)?.passedAt
  return useMemo((): ChallengeView | undefined => {
    if (lab.challenge === undefined) return undefined
    const { result, remarks = [] } = checks
    const results = [...(result?.checks ?? []), ...experimentResults]
    // An overloaded machine must not take away the causes that the learner has paid for.
    const outcomes = results
      .map(({ id, outcome }) => `${id} ${checks.doubtful?.includes(id) ? 'pass' : outcome}`)
      .join()
    const isConcealed = revealed !== outcomes
    const concealed = result && withOpenWork(concealLab(lab, result), passedAt)
    return {
      checks: isConcealed ? { ...checks, result: concealed, remarks: undefined } : checks,
      experimentResults: isConcealed ? experimentResults.map(concealCheck) : experimentResults,
      isConcealed,
      isMistakeHidden: isConcealed && hasHiddenMistake(lab, result),
      firstOpen: results.find(({ outcome }) => outcome === 'fail') ?? results.find(({ outcome }) => outcome !== 'pass'),
      hasRemarks: remarks.length > 0,
      showsLesson,
      review,
      reveal: () => setRevealed(outcomes),
      showLesson
    }
  }, [lab, checks, experimentResults, revealed, showsLesson, review, passedAt])
}
