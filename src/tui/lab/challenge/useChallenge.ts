import { useEffect, useMemo, useState } from 'react'
import { concealCheck, concealLab, hasHiddenMistake } from '../../../checks/judge/conceal.ts'
import type { CheckResult, LabResult } from '../../../checks/judge/outcome.ts'
import type { Review } from '../../../checks/wording/review-rows.ts'
import type { CourseLab } from '../../../course/course.ts'
import { findLastStep } from '../../../progress/journal/challenges.ts'
import { readReview } from '../../../testbed/challenge/review.ts'
import { useUi } from '../../frame/ui.ts'
import type { CheckState } from '../useChecks.ts'

/** The learner may see this much of a challenge now. */
export interface ChallengeView {
  readonly checks: CheckState
  readonly experimentResults: readonly CheckResult[]
  /** These results have their causes. Only the steps of help may show them. */
  readonly results: readonly CheckResult[]
  /** If true, a repair does not even show the outcomes of the checks. */
  readonly isMistakeHidden: boolean
  /** This is the first check that does not pass, even while it is hidden. */
  readonly firstOpen: CheckResult | undefined
  /** The picture of the cluster explains a fault, so it comes with the help that names causes, or with the pass. */
  readonly hasPicture: boolean
  readonly showsLesson: boolean
  /** The review is set once the run is passed. */
  readonly review: Review | undefined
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

/** @returns undefined for a lab that is no challenge */
export const useChallenge = (
  lab: CourseLab,
  checks: CheckState,
  experimentResults: readonly CheckResult[]
): ChallengeView | undefined => {
  const { home, courseFolder, study, language, sayProblem } = useUi()
  const { challenge: run } = study
  const [showsLesson, showLesson] = useState(false)
  const [review, setReview] = useState<Review>()
  useEffect(() => {
    if (run?.passedAt === undefined) return
    readReview({ home, courseFolder }, run, language).then(setReview, sayProblem)
  }, [home, courseFolder, run, language, sayProblem])
  const passedAt = study.progress.get(lab.id)?.passedAt
  return useMemo((): ChallengeView | undefined => {
    if (lab.challenge === undefined) return undefined
    const { result } = checks
    const results = [...(result?.checks ?? []), ...experimentResults]
    const isExplained = ({ id }: CheckResult): boolean => findLastStep(run, id) === 'causes'
    const conceal = (check: CheckResult): CheckResult => (isExplained(check) ? check : concealCheck(check))
    // The cause of a repair's mistake names its check, so the list of checks has nothing left to give away.
    const isMistakeHidden =
      hasHiddenMistake(lab, result) && !results.some((check) => check.outcome !== 'pass' && isExplained(check))
    const concealed =
      result && (isMistakeHidden ? concealLab(lab, result) : { ...result, checks: result.checks.map(conceal) })
    const shown = concealed && lab.challenge === 'build' ? withOpenWork(concealed, passedAt) : concealed
    return {
      checks: { ...checks, result: shown, remarks: undefined },
      experimentResults: experimentResults.map(conceal),
      results,
      isMistakeHidden,
      hasPicture: run?.passedAt !== undefined || results.some(isExplained),
      firstOpen: results.find(({ outcome }) => outcome === 'fail') ?? results.find(({ outcome }) => outcome !== 'pass'),
      showsLesson,
      review,
      showLesson
    }
  }, [lab, checks, experimentResults, run, showsLesson, review, passedAt])
}
