import { getWindowSize } from '../../../base/own-process/window-size.ts'
import { fetchRunningDesks } from '../../../class/backup/fetch.ts'
import { type CallWork, withClass } from '../../../class/open.ts'
import type { RoomView } from '../../../class/room/room.ts'
import { formatExamLine, formatRoomLines, sortByUrgency } from '../../../class/room/rows.ts'
import { loadRules } from '../../../class/rules.ts'
import { checkOpenLab, type LabLook, type Looking } from '../../../class/use-cases/look.ts'
import { OpenRoom } from '../../../class/use-cases/room.ts'
import { requireLearner } from '../../../class/work.ts'
import type { RoomAccess } from '../../../tui/class/RoomScreen.tsx'
import { formatFullReport } from '../../check/check-text.ts'
import { formatStanding } from '../../check/questions.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { withClassCourse } from '../../course/class-course.ts'
import { canShowUi } from '../learn.ts'
import { toClassCall } from './common.ts'
import { remarkOnBackup } from './day.ts'
import { describeWarning } from './warnings.ts'
import { watchLearner } from './watch.ts'

const describeLooking = (context: CliContext): Looking => ({
  context: withClassCourse(context).lab,
  announcement: context.messages.class.desk.watched,
  locale: context.locale
})

const formatLab = (context: CliContext, { study, report, solved }: LabLook): string => {
  if (report === undefined) return formatStanding(context, study, study.current, false)
  const { columns } = getWindowSize(process.stdout)
  const text = formatFullReport({ ...context, columns }, report, [study.current], study.values)
  if (solved.length === 0) return text
  return `${text}\n${context.paint('warning', context.messages.class.room.bySolve(solved.join(', ')))}`
}

/** Runs `quorate class look LEARNER`, which shows the checks of the lab that a learner has open. */
export const look: CommandHandler<[string]> = (context, name) =>
  withClass(toClassCall(context), async (work) => {
    await checkOpenLab(work, requireLearner(work, name), describeLooking(context), (lab) => {
      if (context.json) context.printJson(lab.report ?? { labs: [] })
      else context.print(formatLab(context, lab))
      return false
    })
    return 0
  })

const lookAtRoom = async (context: CliContext, room: OpenRoom): Promise<RoomView> => {
  const view = await room.look()
  return { ...view, warnings: view.warnings.map((warning) => describeWarning(context, warning)) }
}

const showLiveRoom = async (context: CliContext, work: CallWork, room: OpenRoom, watcher: string): Promise<void> => {
  const { messages, paint, job } = context
  const { openRoom } = await import('../../../tui/class/RoomScreen.tsx')
  const access: RoomAccess = {
    look: () => lookAtRoom(context, room),
    lowerHand: (student) => room.lowerHand(student),
    check: (student, signal, show) =>
      room.check(student, describeLooking(context), signal, (lab) => show(formatLab(context, lab))),
    watch: (student) => room.visit(student, (learner) => watchLearner(context, work, learner, watcher)),
    say: (text, student) => room.say({ text, shown: messages.class.desk.message(text) }, student)
  }
  await room.keepFetchingDuring(() => openRoom({ access, messages, paint }, job.signal))
  context.remark(messages.class.fetching)
  remarkOnBackup(context, await fetchRunningDesks(work))
}

const printRoom = (context: CliContext, view: RoomView): void => {
  const { messages, paint } = context
  const columns = context.interactive ? context.columns : 200
  for (const warning of view.warnings) context.remark(paint('bad', warning))
  const exam = formatExamLine(view, messages, Date.now())
  if (exam !== undefined) context.remark(exam)
  const rows = sortByUrgency(view.learners, Date.now())
  context.print(formatRoomLines(rows, { messages, paint, columns }, Date.now()).join('\n'))
}

/** Shows the room, and only once without a terminal. @param watcher the name that a watched learner reads */
export const showRoom = (context: CliContext, watcher: string): Promise<number> =>
  withClass(toClassCall(context), async (work) => {
    await using room = new OpenRoom(work, await loadRules(work))
    if (canShowUi(context)) await showLiveRoom(context, work, room, watcher)
    else if (context.json) context.printJson(await lookAtRoom(context, room))
    else printRoom(context, await lookAtRoom(context, room))
    return 0
  })

/** Runs `quorate class`. */
export const run: CommandHandler<[]> = (context) => showRoom(context, context.messages.class.watch.instructor)
