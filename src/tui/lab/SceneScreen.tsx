import { type ReactElement, useState } from 'react'
import { describeMoment, toPicture } from '../../course/quorum-model/describe.ts'
import { isGoalReached, type Scene } from '../../course/quorum-model/goal.ts'
import { beginPlay, buildMenu, getPresentMoment, moveInTime } from '../../course/quorum-model/play.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { PictureScreen } from '../cluster/PictureScreen.tsx'
import { useUi } from '../frame/ui.ts'

export interface SceneScreenProps {
  readonly scene: Scene
  readonly onClose: () => void
}

/** Lets the learner play a scene of the model of quorum and fencing. */
export const SceneScreen = ({ scene, onClose }: SceneScreenProps): ReactElement => {
  const { language, paint, size } = useUi()
  const { messages } = language
  const words = messages.quorumModel
  const [play, setPlay] = useState(() => beginPlay(scene.settings))
  const moment = getPresentMoment(play)
  const isReached = isGoalReached(scene, moment.world)
  const goal = wrapText((isReached ? words.reached : words.goal)(scene.goal), size.columns)
  return (
    <PictureScreen
      scope="scene"
      title={words.title}
      aside={words.moment(play.at + 1, play.moments.length)}
      head={goal.map((row) => paint(isReached ? 'good' : 'accent', row))}
      picture={toPicture(moment.world)}
      sentence={describeMoment(moment, language)}
      prompt={[paint('strong', play.at < play.moments.length - 1 ? words.goOn : words.choose(moment.world.settings))]}
      menu={buildMenu(play, messages)}
      onChoose={setPlay}
      onStep={(by) => setPlay(moveInTime(play, by))}
      onClose={onClose}
    />
  )
}
