import { type ReactElement, useMemo, useState } from 'react'
import { listReplaySteps, viewReplay } from '../../checks/drills/text/replay.ts'
import type { FailureStep } from '../../checks/outages/steps.ts'
import type { Timeline } from '../../checks/outages/timeline.ts'
import { PictureScreen } from '../cluster/PictureScreen.tsx'
import { useUi } from '../frame/ui.ts'

interface ReplayScreenProps {
  readonly title: string
  readonly timeline: Timeline
  readonly steps: readonly FailureStep[]
  readonly onClose: () => void
}

/** Lets the learner step through an ended drill, on the screen that shows the faults. */
export const ReplayScreen = ({ title, timeline, steps, onClose }: ReplayScreenProps): ReactElement => {
  const { language, paint } = useUi()
  const { faults, drill } = language.messages
  const replaySteps = useMemo(() => listReplaySteps(timeline, steps, language), [timeline, steps, language])
  const [index, setIndex] = useState(0)
  const [step, from] = [replaySteps[index], timeline.marks.fault ?? 0]
  const at = step?.at ?? from
  return (
    <PictureScreen
      scope="scene"
      title={title}
      aside={step ? faults.moment({ at: index + 1, count: replaySteps.length, time: drill.time(at - from) }) : ''}
      view={viewReplay(timeline, step, at, language)}
      prompt={[paint('strong', faults.prompts.over)]}
      menu={[]}
      onChoose={onClose}
      onStep={(by) => setIndex(Math.max(0, Math.min(replaySteps.length - 1, index + by)))}
      onClose={onClose}
    />
  )
}
