// The plan of a challenge reaches no machine, so that the sheet can show before the controllers are ready.

import { randomBytes } from 'node:crypto'
import { buildTopology } from '../../base/topology.ts'
import { turnIntoChallenge } from '../../course/challenge/challenge.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import { readSheet } from '../../course/challenge/sheet.ts'
import type { CourseLab } from '../../course/course.ts'
import { drawValues, fillPlaceholders, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import { type ChallengeRun, getValuesKey } from '../../progress/journal/challenges.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { findChallengeWorkspace, requireChallengeLab } from './refusal.ts'

export interface ChallengePlan {
  /** The run that is opened has this id. */
  readonly id: string
  readonly challenge: Challenge
  /** The learner goes on with this unfinished run. */
  readonly resumed: ChallengeRun | undefined
  /** A new run replaces this unfinished run. */
  readonly givenUp: ChallengeRun | undefined
  readonly lab: CourseLab
  /** The learner gets the lab in this form in the challenge. */
  readonly shownLab: CourseLab
  readonly values: Values
}

/** @param again begins a new run, although a run is unfinished @throws call errors against the challenge */
export const planChallenge = (study: Study, { lab: labId, kind, task }: Challenge, again: boolean): ChallengePlan => {
  const challenge = { lab: labId, kind, ...(task !== undefined && { task }) }
  const lab = requireChallengeLab(study, challenge)
  const known = findChallengeWorkspace(study, challenge)?.challenge
  const unfinished = known?.passedAt === undefined ? known : undefined
  const [resumed, givenUp] = again ? [undefined, unfinished] : [unfinished, undefined]
  const id = resumed?.id ?? `challenge-${randomBytes(6).toString('hex')}`
  const { variables } = study.whole.course.file
  const values = drawValues(variables, study.seed, buildTopology(study.prefix), getValuesKey({ id, ...challenge }))
  return { id, challenge, resumed, givenUp, lab, shownLab: turnIntoChallenge(lab, kind, task), values }
}

/** Reads the sheet of the planned run, as Markdown with the values of that run. */
export const readPlannedSheet = async ({ shownLab, values }: ChallengePlan, language: Language): Promise<string> =>
  (await readSheet(shownLab, language)).map(({ markdown }) => fillPlaceholders(markdown, values)).join('\n')
