// This module chooses what to repeat today. A topic is remembered better if it comes back some days after its lesson.

import type { Challenge } from '../../course/challenge/kinds.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Question } from '../../course/schema/question.ts'
import { listChallengeRuns } from '../../progress/journal/challenges.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { findChallengeRefusal } from './refusal.ts'

/** This many milliseconds lie between a lesson and its build, and between the build and its repair. */
const challengePause = 3 * 24 * 60 * 60_000

const questionsPerDay = 3

export interface DueQuestion {
  readonly lab: CourseLab
  readonly question: Question
}

export interface Today {
  readonly challenge: Challenge | undefined
  readonly questions: readonly DueQuestion[]
}

/** Finds the challenge that became due last. An older, skipped challenge must not hide the newer challenges. */
const findDueChallenge = (study: Study, labs: readonly CourseLab[], now: number): Challenge | undefined => {
  const runs = listChallengeRuns(study.whole.journal).filter(({ task }) => task === undefined)
  const due = labs.flatMap(({ id: lab }) => {
    const [build, repair] = (['build', 'repair'] as const).map(
      (kind) => runs.find((run) => run.lab === lab && run.kind === kind && run.passedAt)?.passedAt
    )
    const lesson = study.journal.find((line) => line.event === 'passed' && line.lab === lab)?.at
    const challenge: Challenge = { lab, kind: build ? 'repair' : 'build' }
    const since = Date.parse(build ?? lesson ?? '')
    const isDue = !(build && repair) && now - since >= challengePause
    return isDue && findChallengeRefusal(study, challenge) === undefined ? { challenge, since } : []
  })
  return due.toSorted((first, second) => first.since - second.since).at(-1)?.challenge
}

/** Lists only answered questions, so that no answer changes points. Wrong answers come first, then the oldest. */
const listDueQuestions = ({ journal }: Study, labs: readonly CourseLab[], now: number): readonly DueQuestion[] => {
  const isToday = ({ at }: { readonly at: string }): boolean => Date.parse(at) >= new Date(now).setHours(0, 0, 0, 0)
  const answers = Map.groupBy(
    journal.filter((line) => line.event === 'answered'),
    ({ lab, question }) => `${lab}.${question}`
  )
  const earlier = labs.flatMap((lab) =>
    lab.quiz.flatMap((question) => {
      const own = answers.get(`${lab.id}.${question.id}`) ?? []
      const [first, last] = [own[0], own.at(-1)]
      // A prediction has no points, and makes no sense away from its page.
      return first && last && question.points > 0 && !isToday(first) ? { lab, question, last } : []
    })
  )
  const open = earlier.filter(({ last }) => !isToday(last))
  return open
    .toSorted(({ last: a }, { last: b }) => Number(a.right) - Number(b.right) || Date.parse(a.at) - Date.parse(b.at))
    .slice(0, Math.max(0, questionsPerDay - (earlier.length - open.length)))
    .map(({ lab, question }) => ({ lab, question }))
}

/** No work is due during a challenge or an exam. @param now in milliseconds since 1970 */
export const planToday = (study: Study, now: number): Today => {
  const isPassed = ({ id }: CourseLab): boolean => study.progress.get(id)?.state === 'passed' && !study.closed.has(id)
  const labs = study.exam || study.workspace.challenge ? [] : study.course.labs.filter(isPassed)
  return { challenge: findDueChallenge(study, labs, now), questions: listDueQuestions(study, labs, now) }
}
