import { type ReactElement, useState } from 'react'
import { findBuildMinutes, listLabChallenges, listTaskBuilds } from '../../../course/challenge/challenge.ts'
import { type Challenge, getChallengeName } from '../../../course/challenge/kinds.ts'
import { fillPlaceholders } from '../../../course/variables.ts'
import type { ChallengeRun } from '../../../progress/journal/challenges.ts'
import { requireCourseLab, requireTask } from '../../../progress/study/study.ts'
import { fitExactly, fitText, measureWidth } from '../../../render/terminal/cells.ts'
import { wrapText } from '../../../render/terminal/wrap.ts'
import { findChallengeWorkspace } from '../../../testbed/challenge/refusal.ts'
import { findRunToReview } from '../../../testbed/challenge/review.ts'
import { describeBriefly, listLabResults } from '../../../testbed/challenge/text.ts'
import { Frame } from '../../frame/Frame.tsx'
import { findCommand } from '../../frame/keys.ts'
import { findFirstRow } from '../../frame/layout.ts'
import { Rows } from '../../frame/Rows.tsx'
import { cursorSign } from '../../frame/theme.ts'
import { useUi } from '../../frame/ui.ts'
import { useEveryKey } from '../../frame/useKeys.ts'
import { clampIndex } from '../lab-state.ts'

export interface ChallengeMenuProps {
  /** This challenge is selected first. The menu has all challenges of its lab. */
  readonly first: Challenge
  readonly onChoose: (challenge: Challenge) => void
  readonly onReview: (run: ChallengeRun) => void
  readonly onCancel: () => void
}

/** Lists the challenges of a lab, from the smallest step to the repair. */
export const ChallengeMenu = ({ first, onChoose, onReview, onCancel }: ChallengeMenuProps): ReactElement => {
  const { study, language, paint, size } = useUi()
  const { locale, messages } = language
  const words = messages.challenge.menu
  const lab = requireCourseLab(study.whole.course, first.lab)
  const challenges = [...listTaskBuilds(lab), ...listLabChallenges(lab)]
  const [index, setIndex] = useState(challenges.map(getChallengeName).indexOf(getChallengeName(first)))
  const selected = challenges[index] ?? first
  const reviewed = findRunToReview(study, selected)
  useEveryKey((key) => {
    const { command, argument = 0 } = findCommand('lab', key) ?? {}
    if (command === 'move') setIndex((before) => clampIndex(before + argument, challenges.length))
    else if (command === 'open') onChoose(selected)
    else if (command === 'summary' && reviewed) onReview(reviewed)
    else if (command === 'back' || command === 'quit') onCancel()
  })

  const results = listLabResults(study, lab.id)
  const describe = (challenge: Challenge) => {
    const { kind, task } = challenge
    const minutes = kind === 'build' && findBuildMinutes(lab, task)
    const workspace = findChallengeWorkspace(study, challenge)
    const result = results.find((best) => best.passedAt && getChallengeName(best) === getChallengeName(challenge))
    const isUnfinished = workspace !== undefined && !workspace.challenge?.passedAt
    const state = isUnfinished
      ? words[workspace.id === study.workspace.id ? 'open' : 'paused']
      : result && describeBriefly(result, messages)
    return {
      isPaused: isUnfinished && workspace.id !== study.workspace.id,
      name: task ? words.task(fillPlaceholders(requireTask(lab, task).title[locale], study.values)) : words[kind],
      notes: [state, minutes && messages.cli.labs.minutes(minutes)].filter(Boolean).join(' · ')
    }
  }
  const { columns } = size
  const list = challenges.map(describe).map(({ name, notes }, at) => {
    if (paint.spoken) {
      const text = messages.tui.spoken.list([name, notes].filter(Boolean))
      return fitText(at === index ? messages.tui.spoken.chosen(text) : text, columns)
    }
    const text = fitExactly(name, Math.min(columns, 100) - measureWidth(notes) - 4)
    return at === index
      ? `${paint('accent', cursorSign)} ${paint('strong', text)}  ${notes}`
      : `  ${text}  ${paint('quiet', notes)}`
  })
  const { isPaused } = describe(selected)
  const about = wrapText(
    messages.cli.sentences([words.about[isPaused ? 'paused' : selected.task ? 'task' : selected.kind], words.isSaved]),
    columns
  )
  const room = { columns, rows: size.rows - 3 }
  const listRows = Math.max(1, room.rows - about.length - 1)
  const from = findFirstRow(list.length, listRows, index)
  return (
    <Frame scope="lab" title={words.title(lab.id)} keys={words.keys({ isPaused, hasReview: reviewed !== undefined })}>
      <Rows size={room} rows={[...list.slice(from, from + listRows), '', ...about]} />
    </Frame>
  )
}
