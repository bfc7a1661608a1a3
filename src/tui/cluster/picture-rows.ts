import type { Language, Messages } from '../../i18n/messages.ts'
import { readClusterState } from '../../lab/live/cluster-state.ts'
import { describeState } from '../../lab/live/cluster-words.ts'
import type { LiveSnapshot } from '../../lab/live/live-snapshot.ts'
import { drawPicture } from '../../picture/picture.ts'
import type { Picture } from '../../picture/state.ts'
import { fitText } from '../../terminal/cells.ts'
import type { Paint } from '../../terminal/paint.ts'
import { wrapText } from '../../terminal/wrap.ts'

export const drawPictureRows = (
  picture: Picture,
  columns: number,
  messages: Messages,
  paint: Paint
): readonly string[] =>
  drawPicture(picture, messages, paint).flatMap((row) =>
    paint.spoken ? wrapText(row, columns) : fitText(row, columns)
  )

/** Draws the real cluster with its sentence. There are no rows until the learner has built a cluster. */
export const drawLivePicture = (
  snapshot: LiveSnapshot,
  columns: number,
  language: Language,
  paint: Paint
): readonly string[] => {
  const state = readClusterState(snapshot)
  if (state === undefined) return []
  return [
    ...drawPictureRows(state.picture, columns, language.messages, paint),
    ...wrapText(describeState(state, language), columns)
  ]
}
