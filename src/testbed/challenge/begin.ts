// This module builds the workspace of a challenge.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { listChanges } from '../../checks/causes/review.ts'
import { chooseLookCommand } from '../../checks/wording/commands.ts'
import { findLookCommand } from '../../checks/wording/help-steps.ts'
import { listTasksBefore } from '../../course/challenge/challenge.ts'
import { listComplaints } from '../../course/challenge/repairs.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { loadMessages } from '../../i18n/locale.ts'
import { sealMistake } from '../../progress/journal/challenges.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { untouched } from '../../progress/snapshots/snapshot-names.ts'
import { type RecordedOutput, writeChallengeEvidence } from '../../progress/store/evidence.ts'
import { addToReview } from '../../progress/store/reviews.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { makeWorkspaceId } from '../../progress/store/workspace-id.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { openChecker } from '../checking/checker.ts'
import { addProbeRun, createChallengeEvidence } from '../checking/evidence.ts'
import { describeForChanges } from '../explaining/review.ts'
import type { RecordedProbeRun } from '../inspect/facts-reader.ts'
import type { OnSolve } from '../solving/solve.ts'
import { prepareControllers, type Start } from '../workspace/prepare.ts'
import { createWorkspace, type Leaving } from '../workspace/switch.ts'
import type { ChallengePlan } from './plan.ts'
import { breakLab, reachSolved } from './repair-start.ts'

/**
 * Records the controllers with their mistakes. A repair earns points only if its evidence shows that it began broken.
 * @returns also the commands with which the failing checks would send a learner to look
 */
const recordStart = async (open: Testbed, study: Study, lab: CourseLab, { signal }: Job) => {
  using checker = openChecker(open, study, 'en')
  let looks: RecordedOutput['looks'] = []
  const onProbeRun = (run: RecordedProbeRun): void => {
    looks = addProbeRun(looks, run)
  }
  const report = await checker.check([lab], { settle: false, signal, onProbeRun })
  const broken = report.labs[0]?.checks.filter(({ outcome }) => outcome === 'fail' || outcome === 'not-yet') ?? []
  const language = { locale: 'en', messages: await loadMessages('en') } as const
  return broken.length === 0 ? undefined : { looks, commands: broken.map((check) => findLookCommand(check, language)) }
}

const prepareRepair = async (
  before: Testbed,
  study: Study,
  { id, lab, draws }: ChallengePlan,
  start: Start,
  job: Job
) => {
  let open = before
  for (const mistakes of draws) {
    open = await reachSolved(open, [lab], { ...start, solved: [...start.solved, lab] }, job)
    job.report({ step: 'make-mistakes' })
    const describe = () => describeForChanges(open, study.whole.course, lab, start.values)
    const solved = await describe()
    if (!(await breakLab(open, lab, mistakes, start.values, job))) continue
    const [recorded, broken] = await Promise.all([
      recordStart(open, { ...study, values: start.values }, lab, job),
      describe()
    ])
    if (recorded === undefined) continue
    const changes = listChanges(solved, broken)
    const ofPlaces = changes.map(({ place }) =>
      chooseLookCommand({ source: 'others', place, nodes: [], lines: [], facts: [] })
    )
    const ofSymptoms = listComplaints(mistakes).map(({ command }) => fillPlaceholders(command, start.values))
    const commands = [...new Set([...ofSymptoms, ...recorded.commands, ...ofPlaces])].filter(
      (command) => command !== undefined
    )
    await addToReview(open.home, id, { changes, commands })
    return { open, looks: recorded.looks, mistakes: mistakes.map(({ name }) => sealMistake(id, name)) }
  }
  throw environmentError('repair-not-ready', { lab: lab.id })
}

/** Gives the learner the controllers of a new run of a challenge. */
export const createChallenge = (
  before: Testbed,
  study: Study,
  plan: ChallengePlan,
  leaving: Leaving,
  job: Job,
  onSolve: OnSolve
): Promise<void> => {
  const { home } = before
  const { id, challenge, lab, shownLab, values } = plan
  const { kind, task } = challenge
  const earlierTasks = task === undefined ? [] : [{ ...lab, tasks: listTasksBefore(lab, task) }]
  const start: Start = {
    solved: [...listNeededLabs(study.whole.course, lab), ...earlierTasks],
    labs: [shownLab],
    values,
    onSolve
  }
  let mistakes: string[] = []
  const prepare = async (empty: Testbed): Promise<Testbed> => {
    if (kind === 'build') return prepareControllers(empty, start, job)
    const repair = await prepareRepair(empty, study, plan, start, job)
    mistakes = repair.mistakes
    await writeChallengeEvidence(home, {
      ...createChallengeEvidence(id, lab, { ...study, values }),
      start: repair.looks
    })
    return repair.open
  }
  const enter = (): Promise<void> => appendJournal(home, { event: 'challenge-begun', ...challenge, mistakes })
  const workspace = { id: makeWorkspaceId('challenge', id), start: { name: untouched }, leaving, prepare, enter }
  return createWorkspace(before, workspace, job)
}
