// What opening a challenge will do. It reaches no machine, so that the sheet can show before the controllers are ready.

import { randomBytes } from 'node:crypto'
import { topologyOf } from '../../common/topology.ts'
import { asChallenge } from '../../course/challenge/challenge.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import { readSheet } from '../../course/challenge/sheet.ts'
import type { CourseLab } from '../../course/course.ts'
import { drawValues, fill, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import { type ChallengeRun, keyOfValues } from '../store/challenges.ts'
import type { Study } from '../study/build-study.ts'
import { findChallengeWorkspace, requireChallengeLab } from './refusal.ts'

export interface ChallengePlan {
  /** Of the run that is opened. */
  readonly id: string
  readonly challenge: Challenge
  /** The unfinished run that the learner goes on with. */
  readonly resumed: ChallengeRun | undefined
  /** The unfinished run that a new run replaces. */
  readonly givenUp: ChallengeRun | undefined
  readonly lab: CourseLab
  /** The lab as the learner gets it in the challenge. */
  readonly shownLab: CourseLab
  readonly values: Values
}

/** @param again begins a new run, although one is unfinished @throws call errors with the reason against the challenge */
export const planChallenge = (study: Study, { lab: labId, kind, task }: Challenge, again: boolean): ChallengePlan => {
  const challenge = { lab: labId, kind, ...(task !== undefined && { task }) }
  const lab = requireChallengeLab(study, challenge)
  const known = findChallengeWorkspace(study, challenge)?.challenge
  const unfinished = known?.passedAt === undefined ? known : undefined
  const [resumed, givenUp] = again ? [undefined, unfinished] : [unfinished, undefined]
  const id = resumed?.id ?? `challenge-${randomBytes(6).toString('hex')}`
  const { variables } = study.whole.course.file
  const values = drawValues(variables, study.seed, topologyOf(study.prefix), keyOfValues({ id, ...challenge }))
  return { id, challenge, resumed, givenUp, lab, shownLab: asChallenge(lab, kind, task), values }
}

/** The sheet of the planned run, as Markdown with the values of that run. */
export const readPlannedSheet = async ({ shownLab, values }: ChallengePlan, language: Language): Promise<string> =>
  (await readSheet(shownLab, language)).map(({ markdown }) => fill(markdown, values)).join('\n')
