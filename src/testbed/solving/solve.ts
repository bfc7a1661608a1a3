import { basename } from 'node:path'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import { listSolutionScripts } from '../../course/scripts.ts'
import type { Values } from '../../course/variables.ts'
import { dropCommentLines } from '../../probes/setup/names.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { noteSolution } from '../explaining/command-log.ts'
import { ensureRebuilt } from '../snapshots/rebuild.ts'
import { providePackages } from './packages.ts'
import { makeDefects } from './plant.ts'
import { runText } from './run-script.ts'
import { noTurns, type Turns } from './side-by-side.ts'

/** This callback shows progress before a task of a lab is solved. */
export type OnSolve = (lab: CourseLab, task: string) => void

/** This callback runs before each task, which waits for it. With the result `false`, the task is left out. */
export type OnTask = (task: string) => unknown

/** Runs a script on all controllers, perhaps beside the scripts of other labs. */
const runInTurn = (
  open: Testbed,
  turns: Turns,
  { name, text }: { readonly name: string; readonly text: string },
  values: Values,
  { signal }: Job
): Promise<void> =>
  turns.runScript(() => runText(open, name, text, nodeNames, values, signal), {
    usesApt: /\b(?:apt|apt-get|dpkg)\s/.test(dropCommentLines(text))
  })

/**
 * Makes the beginning of a script's first line, which keeps the numbers of its lines right. With `SYSTEMD_OFFLINE`,
 * systemctl ignores each start, stop and reload, also in the scripts of packages.
 * @param firstStart the index of the script that starts the services
 */
const postponeStarts = (index: number, firstStart: number): string => {
  if (index < firstStart) return 'export SYSTEMD_OFFLINE=1; '
  return index === firstStart && index > 0 ? 'systemctl daemon-reload; ' : ''
}

interface SolutionOptions {
  readonly route?: string
  readonly onTask?: OnTask
  readonly turns?: Turns | undefined
  /** Only reference solutions have run on the controllers, and nobody looks at the states between the tasks. */
  readonly isForStart?: boolean | undefined
}

/** Applies the reference solution of a lab, or a route. @returns the tasks done */
export const applySolution = async (
  open: Testbed,
  lab: CourseLab,
  values: Values,
  job: Job,
  options: SolutionOptions = {}
): Promise<readonly string[]> => {
  const { turns = noTurns } = options
  const scripts = await listSolutionScripts(lab, options.route)
  if (lab.packages.length > 0) await turns.runAlone(() => providePackages(open, lab, job))
  await makeDefects(open, lab, values, job)
  const done: string[] = []
  const firstStart = options.isForStart ? lab.tasks.findIndex(({ startsServices }) => startsServices) : 0
  for (const [index, { task, file }] of scripts.entries()) {
    if ((await options.onTask?.(task)) === false) continue
    const node = lab.tasks.find(({ id }) => id === task)?.rebuilds
    if (node !== undefined) await ensureRebuilt(open, node, job)
    const text = postponeStarts(index, firstStart) + (await readText(file))
    await runInTurn(open, turns, { name: basename(file), text }, values, job)
    await noteSolution(open, { lab: lab.id, task })
    done.push(task)
  }
  return done
}

/** The learner has done these tasks of a lab. */
export interface OwnWork {
  readonly tasks: readonly string[]
  /** These tasks are missing here, but the learner has earned their points in another state. */
  readonly earned?: readonly string[]
  /** Tells whether one of `tasks` is known to be still done. The script of an earlier task may have overwritten it. */
  readonly isIntact: (task: string) => Promise<boolean>
}

/**
 * Solves for a learner. Each task enters the journal before its script begins, so a task that stops half way earns
 * nothing. The learner's own tasks are left alone, or put back without a loss of credit, as the gradebook shows.
 */
export const solveForLearner = async (
  open: Testbed,
  lab: CourseLab,
  values: Values,
  job: Job,
  {
    only,
    own,
    onTask,
    turns = noTurns,
    isForStart
  }: Pick<SolutionOptions, 'turns' | 'isForStart'> & {
    readonly only?: readonly string[] | undefined
    readonly own?: OwnWork
    readonly onTask: (task: string) => void
  }
): Promise<readonly string[]> => {
  // The learner may have done a task, or an earlier lab, without these tools.
  if (own !== undefined && !isForStart && lab.tools !== undefined) {
    if (lab.packages.length > 0) await turns.runAlone(() => providePackages(open, lab, job))
    job.report({ step: 'install-packages' })
    const install = `apt-get update -qq && apt-get install -y -qq ${lab.tools.join(' ')}`
    await runInTurn(open, turns, { name: 'apt-get install', text: install }, values, job)
  }
  let hasChanged = false
  return applySolution(open, lab, values, job, {
    turns,
    isForStart,
    onTask: async (id) => {
      if (only?.includes(id) === false) return false
      const isOwn = own?.tasks.includes(id)
      if (isOwn && (!hasChanged || (await own?.isIntact(id)))) return false
      const isFree = isOwn || own?.earned?.includes(id)
      const event = isFree ? 'rebuilt' : 'solved'
      await appendJournal(open.home, { event, lab: lab.id, task: id, controllers: open.manifest.id })
      hasChanged = true
      onTask(id)
      return true
    }
  })
}
