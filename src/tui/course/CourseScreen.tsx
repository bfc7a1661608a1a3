import { Box } from 'ink'
import { type ReactElement, useEffect, useMemo, useState } from 'react'
import { isInExamDesk } from '../../base/desk.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import type { CourseLab } from '../../course/course.ts'
import { describeSource } from '../../course/load/origin.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { listLocks } from '../../progress/score/progress.ts'
import { sumPresentTotal } from '../../progress/score/total.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { summarizeWorkspaces } from '../../progress/study/overview.ts'
import { listOwnParts } from '../../progress/study/own-parts.ts'
import { offersProductionPage } from '../../progress/study/study.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { type DueQuestion, planToday } from '../../testbed/challenge/today.ts'
import { type Foot, Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { findFirstRow, type Size } from '../frame/layout.ts'
import { drawNotice } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useScreen } from '../frame/useScreen.tsx'
import type { LabState } from '../lab/lab-state.ts'
import type { RepeatScreenProps } from '../quiz/RepeatScreen.tsx'
import { drawLabList, speakLabs } from './course-rows.ts'
import { drawDue, drawGoOn, type PageOfLesson } from './go-on.ts'

export interface CourseScreenProps {
  /** This study has the whole course, whichever workspace is open. */
  readonly listed: Study
  /** This is the index of the chosen lab. */
  readonly chosen: number
  /** The labs were left in these states. */
  readonly left: Readonly<Record<string, LabState>>
  readonly notice: string | undefined
  /** This component shows machines and snapshots, once it is loaded. */
  readonly State: ((props: { readonly size: Size }) => ReactElement) | undefined
  /** This component shows the last page of the course, once it is loaded. */
  readonly ProductionPage: (() => ReactElement) | undefined
  /** This component asks today's questions, once it is loaded. */
  readonly RepeatScreen: ((props: RepeatScreenProps) => ReactElement | undefined) | undefined
  readonly onChallenge: (challenge: Challenge) => void
  readonly dispatch: (action: { readonly type: 'choose-lab'; readonly by: number; readonly count: number }) => void
}

/** Machines and snapshots get at most `most` rows, and show only if `least` rows are free. */
const stateRows = { most: 13, least: 3 } as const

