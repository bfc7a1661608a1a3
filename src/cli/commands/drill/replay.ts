import { callError } from '../../../base/errors.ts'
import { getWindowSize } from '../../../base/own-process/window-size.ts'
import { pause } from '../../../base/pause.ts'
import type { ClientRecording } from '../../../checks/drills/recording.ts'
import { layOutRecording, wrapParagraph } from '../../../checks/drills/text/recording-rows.ts'
import { describeRecording, listEventLines } from '../../../checks/drills/text/sentences.ts'
import { layOutLatest } from '../../../checks/drills/text/timeline.ts'
import { findLastEnd } from '../../../checks/outages/outage.ts'
import type { Timeline } from '../../../checks/outages/timeline.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import { fillPlaceholders } from '../../../course/variables.ts'
import { renderMarkdown } from '../../../render/markdown/render.ts'
import { fitText } from '../../../render/terminal/cells.ts'
import { findRecording, isOfDrill } from '../../../testbed/drills/recordings.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { openStudyToRead } from '../../course/study.ts'

/** This number of the latest events is shown below the moving timeline. */
const shownEvents = 6

/** Draws the timeline second by second, in one place. */
const play = async (context: CliContext, timeline: Timeline, speed: number): Promise<void> => {
  const { columns, messages, paint, job } = context
  const events = listEventLines(timeline, context)
  // Rows that have scrolled out of the window cannot be drawn again.
  const most = getWindowSize(process.stdout).rows - 1
  let drawn = 0
  for (let until = timeline.marks.fault ?? 0; until < findLastEnd(timeline) + 1000; until += 1000) {
    const rows = [
      ...layOutLatest(timeline, Math.min(until, findLastEnd(timeline)), context),
      paint('quiet', fitText(messages.drill.legend, columns)),
      ...events
        .filter(({ at }) => at <= until)
        .slice(-shownEvents)
        .map(({ line }) => fitText(line, columns))
    ].slice(0, most)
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
  const { all, common } = await loadDrills(study.course)
  const drill = isOfDrill(recording) ? all.find(({ id }) => id === recording.drill) : undefined
  const title = (isOfDrill(recording) ? drill : common?.faults.find(({ id }) => id === recording.fault))?.title[locale]
  const symptom =
    drill === undefined ? [] : renderMarkdown(fillPlaceholders(drill.symptom[locale], study.values), context)
  context.print([paint('strong', title ?? recording.run), ...symptom].join('\n'))
  if (context.interactive && process.env['TERM'] !== 'dumb') {
    context.print('')
    await play(context, recording.timeline, factor)
  } else context.print(layOutRecording(recording, context, context).join('\n'))
  const end = drill === undefined ? [] : wrapParagraph(messages.drill.replay.end(name ?? drill.id), context, 'quiet')
  context.print(['', ...wrapParagraph(describeRecording(recording, messages), context), ...end].join('\n'))
  return 0
}
