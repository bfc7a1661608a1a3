import type { Language } from '../../i18n/messages.ts'
import { drawPicture } from '../../render/picture/picture.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { readClusterState } from '../../testbed/live/cluster-state.ts'
import { describeState } from '../../testbed/live/cluster-words.ts'
import type { LiveState } from '../../testbed/live/live-state.ts'

/**
 * Draws the real cluster with its sentence. The table below the picture has the services. There are no rows until the
 * learner has built a cluster.
 */
export const drawLivePicture = (
  liveState: LiveState,
  columns: number,
  language: Language,
  paint: Paint
): readonly string[] => {
  const state = readClusterState(liveState)
  if (state === undefined) return []
  return [
    ...drawPicture(state.picture, { columns, height: 'brief' }, language.messages, paint),
    ...wrapText(describeState(state, language).text, columns)
  ]
}