/** Shows where to go on, the labs with their progress, the machines and the snapshots. */
export const CourseScreen = ({
  listed: study,
  chosen,
  left,
  notice,
  State,
  ProductionPage,
  RepeatScreen,
  onChallenge,
  dispatch
}: CourseScreenProps): ReactElement => {
  const { paint, language, size, openLab, overlay: opened, setOverlay, say } = useUi()
  const { locale, messages } = language
  const { labs, file } = study.course
  const lab = labs[chosen]
  const page = usePage(lab, lab && left[lab.id])

  const locks = lab && !study.closed.has(lab.id) ? listLocks(study.course, study.progress, lab) : []
  const names = locks.map(({ title }) => messages.tui.course.quoted(title[locale].replace(/[:：].*$/, '')))
  const aboutLock =
    names.length === 0 ? undefined : messages.tui.course.locked(new Intl.ListFormat(locale).format(names))
  const openChosen = (): void => {
    if (lab !== undefined && (aboutLock === undefined || study.workspace.challenge?.lab === lab.id)) openLab(lab)
  }
  const today = useMemo(() => planToday(study, Date.now()), [study])
  const parts = useMemo(() => listOwnParts(study), [study])
  // The list of the due questions changes with each answer, so the questions that are asked are kept here.
  const [repeated, setRepeated] = useState<readonly DueQuestion[]>()
  const isRepeating = repeated !== undefined && RepeatScreen !== undefined
  const commands: CommandHandlers = {
    today: () => {
      if (today.questions.length > 0) setRepeated(today.questions)
      else if (today.challenge) onChallenge(today.challenge)
      else say(messages.today.nothing)
    },
    move: (by) => dispatch({ type: 'choose-lab', by, count: labs.length }),
    edge: (by) => dispatch({ type: 'choose-lab', by: by * labs.length, count: labs.length }),
    open: openChosen,
    ...(offersProductionPage(study) && { production: () => setOverlay('production') })
  }
  const overlay = useScreen('course', isRepeating ? undefined : commands)
  if (isRepeating) return <RepeatScreen questions={repeated} notice={notice} onClose={() => setRepeated(undefined)} />
  if (opened === 'production' && ProductionPage) return <ProductionPage />
  if (overlay !== undefined) return overlay

  const { columns } = size
  const better = lab && study.progress.get(lab.id)?.better
  const said = drawNotice(
    {
      text: notice ?? aboutLock ?? (better ? messages.rollback.betterIn({ lab: lab.id, ...better }) : ''),
      tone: 'accent'
    },
    columns,
    paint
  )
  const rows = size.rows - 3 - said.length
  const [open, ...others] = summarizeWorkspaces(study)
  const describePlace = (): string => {
    const { workspace: from, switchingTo: to } = study
    if (to !== undefined) return messages.workspace.switchingInUi({ from, to })
    return open && others.length > 0 ? messages.workspace.inUi({ open, others }) : ''
  }
  const place = describePlace()
  const aboutWorkspaces = wrapText(place, columns - 3).map((row) => row && paint('quiet', `   ${row}`))
  const head =
    lab === undefined
      ? []
      : [
          drawGoOn(lab, page, study, language, columns, paint),
          ...drawDue(today, language, columns, paint),
          ...(place ? aboutWorkspaces : []),
          ''
        ]
  const summary = wrapText(lab?.summary[locale] ?? '', columns - 2).map((row) => paint('quiet', `  ${row}`))
  const list = paint.spoken
    ? speakLabs({ study, parts, chosen }, language, columns)
    : drawLabList({ study, parts, chosen }, language, columns, paint)
  // The summary stands below the list, as far as a long list leaves room.
  const listRows = Math.max(1, Math.min(list.rows.length, rows - head.length - summary.length - 1))
  const from = findFirstRow(list.rows.length, listRows, list.chosenRow)
  const upper = [...head, ...list.rows.slice(from, from + listRows), '', ...summary, '']
  const free = Math.min(stateRows.most, rows - upper.length)
  const hasState = State !== undefined && free >= stateRows.least
  const upperSize = { columns, rows: hasState ? upper.length : rows }
  const wayOut: Foot = study.workspace.challenge ? [{ command: 'exam', words: messages.challenge.inUi.end }] : []
  const total = sumPresentTotal(study.whole)
  return (
    <Frame
      scope="course"
      title={`${file.title[locale]} (${describeSource(study.course.folder, messages)})`}
      aside={isInExamDesk() ? '' : messages.cli.labs.points(total.credit, total.possible)}
      notice={said}
      foot={['open', ...wayOut, 'move', ...(file.drills?.length ? ['drills' as const] : []), 'language', 'leave']}
    >
      <Box flexDirection="column" flexShrink={0}>
        <Rows size={upperSize} rows={upper} />
        {hasState && <State size={{ columns, rows: free }} />}
      </Box>
    </Frame>
  )
}

/** Returns the page that a lab was left at. The page is read after the first frame. */
const usePage = (lab: CourseLab | undefined, left: LabState | undefined): PageOfLesson | undefined => {
  const { language, study } = useUi()
  const { locale } = language
  const { values } = study
  const section = left?.section
  const [found, setFound] = useState<{ readonly key: string; readonly page: PageOfLesson }>()
  const key = `${lab?.id} ${locale} ${section}`
  useEffect(() => {
    if (lab === undefined || lab.challenge || section === undefined) return
    let isWanted = true
    const read = async (): Promise<void> => {
      const { readLesson } = await import('../../course/lesson/lesson.ts')
      const lesson = await readLesson(lab, locale)
      const at = Math.min(section, lesson.length - 1)
      const heading = fillPlaceholders(lesson[at]?.heading ?? '', values)
      if (isWanted) setFound({ key, page: { page: at + 1, of: lesson.length, heading } })
    }
    // A lesson that cannot be read is reported when it is opened.
    read().catch(() => undefined)
    return () => {
      isWanted = false
    }
  }, [lab, locale, section, values, key])
  return found?.key === key ? found.page : undefined
}
