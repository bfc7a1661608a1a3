import { useMemo } from 'react'
import type { NodeName } from '../../base/topology.ts'
import { type CourseLab, isExperiment, type Lesson } from '../../course/course.ts'
import type { Outcome } from '../../course/lesson/predictions.ts'
import type { CommandLog } from '../../course/lesson/shell-runs.ts'
import type { VariantChoice } from '../../course/lesson/variants.ts'
import type { Scene } from '../../course/quorum-model/goal.ts'
import { findScene } from '../../course/quorum-model/scene.ts'
import type { TaskDefinition } from '../../course/schema/lab.ts'
import type { Question } from '../../course/schema/question.ts'
import { findLastStep } from '../../progress/journal/challenges.ts'
import { findNextLab, type NextLab } from '../../progress/study/next-lab.ts'
import type { MarkdownPage, PlacedCode } from '../../render/markdown/render.ts'
import { findChallengeRefusal } from '../../testbed/challenge/refusal.ts'
import type { LiveState } from '../../testbed/live/live-state.ts'
import { useUi } from '../frame/ui.ts'
import type { Shells } from '../shell/ShellPane.tsx'
import { type CheckHelp, drawHelpPage, drawResult, findHelp } from './challenge/challenge-rows.ts'
import type { ChallengeView } from './challenge/useChallenge.ts'
import { type Entry, extractKnown, type Group, groupChecks, listEntries } from './checklist.ts'
import { drawCheck, drawHints, makeUiPage } from './details.ts'
import { drawEnd } from './end-page.ts'
import type { LabState } from './lab-state.ts'
import { type BlockState, listBlockStates, markChosenCode, renderWithCode } from './lesson-code.ts'
import { type LabLayout, layOutLab, layOutPanes, type PaneArea } from './pane-layout.ts'
import { findHiddenOutcome, findOpenPrediction } from './predictions.ts'
import { markMatches } from './search.ts'
import type { CheckState } from './useChecks.ts'
import type { Experiments } from './useExperiments.ts'
import type { LoadedLesson } from './useLesson.ts'
import type { KeptReading } from './useReading.ts'
import type { Remarks } from './useRemarks.ts'
import { useSections } from './useSections.ts'

/** The data has the state of a lab, and the parts of the lab that the learner has opened. */
export interface LabData {
  readonly lab: CourseLab
  readonly state: LabState
  readonly lesson: LoadedLesson
  readonly checks: CheckState
  /** Outdated results are this many seconds old. */
  readonly age?: number | undefined
  readonly remarks: Remarks
  readonly experiments: Experiments
  readonly live: LiveState
  readonly commandLog: CommandLog
  readonly reading: KeptReading
  /** These shells were opened so far. */
  readonly opened: Shells
  /** The shell of this controller shows. */
  readonly node: NodeName
  readonly challenge?: ChallengeView | undefined
}

/** The model has everything that the panes of a lab show. */
export interface LabModel extends LabData {
  readonly layout: LabLayout
  readonly areas: readonly PaneArea[]
  /** `groups` has the checks by task, and `entries` has all of them as one list. */
  readonly groups: readonly Group[]
  readonly entries: readonly Entry[]
  readonly next: NextLab | undefined
  /** `sections` has the parts of the lesson, and `task` belongs to the present part. */
  readonly sections: Lesson
  readonly task: TaskDefinition | undefined
  readonly hintsGiven: number
  /** A challenge has this help, unless the help has nothing to tell. */
  readonly help: CheckHelp | undefined
  /** The value is true if the present task has questions without an answer. */
  readonly hasOpenQuestions: boolean
  /** This is the first prediction of this part that is neither answered nor skipped. */
  readonly prediction: Question | undefined
  readonly hiddenOutcome: Outcome | undefined
  readonly choice: VariantChoice
  /** This part of the lesson has this scene of the model of quorum and fencing. */
  readonly scene: Scene | undefined
  /** The lesson's pane has these rows. `scroll` is the first row that shows, and `limit` is its highest value. */
  readonly rows: readonly string[]
  readonly scroll: number
  readonly limit: number
  /** The lesson's pane has `height` rows now, and `heightBesideShell` while somebody types in a shell. */
  readonly height: number
  readonly heightBesideShell: number
  /** The lesson's pane lays Markdown out with these settings. */
  readonly page: MarkdownPage
  /** This part of the lesson has this code. */
  readonly code: readonly PlacedCode[]
  /** Each block of `code` has one state. */
  readonly blockStates: readonly BlockState[]
}

