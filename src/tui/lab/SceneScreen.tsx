import type { ReactElement } from 'react'
import { viewPlay } from '../../course/quorum-model/describe.ts'
import { isGoalReached, type Scene } from '../../course/quorum-model/goal.ts'
import { beginPlay, buildMenu, getPresentMoment, moveInTime, type Play } from '../../course/quorum-model/play.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { PictureScreen } from '../cluster/PictureScreen.tsx'
import { useUi } from '../frame/ui.ts'

export interface SceneScreenProps {
  readonly scene: Scene
  /** The lab keeps the play, so that it survives a look at the lesson, and a window that is too small. */
  readonly play: Play | undefined
  readonly onPlay: (play: Play) => void
  readonly onClose: () => void
}

/** Lets the learner play a scene of the model of quorum and fencing. */
export const SceneScreen = ({
  scene,
  play = beginPlay(scene.settings),
  onPlay,
  onClose
}: SceneScreenProps): ReactElement => {
  const { language, paint, size } = useUi()
  const { messages } = language
  const words = messages.quorumModel
  const moment = getPresentMoment(play)
  const isReached = isGoalReached(scene, moment.world)
  const goal = wrapText((isReached ? words.reached : words.goal)(scene.goal), size.columns)
  const choose = scene.isPlain ? words.plain.choose : words.choose(moment.world.settings)
  return (
    <PictureScreen
      scope="scene"
      title={words.title}
      aside={words.moment(play.at + 1, play.moments.length)}
      head={goal.map((row) => paint(isReached ? 'good' : 'accent', row))}
      view={viewPlay(play, scene, language)}
      prompt={[paint('strong', play.at < play.moments.length - 1 ? words.goOn : choose)]}
      menu={buildMenu(play, messages, scene.isPlain)}
      onChoose={onPlay}
      onStep={(by) => onPlay(moveInTime(play, by))}
      onClose={onClose}
    />
  )
}
