// What a learner reads after a challenge.

import { defaultPrefix, topologyOf } from '../../common/topology.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { drawValues } from '../../course/variables.ts'
import { describeMistakes, type RevealedMistake, revealMistakes } from '../../lab/challenge/text.ts'
import { type ChallengeResult, type ChallengeRun, findChallengeRun, keyOfValues } from '../../lab/store/challenges.ts'
import type { Home } from '../../lab/store/home.ts'
import { readAllLines } from '../../lab/store/journal.ts'
import { readLearner } from '../../lab/store/learner.ts'
import { readOpenWorkspace, readRecord } from '../../lab/store/record.ts'
import type { CliContext } from '../context.ts'

/** The challenge that is on the controllers. */
export const readOpenRun = async (home: Home): Promise<ChallengeRun | undefined> =>
  findChallengeRun(await readAllLines(home), await readOpenWorkspace(home))

/** For `--json`. It leaves out the mistakes of a repair. */
export const summarizeRun = ({ lab, kind, help, passedAt }: ChallengeResult): ChallengeResult => ({
  lab,
  kind,
  help,
  passedAt
})

/** It opens no study, so that a challenge can be ended with a course that lacks its lab. */
export const readMistakes = async (context: CliContext, run: ChallengeRun): Promise<readonly RevealedMistake[]> => {
  if (run.mistakes.length === 0) return []
  const { home, courseFolder } = context
  const [course, { seed }, record] = await Promise.all([loadCourse(courseFolder), readLearner(home), readRecord(home)])
  const values = drawValues(course.file.variables, seed, topologyOf(record?.prefix ?? defaultPrefix), keyOfValues(run))
  const lab = course.labs.find(({ id }) => id === run.lab)
  return lab ? revealMistakes(lab, run, values, context) : []
}

export const printMistakes = async (context: CliContext, mistakes: readonly RevealedMistake[]): Promise<void> => {
  if (mistakes.length === 0) return
  const { columns, paint } = context
  const { renderMarkdown } = await import('../../markdown/render.ts')
  context.print(
    ['', ...renderMarkdown(describeMistakes(mistakes, context), { columns, paint, longCode: 'whole' }), ''].join('\n')
  )
}
