// This module does one page of a lesson with mistakes, from a snapshot of a run without mistakes.

import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { checkAfter, type LessonRun, reachStart } from '../../../src/authoring/proofs/lesson/do-lesson.ts'
import { LessonRunner, type Pace, usualPace } from '../../../src/authoring/proofs/lesson/lesson-runner.ts'
import { isDue } from '../../../src/authoring/proofs/lesson/page-end.ts'
import { formatWithContext } from '../../../src/checks/judge/finding.ts'
import type { CheckReport, CheckResult, Remark } from '../../../src/checks/judge/outcome.ts'
import { describeFailure } from '../../../src/checks/wording/failure.ts'
import { findShownCheck, formatScreen } from '../../../src/cli/check/check-screen.ts'
import { type CourseLab, isOfQuestions, isStandalone, listNeededLabs } from '../../../src/course/course.ts'
import { type Page, readPages, type Step } from '../../../src/course/lesson/lesson-steps.ts'
import type { CommandLog } from '../../../src/course/lesson/shell-runs.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { findSnapshot } from '../../../src/progress/snapshots/snapshot-names.ts'
import { writeJson } from '../../../src/progress/store/files.ts'
import { getPassedSetupsFile } from '../../../src/progress/store/passed-setups.ts'
import { courseWorkspace } from '../../../src/progress/store/workspace-id.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { forLearner } from '../../../src/testbed/checking/checker.ts'
import { readCommandLog } from '../../../src/testbed/explaining/command-log.ts'
import { createLearnerReporter } from '../../../src/testbed/explaining/learner-report.ts'
import { withTestbed } from '../../../src/testbed/machines/session.ts'
import { restoreSnapshot, saveSnapshot } from '../../../src/testbed/snapshots/snapshots.ts'
import { drawMistakes, hasWork, listNamed, type Mistake } from './draw.ts'
import { drawHarmless, type HarmlessEdit } from './harmless.ts'
import { type BeforeAndAfter, findChanges, type Inventory, takeInventory } from './inventory.ts'
import { judgeScreen, listTouched, type Touched, type Verdict } from './judge.ts'

/** A prepared page is a page with work, as the run without mistakes has found and left it. */
export interface PreparedPage extends BeforeAndAfter {
  /** The list has the pages up to and including this page. */
  readonly done: readonly Page[]
  readonly snapshot: string
  /** This text is the file of passed setups at the time of the snapshot. */
  readonly earlier: string | undefined
}

interface Judged {
  readonly verdict: Verdict
  readonly screen: string
}

/** A trial is judged with the command log, and once more as for a learner who works in another terminal. */
export interface Trial extends Judged {
  readonly lab: string
  readonly page: string
  readonly seed: string
  readonly mistakes: readonly Mistake[]
  readonly harmless: readonly HarmlessEdit[]
  readonly touched: Touched
  readonly withoutLog: Judged
  /** The failed checks have all their evidence, of which the screen has only the beginning. */
  readonly failed: readonly CheckResult[]
  readonly remarks: readonly Remark[]
  readonly commandLog: CommandLog
}

/** After a mistake, many waits cannot end. */
const impatient: Pace = { ...usualPace, blockLimit: 90_000, waitLimit: 20_000 }

const terminal = { messages: en, locale: 'en', columns: 80, rows: 24, paint: createPaint(false, true) } as const

const doPage = async (
  run: LessonRun,
  lab: CourseLab,
  done: readonly Page[],
  steps: readonly Step[],
  pace: Pace
): Promise<{ readonly report: CheckReport; readonly commandLog: CommandLog; readonly inventory: Inventory }> => {
  const learner = new LessonRunner(run.context, run.study, run.job, pace)
  try {
    for (const step of steps) await learner.take(step, { lab: lab.id, task: done.at(-1)?.task })
    await learner.finish()
    const open = await learner.connect()
    // After mistakes, the checks wait only as long as they do for a learner.
    const report = await checkAfter(run, open, lab, done, pace === impatient ? forLearner : {})
    return { report, commandLog: await readCommandLog(open), inventory: await takeInventory(open, lab) }
  } finally {
    await learner[Symbol.asyncDispose]()
  }
}

const hasFailed = (report: CheckReport, done: readonly Page[]): boolean =>
  report.labs.some(({ checks }) => checks.some((check) => isDue(done, check) && check.outcome !== 'pass'))

