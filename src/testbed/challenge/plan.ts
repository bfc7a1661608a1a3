// The plan of a challenge reaches no machine, so that the sheet can show before the controllers are ready.

import { randomBytes } from 'node:crypto'
import { defaultRelease } from '../../base/release.ts'
import { buildTopology } from '../../base/topology.ts'
import { turnIntoChallenge } from '../../course/challenge/challenge.ts'
import { drawRepairs } from '../../course/challenge/draw.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import { listComplaints, listRepairs, type Repair } from '../../course/challenge/repairs.ts'
import { readSheet } from '../../course/challenge/sheet.ts'
import type { CourseLab } from '../../course/course.ts'
import { drawValues, fillPlaceholders, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import { type ChallengeRun, getValuesKey, hasMistake, listChallengeRuns } from '../../progress/journal/challenges.ts'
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
  /** A new repair tries these sets of mistakes in turn. `shownLab` has the complaints about the first set. */
  readonly draws: readonly (readonly Repair[])[]
}

const drawMistakes = (
  { whole, release = defaultRelease }: Study,
  lab: CourseLab,
  seed: string
): ChallengePlan['draws'] => {
  const earlier = listChallengeRuns(whole.journal)
    .filter((run) => run.lab === lab.id && run.kind === 'repair')
    .map((run) => ({ ...run, mistakes: lab.mistakes.flatMap(({ name }) => (hasMistake(run, name) ? name : [])) }))
  return drawRepairs(lab, earlier, { seed, release })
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
  const draws = kind === 'repair' && !resumed ? drawMistakes(study, lab, id) : []
  const mistakes = resumed ? listRepairs(lab).filter(({ name }) => hasMistake(resumed, name)) : (draws[0] ?? [])
  const shownLab = { ...turnIntoChallenge(lab, kind, task), complaints: listComplaints(mistakes) }
  return { id, challenge, resumed, givenUp, lab, shownLab, values, draws }
}

/** Reads the sheet of the planned run, as Markdown with the values of that run. */
export const readPlannedSheet = async ({ shownLab, values }: ChallengePlan, language: Language): Promise<string> =>
  (await readSheet(shownLab, language)).map(({ markdown }) => fillPlaceholders(markdown, values)).join('\n')
