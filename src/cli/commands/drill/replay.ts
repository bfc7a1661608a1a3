import { callError } from '../../../base/errors.ts'
import { getWindowSize } from '../../../base/own-process/window-size.ts'
import { pause } from '../../../base/pause.ts'
import { type ClientRecording, getFaultId } from '../../../checks/drills/recording.ts'
import { layOutRecording, wrapParagraph } from '../../../checks/drills/text/recording-rows.ts'
import { listReplaySteps, viewReplay } from '../../../checks/drills/text/replay.ts'
import { describeRecording } from '../../../checks/drills/text/sentences.ts'
import { layOutLatest } from '../../../checks/drills/text/timeline.ts'
import { findLastEnd } from '../../../checks/outages/outage.ts'
import type { FailureStep } from '../../../checks/outages/steps.ts'
import type { Timeline } from '../../../checks/outages/timeline.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import { fillPlaceholders } from '../../../course/variables.ts'
import { renderMarkdown } from '../../../render/markdown/render.ts'
import { drawFailure } from '../../../render/picture/failure.ts'
import { findRecording, isOfDrill, readSteps } from '../../../testbed/drills/recordings.ts'
import { listFaults } from '../../../testbed/faults/menu.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { openStudyToRead } from '../../course/study.ts'

/** This many rows of the users' report stay in sight above the picture. */
const symptomRows = 4

/** Draws the failure second by second, in one place. */
const play = async (
  context: CliContext,
  timeline: Timeline,
  steps: readonly FailureStep[],
  speed: number
): Promise<void> => {
  const { columns, messages, paint, job } = context
  const replaySteps = listReplaySteps(timeline, steps, context)
  // Rows that have scrolled out of the window cannot be drawn again.
  const most = getWindowSize(process.stdout).rows - 1
  let drawn = 0
  for (let at = timeline.marks.fault ?? 0; at < findLastEnd(timeline) + 1000; at += 1000) {
    const step = replaySteps.findLast((one) => one.at <= at)
    // A recording without pictures has the lanes of all operations in their place.
    const lanes = steps.length > 0 ? [] : layOutLatest(timeline, Math.min(at, findLastEnd(timeline)), context)
    const room = { columns, rows: most - Math.max(lanes.length, symptomRows) }
    const rows = [...lanes, ...drawFailure(viewReplay(timeline, step, at, context), room, messages, paint)].slice(
      0,
      most
    )
    context.print((drawn === 0 ? '' : `\u001b[${drawn}A\u001b[J`) + rows.join('\n'))
    drawn = rows.length
    await pause(1000 / speed, job.signal)
  }
}

/** Runs `quorate drill replay [NAME|FILE]`, which plays a recording without its cause. No controllers are needed. */
export const run: CommandHandler<[string | undefined, { readonly speed?: string }]> = async (
  context,
  name,
  { speed = '4' }
) => {
  const { locale, messages, paint } = context
  const factor = Number(speed)
  if (!(factor >= 0.1 && factor <= 1000)) throw callError('option-number', { name: '--speed', least: 0.1, most: 1000 })
  const study = await openStudyToRead(context)
  const recording = await findRecording(context.home, name, (_: ClientRecording): _ is ClientRecording => true)
  if (context.json) {
    context.printJson({ recording })
    return 0
  }
  const { all } = await loadDrills(study.course)
  const drill = isOfDrill(recording) ? all.find(({ id }) => id === recording.drill) : undefined
  const title = (isOfDrill(recording) ? drill : listFaults(study.course).find(({ id }) => id === getFaultId(recording)))
    ?.title[locale]
  const symptom =
    drill === undefined ? [] : renderMarkdown(fillPlaceholders(drill.symptom[locale], study.values), context)
  context.print([paint('strong', title ?? recording.run), ...symptom].join('\n'))
  if (context.interactive && process.env['TERM'] !== 'dumb') {
    context.print('')
    await play(context, recording.timeline, await readSteps(context.home, recording), factor)
  } else context.print(layOutRecording(recording, context, context).join('\n'))
  const end = drill === undefined ? [] : wrapParagraph(messages.drill.replay.end(name ?? drill.id), context, 'quiet')
  context.print(['', ...wrapParagraph(describeRecording(recording, messages), context), ...end].join('\n'))
  return 0
}
