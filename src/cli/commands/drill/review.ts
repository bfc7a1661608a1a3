import { callError } from '../../../base/errors.ts'
import type { DrillRecording } from '../../../checks/drills/recording.ts'
import type { Score } from '../../../checks/drills/score.ts'
import { buildReview, layOutDrillReview } from '../../../checks/drills/text/review.ts'
import type { Drills } from '../../../course/drills/drills.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import type { Study } from '../../../progress/study/study.ts'
import { findRecording, isOfDrill, saveNotes } from '../../../testbed/drills/recordings.ts'
import { readShift } from '../../../testbed/drills/shift.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { openStudyToRead } from '../../course/study.ts'

/** Prints the review of a drill. @throws call error `recording-wrong` */
export const showReview = async (
  context: CliContext,
  study: Study,
  drills: Drills,
  recording: DrillRecording
): Promise<Score> => {
  const { locale, messages, paint } = context
  const review = await buildReview(recording, drills.all, study, locale, await readShift(context.home, recording))
  if (review === undefined) throw callError('recording-wrong', { file: recording.run })
  if (context.json)
    context.printJson({
      drill: recording.drill,
      score: review.score,
      review: review.markdown,
      recording,
      ...(recording.incident && { shift: review.shift })
    })
  else {
    const notes = recording.notes === undefined ? [messages.drill.review.notesCommand] : []
    context.print(
      [
        paint('strong', review.drill.title[locale]),
        ...layOutDrillReview(review, context, context),
        ...notes,
        messages.drill.replay.hint(recording.run)
      ].join('\n')
    )
  }
  return review.score
}

/** Runs `quorate drill review [NAME|FILE]`. The default is the latest drill. `--notes` adds the learner's notes. */
export const run: CommandHandler<[string | undefined, { readonly notes?: string }]> = async (
  context,
  name,
  { notes }
) => {
  const study = await openStudyToRead(context)
  const found = await findRecording(context.home, name, isOfDrill)
  await showReview(
    context,
    study,
    await loadDrills(study.course),
    notes === undefined ? found : await saveNotes(context.home, found, notes)
  )
  return 0
}