/** Works out what the panes show from what is known of the lab. */
export const useLabModel = (data: LabData, noticeRows: number): LabModel => {
  const { lab, state, lesson, checks, remarks, experiments, opened, challenge, commandLog } = data
  const { paint, language, size, study } = useUi()
  const { locale, messages } = language
  const { values } = study
  const layoutWith = (hasShell: boolean, panes = state.panes): LabLayout =>
    layOutLab(size, noticeRows, panes, { isLinear: paint.spoken, hasShell })
  const layout = layoutWith(Object.keys(opened).length > 0)
  const lessonArea = (of: LabLayout) => layOutPanes(of).find(({ pane }) => pane === 'lesson')
  const { columns, rows: height } = lessonArea(layout) ?? size

  const page = useMemo(() => makeUiPage(columns, paint, messages), [columns, paint, messages])
  const progress = study.progress.get(lab.id)
  const { choice, written, sections, watched, runs } = useSections(lab, lesson, commandLog, data.reading)
  const at = Math.min(state.section, sections.length - 1)
  const section = sections[at]
  const prediction = useMemo(() => findOpenPrediction(written[at]?.markdown ?? '', watched), [written, at, watched])
  const hiddenOutcome = useMemo(() => findHiddenOutcome(written[at]?.markdown ?? '', watched), [written, at, watched])
  const scene = useMemo(() => findScene(written[at]?.markdown ?? ''), [written, at])
  const inHand = section?.task
  // A sheet has no page for each task, so the task in hand is the first task that does not pass.
  const task = lab.tasks.find(
    ({ id }) => id === ((challenge?.showsLesson !== false && inHand) || challenge?.firstOpen?.task)
  )
  const isMistakeHidden = challenge?.isMistakeHidden === true
  const groups = useMemo(
    () =>
      isMistakeHidden
        ? []
        : groupChecks(lab, [...(checks.result?.checks ?? []), ...experiments.results], locale, values, {
            ...(progress && extractKnown(lab, progress)),
            task: inHand,
            doubtful: checks.doubtful
          }),
    [lab, checks.doubtful, checks.result, experiments.results, locale, values, progress, inHand, isMistakeHidden]
  )
  const hintsGiven = progress?.hints[task?.id ?? ''] ?? 0

  const markdown = section?.markdown ?? ''
  const text = useMemo(() => renderWithCode(markdown, page, messages.tui.code), [markdown, page, messages])
  const blockStates = useMemo(
    () => listBlockStates(text.code, runs, { section: state.section, typedOn: state.typedOn }),
    [runs, text, state.section, state.typedOn]
  )
  const next = useMemo(() => findNextLab(study.course, study.progress, lab), [study, lab])
  const pattern = state.search?.pattern
  const { challenge: run } = study
  const offersChallenge = useMemo(
    () => findChallengeRefusal(study, { lab: lab.id, kind: 'build' }) === undefined,
    [study, lab]
  )
  const review = challenge?.review
  const selectedId = listEntries(groups)[state.check]?.result?.id
  const results = challenge?.results
  const help = useMemo(
    () => results && findHelp(study, results, selectedId, language),
    [study, results, selectedId, language]
  )
  const isConcealed = challenge !== undefined && findLastStep(run, selectedId ?? '') !== 'causes'
  const concealedNote = isConcealed ? messages.challenge.inUi[run ? 'concealed' : 'noHelp'] : undefined
  const outdatedNote = data.age === undefined ? undefined : messages.tui.lab.outdated(data.age)
  const rows = useMemo((): readonly string[] => {
    const entries = listEntries(groups)
    const entry = entries[state.check]
    if (state.page === 'check' && entry !== undefined) {
      const titleOf = (id: string): string =>
        entries.find(({ definition }) => `${lab.id}.${definition.id}` === id)?.title ?? id
      const note = isExperiment(entry.definition) ? concealedNote : (outdatedNote ?? concealedNote)
      return drawCheck(entry, titleOf, values, language, page, experiments.running, note)
    }
    if (state.page === 'end' && run) return drawResult(lab, run, review, language, page)
    if (state.page === 'end')
      return drawEnd(lab, next, groups, progress, language, page, remarks.shown, offersChallenge)
    if (state.page === 'hints' && run) return drawHelpPage(help, run, outdatedNote, language, page)
    if (state.page === 'hints' && task !== undefined)
      return drawHints(task, hintsGiven, written, values, language, page)
    if (pattern !== undefined) return text.rows.map((row) => markMatches(row, pattern, page.paint))
    return markChosenCode(text, state.code, blockStates, page, messages.tui.code)
  }, [
    groups,
    state.check,
    state.page,
    state.code,
    blockStates,
    pattern,
    lab,
    task,
    hintsGiven,
    help,
    written,
    text,
    values,
    language,
    page,
    messages,
    next,
    progress,
    remarks.shown,
    experiments.running,
    run,
    review,
    concealedNote,
    outdatedNote,
    offersChallenge
  ])
  const limit = Math.max(0, rows.length - height)
  return {
    ...data,
    layout,
    areas: layOutPanes(layout),
    groups,
    entries: listEntries(groups),
    next,
    sections,
    task,
    hintsGiven,
    help,
    hasOpenQuestions: lab.quiz.some((one) => one.task === task?.id && progress?.answers[one.id] === undefined),
    prediction,
    hiddenOutcome,
    choice,
    scene,
    rows,
    scroll: Math.min(state.page === 'lesson' ? state.lessonScroll : state.scroll, limit),
    limit,
    height,
    heightBesideShell: lessonArea(layoutWith(true, { ...state.panes, focus: 'shell' }))?.rows ?? height,
    page,
    code: text.code,
    blockStates
  }
}
