import { basename } from 'node:path'
import { environmentError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { type NodeName, nodeNames } from '../../common/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import { drawDefects } from '../../course/defects.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'
import { getMistakeScript, listSolutionScripts } from '../../course/scripts.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { stripControl } from '../../text/control.ts'
import { readText } from '../../text/read-text.ts'
import { noteSolution } from '../explaining/command-log.ts'
import { extendTimeLimits } from '../inspect/slow-machine.ts'
import { ensureRebuilt } from '../snapshots/rebuild.ts'
import { appendJournal } from '../store/journal.ts'
import { getSlowness, type Testbed } from '../store/testbed.ts'
import { providePackages } from './packages.ts'

/** This callback shows progress before a task of a lab is solved. */
export type OnSolve = (lab: CourseLab, task: string) => void

/** This callback runs before each task, which waits for it. With the result `false`, the task is left out. */
export type OnTask = (task: string) => unknown

/** timeout(1) has this exit code for a command that it has ended. */
const timedOut = 124

/** This many lines are shown of a failed script's output. They are its end, which tells the reason. */
const shownLines = 5

/** Runs a script file of the course as root on several controllers at once, with the learner's values filled in. */
export const runScript = async (
  open: Testbed,
  file: string,
  nodes: readonly NodeName[],
  values: Values,
  signal: AbortSignal
): Promise<void> => runText(open, basename(file), await readText(file), nodes, values, signal)

/** Works like `runScript`, for a script without a file of its own. */
export const runText = async (
  open: Testbed,
  name: string,
  text: string,
  nodes: readonly NodeName[],
  values: Values,
  signal: AbortSignal
): Promise<void> => {
  const script = extendTimeLimits(fillPlaceholders(text, values), getSlowness(open))
  const environment = { DEBIAN_FRONTEND: 'noninteractive' }
  const results = await Promise.all(
    nodes.map(async (node) => ({
      node,
      ...(await open.controllers.exec(node, ['bash', '-c', script, name], { environment, signal }))
    }))
  )
  for (const { node, exitCode, stdout, stderr } of results) {
    if (exitCode === 0) continue
    if (exitCode === timedOut) throw environmentError('script-too-slow', { script: name, node })
    const detail = stripControl(stderr.trim() || stdout.trim())
      .split('\n')
      .slice(-shownLines)
      .join(' ')
    throw environmentError('script-failed', { script: name, node, exitCode, detail })
  }
}

/** The mark is a file on the controllers, so that it comes and goes with snapshots. */
const markOfDefects = ({ id }: CourseLab): string => `/var/lib/quorate/defects-${id}`

/** Tells whether a lab has defects that these controllers have never had. */
export const lacksDefects = async ({ controllers }: Testbed, lab: CourseLab, signal: AbortSignal): Promise<boolean> =>
  lab.defects !== undefined &&
  (await controllers.exec(nodeNames[0], ['test', '-e', markOfDefects(lab)], { signal })).exitCode !== 0

/** Makes mistakes for the learner to find, so an error message names only the lab. */
export const makeMistakes = async (
  open: Testbed,
  lab: CourseLab,
  mistakes: readonly MistakeDefinition[],
  values: Values,
  { signal }: Job
): Promise<void> => {
  for (const { name, on } of mistakes)
    await runText(open, lab.id, await readText(getMistakeScript(lab, name)), on, values, signal)
}

/** Makes the drawn defects of a lab, unless these controllers have had them. */
export const makeDefects = async (open: Testbed, lab: CourseLab, values: Values, job: Job): Promise<void> => {
  if (!(await lacksDefects(open, lab, job.signal))) return
  await makeMistakes(open, lab, drawDefects(lab, values), values, job)
  await runText(open, lab.id, `install -D -m 644 /dev/null ${markOfDefects(lab)}`, nodeNames, values, job.signal)
}

/** Applies the reference solution of a lab, or a route. @returns the tasks done */
export const applySolution = async (
  open: Testbed,
  lab: CourseLab,
  values: Values,
  job: Job,
  options: { readonly route?: string; readonly onTask?: OnTask } = {}
): Promise<readonly string[]> => {
  const scripts = await listSolutionScripts(lab, options.route)
  await providePackages(open, lab, job)
  await makeDefects(open, lab, values, job)
  const done: string[] = []
  for (const { task, file } of scripts) {
    if ((await options.onTask?.(task)) === false) continue
    const node = lab.tasks.find(({ id }) => id === task)?.rebuilds
    if (node !== undefined) await ensureRebuilt(open, node, job)
    await runScript(open, file, nodeNames, values, job.signal)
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
  /** `goto` sets this, because its solutions take no points for good. */
  readonly isOnTheWay?: boolean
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
    onTask
  }: { readonly only?: readonly string[] | undefined; readonly own?: OwnWork; readonly onTask: (task: string) => void }
): Promise<readonly string[]> => {
  // The learner may have done a task, or an earlier lab, without these tools.
  if (own !== undefined && lab.tools !== undefined) {
    await providePackages(open, lab, job)
    job.report({ step: 'install-packages' })
    const install = `apt-get update -qq && apt-get install -y -qq ${lab.tools.join(' ')}`
    await runText(open, 'apt-get install', install, nodeNames, values, job.signal)
  }
  let hasChanged = false
  return applySolution(open, lab, values, job, {
    onTask: async (id) => {
      if (only?.includes(id) === false) return false
      const isOwn = own?.tasks.includes(id)
      if (isOwn && (!hasChanged || (await own?.isIntact(id)))) return false
      const isFree = isOwn || own?.earned?.includes(id)
      const place = { lab: lab.id, task: id }
      const controllers = open.manifest.id
      await appendJournal(
        open.home,
        isFree
          ? { event: 'rebuilt', ...place, controllers }
          : { event: 'solved', ...place, ...(own?.isOnTheWay && { controllers }) }
      )
      hasChanged = true
      onTask(id)
      return true
    }
  })
}
