import type { DrillRecording } from '../../../checks/drills/recording.ts'
import { shiftLength } from '../../../checks/drills/shift.ts'
import { listFailingTracks } from '../../../checks/drills/text/sentences.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import { openStudy } from '../../../progress/study/study.ts'
import { endDrill } from '../../../testbed/drills/end.ts'
import { requireLiveDrill } from '../../../testbed/drills/live.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { showReview } from './review.ts'

const end = async (context: CliContext, how: DrillRecording['end']): Promise<number> => {
  const { home, messages } = context
  const study = await openStudy(home, context.courseFolder)
  const drills = await loadDrills(study.course)
  const { timeline } = await (await requireLiveDrill(home, drills)).read()
  const words = messages.drill.finish
  const asked =
    how === 'given-up'
      ? [words.abortQuestion]
      : [...(listFailingTracks(timeline).length > 0 ? [words.whileFailing] : []), words.question]
  if (!(await confirm(context, messages.cli.sentences(asked)))) return 1
  let isAccepted = false
  const review = async (recording: DrillRecording): Promise<void> => {
    isAccepted = (await showReview(context, study, drills, recording)).isAccepted
  }
  // A person reads the review during the rollback. A program gets one document, and only if all has gone well.
  const options = { study, drills, end: how, ...(!context.json && { onJudged: review }) }
  const recording = await endDrill(context.lab, options, context.job)
  context.remark(words.rolledBack)
  if (context.json) await review(recording)
  else if (recording.incident && recording.incident.number < shiftLength) context.print(messages.drill.shift.next)
  return isAccepted || how === 'given-up' ? 0 : 1
}

/** Runs `quorate drill finish`, which judges the running drill, rolls the controllers back, and shows the review. */
export const finish: CommandHandler<[]> = (context) => end(context, 'finished')

/** Runs `quorate drill abort`, which works like `finish` but does not wait for the service. */
export const abort: CommandHandler<[]> = (context) => end(context, 'given-up')
