// This module reads the review of a run that has ended, for the terminal UI and the command line.

import { readText } from '../../base/files/read-text.ts'
import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import { version } from '../../base/version.ts'
import type { RevealedMistake, Review } from '../../checks/wording/review-rows.ts'
import { type Challenge, getChallengeName } from '../../course/challenge/kinds.ts'
import { listComplaints, listRepairs } from '../../course/challenge/repairs.ts'
import type { CourseLab } from '../../course/course.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { getMistakeScript, presentScript } from '../../course/scripts.ts'
import { drawValues, fillPlaceholders, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import { type ChallengeRun, getValuesKey, hasMistake, listChallengeRuns } from '../../progress/journal/challenges.ts'
import type { Home } from '../../progress/store/home.ts'
import { readLearner } from '../../progress/store/learner.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { readStoredReview } from '../../progress/store/reviews.ts'
import type { Study } from '../../progress/study/build-study.ts'

const revealMistakes = (
  lab: CourseLab,
  run: ChallengeRun,
  values: Values,
  { locale }: Language
): Promise<readonly RevealedMistake[]> =>
  Promise.all(
    lab.mistakes
      .filter(({ name }) => hasMistake(run, name))
      .map(async ({ name, on, fails }) => ({
        name,
        on,
        checks: lab.checks
          .filter(({ id }) => fails.includes(id))
          .map(({ id, title, why }) => ({
            id: `${lab.id}.${id}`,
            title: fillPlaceholders(title[locale], values),
            why: fillPlaceholders(why[locale], values).trim()
          })),
        script: fillPlaceholders(
          presentScript(await readText(getMistakeScript(lab, name)).catch(() => ''), locale),
          values
        )
      }))
  )

/** Opens no study, so that a challenge can be ended with a course that lacks the challenge's lab. */
export const readReview = async (
  { home, courseFolder }: { readonly home: Home; readonly courseFolder: string },
  run: ChallengeRun,
  language: Language
): Promise<Review> => {
  const stored = await readStoredReview(home, run.id)
  if (run.mistakes.length === 0) return { ...stored, mistakes: [] }
  const [course, { seed }, manifest] = await Promise.all([
    loadCourse(courseFolder, { folder: home.cache, version }),
    readLearner(home),
    readManifest(home)
  ])
  const values = drawValues(
    course.file.variables,
    seed,
    buildTopology(manifest?.prefix ?? defaultPrefix),
    getValuesKey(run)
  )
  const lab = course.labs.find(({ id }) => id === run.lab)
  if (lab === undefined) return { ...stored, mistakes: [] }
  const complaints = listComplaints(listRepairs(lab).filter(({ name }) => hasMistake(run, name))).map(({ complaint }) =>
    fillPlaceholders(complaint[language.locale], values).trim()
  )
  return { ...stored, complaints, mistakes: await revealMistakes(lab, run, values, language) }
}

/** In a new run, the settings of the reference would be help that nobody counts. */
export const keepOnlyMistakes = ({ complaints, mistakes, changes, commands }: Review): Review => ({
  complaints,
  mistakes,
  changes,
  commands
})

/** Finds the last run that is passed or given up. In an unfinished run, a review would be uncounted help. */
export const findRunToReview = (
  { whole, workspaces, challenge: open }: Study,
  challenge?: Challenge
): ChallengeRun | undefined =>
  open && !open.passedAt
    ? undefined
    : listChallengeRuns(whole.journal)
        .filter(({ id, passedAt }) => passedAt || !workspaces.some((workspace) => workspace.challenge?.id === id))
        .findLast((run) => getChallengeName(run) === getChallengeName(challenge ?? run))