/** Does the lesson without mistakes. The earlier labs of the course are solved, as a learner has them. */
const preparePages = async (run: LessonRun, lab: CourseLab): Promise<readonly PreparedPage[]> => {
  const { context, job, study } = run
  const { course } = study
  const earlierLabs = course.labs.slice(0, course.labs.indexOf(lab)).filter((other) => !isOfQuestions(other))
  await reachStart(run, lab, isStandalone(course, lab) ? listNeededLabs(course, lab) : earlierLabs)
  await rm(getPassedSetupsFile(context.home, courseWorkspace), { force: true })
  const pages = await readPages(lab)
  const prepared: PreparedPage[] = []
  let before = await withTestbed(context, 'to-read', job, (open) => takeInventory(open, lab))
  for (const [index, { task, steps, heading }] of pages.entries()) {
    if (task === undefined) continue
    run.onPart(lab, { kind: 'page', name: heading })
    const [done, snapshot] = [pages.slice(0, index + 1), `page-${lab.id}-${index}-${Date.now()}`]
    const earlier = await readFile(getPassedSetupsFile(context.home, courseWorkspace), 'utf8').catch(() => undefined)
    if (hasWork(steps, study.values))
      await withTestbed(context, 'exclusively', job, async (open) => {
        await saveSnapshot(open, snapshot, job)
        // A cluster may split while its controllers are frozen. The checks wait until it is whole again.
        await checkAfter(run, open, lab, done.slice(0, -1))
      })
    const { report, inventory } = await doPage(run, lab, done, steps, usualPace)
    if (hasFailed(report, done)) {
      const screen = formatScreen(terminal, report, [lab], study.values)
      throw new Error(`${lab.id}: "${heading}" fails without a mistake. Run verify --lesson.\n${screen}`)
    }
    if (hasWork(steps, study.values)) prepared.push({ done, snapshot, earlier, before, after: inventory })
    for (const { place, line } of report.labs.flatMap(({ remarks = [] }) => remarks))
      console.log(`${lab.id}: the lesson itself gets a remark: ${place}: ${line}`)
    before = inventory
  }
  return prepared
}

/** Reuses the pages of an earlier call that has kept its controllers, unless the lesson has changed. */
export const findPages = async (run: LessonRun, lab: CourseLab): Promise<readonly PreparedPage[]> => {
  const file = join(run.context.home.folder, `pages-${lab.id}.json`)
  const kept: readonly PreparedPage[] = JSON.parse(await readFile(file, 'utf8').catch(() => '[]'))
  const done = kept.at(-1)?.done
  if (done && JSON.stringify(done) === JSON.stringify((await readPages(lab)).slice(0, done.length))) return kept
  const pages = await preparePages(run, lab)
  await writeFile(file, JSON.stringify(pages))
  return pages
}

const firstEvidence = ({ labs }: CheckReport): string => {
  const shown = findShownCheck(labs.flatMap(({ checks }) => checks))
  const [part] = shown === undefined ? [] : describeFailure(shown, terminal).parts
  if (part === undefined || part.kind === 'cause') return part?.text ?? ''
  if (part.kind === 'statements') return part.statements[0]?.text ?? ''
  return [part.title, ...part.lines.map(formatWithContext)].join('\n')
}

/** The controllers are the same after each restore of a page's snapshot, so their inventory is cached. */
const afterBoot = new Map<PreparedPage, Inventory>()

export const runTrial = async (run: LessonRun, lab: CourseLab, page: PreparedPage, seed: string): Promise<Trial> => {
  const { context, job, study } = run
  const { steps: right = [], heading = '' } = page.done.at(-1) ?? {}
  const { steps, mistakes } = drawMistakes(right, study.values, seed)
  const harmless = drawHarmless(Object.keys(page.before.controller1), seed)
  await withTestbed(context, 'exclusively', job, async (open) => {
    await restoreSnapshot(open, findSnapshot(open.manifest, page.snapshot), job)
  })
  const before = afterBoot.get(page) ?? (await withTestbed(context, 'to-read', job, (open) => takeInventory(open, lab)))
  afterBoot.set(page, before)
  await (page.earlier === undefined
    ? rm(getPassedSetupsFile(context.home, courseWorkspace), { force: true })
    : writeJson(getPassedSetupsFile(context.home, courseWorkspace), JSON.parse(page.earlier)))
  const edits = harmless.map(
    ({ node, file, line }): Step => ({
      kind: 'run',
      nodes: [node],
      text: `[ ! -e ${file} ] || echo '${line}' >> ${file}`,
      line: 0
    })
  )
  const { report: plain, commandLog, inventory } = await doPage(run, lab, page.done, [...edits, ...steps], impatient)
  const changes = findChanges(page, { before, after: inventory })
  const touched = listTouched(mistakes, listNamed(right, mistakes), changes)
  const judge = (report: CheckReport): Judged => {
    const screen = formatScreen(terminal, report, [lab], study.values)
    const titles = report.labs.flatMap(({ checks }) => checks.map(({ title }) => title.slice(0, 30)))
    const evidence = screen.split('\n').filter((row, at) => at > 0 && !titles.some((title) => row.includes(title)))
    const shown = { first: firstEvidence(report), screen: evidence.join('\n') }
    const unnoticed = changes.length > 0 ? 'green' : 'unchanged'
    return { screen, verdict: hasFailed(report, page.done) ? judgeScreen(shown, touched, harmless) : unnoticed }
  }
  const addWork = createLearnerReporter(context.home, study)
  const report = await addWork(plain, commandLog)
  const failed = report.labs.flatMap(({ checks }) => checks.filter(({ outcome }) => outcome === 'fail'))
  const remarks = report.labs.flatMap((result) => result.remarks ?? [])
  return {
    lab: lab.id,
    page: heading,
    seed,
    mistakes,
    harmless,
    touched,
    ...judge(report),
    withoutLog: judge(await addWork(plain, {})),
    failed,
    remarks,
    commandLog
  }
}
