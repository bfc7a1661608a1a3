import { isDeepStrictEqual } from 'node:util'
import { environmentError } from '../../../base/errors.ts'
import { getWindowSize } from '../../../base/own-process/window-size.ts'
import { pause } from '../../../base/pause.ts'
import type { CheckReport } from '../../../checks/judge/outcome.ts'
import { keepFetching } from '../../../class/backup/fetch.ts'
import { Room, type RoomView } from '../../../class/room/room.ts'
import { formatExamLine, formatRoomLines, sortByUrgency } from '../../../class/room/rows.ts'
import type { ClassMember } from '../../../class/store.ts'
import { visitLearner } from '../../../class/visit.ts'
import { atSeat, type ClassWork, forLearners } from '../../../class/work.ts'
import { isOfQuestions } from '../../../course/course.ts'
import { getTestbedIdentity } from '../../../progress/store/manifest.ts'
import { openStudy } from '../../../progress/study/study.ts'
import { openChecker } from '../../../testbed/checking/checker.ts'
import { openDifferenceFinder } from '../../../testbed/explaining/differences.ts'
import { requireManifest } from '../../../testbed/machines/session.ts'
import { formatFullReport } from '../../check/check-text.ts'
import { formatStanding } from '../../check/questions.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { withClassCourse } from '../../course/class-course.ts'
import { canShowUi } from '../learn.ts'
import { loadRules, requireLearner, withClass } from './common.ts'
import { backUpClass } from './day.ts'
import { tellLearner } from './talk.ts'
import { listWarnings } from './warnings.ts'
import { watchLearner } from './watch.ts'

/** While the instructor looks at a lab, the runs of its checks have this pause between them, in milliseconds. */
const checkPause = 10_000

/**
 * Runs the checks of the lab that a learner has open, as long as `show` returns true. The checks only read:
 * they run no experiment, take no lock, and do not complete the unfinished work of another command.
 */
const checkLab = (
  context: CliContext,
  work: ClassWork,
  learner: ClassMember,
  show: (text: string, report?: CheckReport) => boolean
): Promise<void> =>
  atSeat(work, learner.seat, async (seat) => {
    const { signal } = work.job
    if ((await seat.deskState()) !== 'running') throw environmentError('class-desk-stopped', { name: learner.student })
    await visitLearner(
      { seat, learner, context: withClassCourse(context).lab, announcement: context.messages.class.desk.watched },
      async (lab) => {
        const [study, manifest] = await Promise.all([openStudy(lab.home, lab.courseFolder), requireManifest(lab)])
        const labs = [study.current]
        if (isOfQuestions(study.current)) return void show(formatStanding(context, study, study.current, false))
        const open = {
          home: lab.home,
          manifest,
          controllers: await (await lab.connect(manifest.engine)).controllers(getTestbedIdentity(manifest))
        }
        const solved = study.progress.get(study.current.id)?.solved ?? []
        const tasks = study.current.tasks.map(({ id }) => id).filter((id) => solved.includes(id))
        const bySolve =
          tasks.length === 0
            ? ''
            : `\n${context.paint('warning', context.messages.class.room.bySolve(tasks.join(', ')))}`
        const checker = openChecker(open, study, context.locale)
        const differences = openDifferenceFinder(open, study)
        try {
          for (;;) {
            const report = await differences.explain(await checker.check(labs, { settle: false, signal }))
            const { columns } = getWindowSize(process.stdout)
            if (!show(formatFullReport({ ...context, columns }, report, labs, study.values) + bySolve, report)) return
            await pause(checkPause, signal)
          }
        } finally {
          checker[Symbol.dispose]()
          open.controllers[Symbol.dispose]()
        }
      }
    )
  })

/** Runs `quorate class look LEARNER`, which shows the checks of the lab that a learner has open. */
export const look: CommandHandler<[string]> = (context, name) =>
  withClass(context, async (work) => {
    await checkLab(context, work, requireLearner(work, name), (text, report) => {
      if (context.json) context.printJson(report ?? { labs: [] })
      else context.print(text)
      return false
    })
    return 0
  })

/** Shows the room, and only once without a terminal. @param watcher the name that a watched learner reads */
export const showRoom = (context: CliContext, watcher: string): Promise<number> =>
  withClass(context, async (work) => {
    const { messages, paint, job } = context
    const room = new Room(work)
    let rules = await loadRules(context, work)
    const look = async (): Promise<RoomView> => {
      // `class add` may just be replacing the course.
      const next = await work.open
        .reload()
        .then(() => loadRules(context, work))
        .catch(() => rules)
      // If the course is the same object, the room need not count the points again.
      rules = isDeepStrictEqual(next.course, rules.course) ? { ...next, course: rules.course } : next
      const [view, warnings] = await Promise.all([room.look(rules), listWarnings(context, work, rules)])
      return { ...view, warnings }
    }
    const visits: Promise<unknown>[] = []
    try {
      if (canShowUi(context)) {
        const { openRoom } = await import('../../../tui/class/RoomScreen.tsx')
        const check = (student: string, signal: AbortSignal, show: (text: string) => void): Promise<void> => {
          const learner = requireLearner(work, student)
          const visiting = checkLab(context, { ...work, job: { ...job, signal } }, learner, (text, report) => {
            if (report) room.noteChecks(learner, report)
            show(text)
            return true
          })
          visits.push(visiting)
          return visiting
        }
        const lowerHand = (student: string) => room.lowerHand(requireLearner(work, student))
        const say = async (text: string, student: string | undefined): Promise<void> => {
          const learners = student === undefined ? work.open.register.learners : [requireLearner(work, student)]
          const message = { text, isReply: student !== undefined }
          const results = await forLearners(work, learners, (seat, learner) =>
            tellLearner(context, work, seat, learner, message)
          )
          for (const done of results) if ('error' in done) throw done.error
        }
        const watch = (student: string): Promise<void> => {
          const watching = watchLearner(context, work, requireLearner(work, student), watcher)
          visits.push(watching)
          return watching
        }
        const over = new AbortController()
        const inRoom = { ...work, job: { ...job, signal: AbortSignal.any([job.signal, over.signal]) } }
        visits.push(keepFetching(inRoom).catch(() => undefined))
        await openRoom({ access: { look, lowerHand, check, watch, say }, messages, paint }, job.signal).finally(() =>
          over.abort()
        )
        context.remark(messages.class.fetching)
        await backUpClass(context, work)
      } else if (context.json) context.printJson(await look())
      else {
        const columns = context.interactive ? context.columns : 200
        const view = await look()
        for (const warning of view.warnings) context.remark(paint('bad', warning))
        const exam = formatExamLine(view, messages, Date.now())
        if (exam !== undefined) context.remark(exam)
        const rows = sortByUrgency(view.learners, Date.now())
        context.print(formatRoomLines(rows, { messages, paint, columns }, Date.now()).join('\n'))
      }
      return 0
    } finally {
      // Each visit removes its note from the learner's desk.
      await Promise.allSettled(visits)
      room.close()
    }
  })

/** Runs `quorate class`. */
export const run: CommandHandler<[]> = (context) => showRoom(context, context.messages.class.watch.instructor)
