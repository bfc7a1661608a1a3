import type { Language, Messages } from '../../i18n/messages.ts'
import { drawPicture } from '../../render/picture/picture.ts'
import type { Picture } from '../../render/picture/state.ts'
import { fitText } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { readClusterState } from '../../testbed/live/cluster-state.ts'
import { describeState } from '../../testbed/live/cluster-words.ts'
import type { LiveState } from '../../testbed/live/live-state.ts'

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
  liveState: LiveState,
  columns: number,
  language: Language,
  paint: Paint
): readonly string[] => {
  const state = readClusterState(liveState)
  if (state === undefined) return []
  return [
    ...drawPictureRows(state.picture, columns, language.messages, paint),
    ...wrapText(describeState(state, language), columns)
  ]
}
