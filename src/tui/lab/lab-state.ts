import type { NodeName } from '../../common/topology.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Paint } from '../../terminal/paint.ts'
import { scrollToShow } from '../frame/layout.ts'
import { isSameQuiz, makeQuizState, type QuizAction, type QuizState, reduceQuiz } from '../quiz/quiz.ts'
import { listShownPanes, moveSplit, type Pane, type PaneChoice, panes } from './pane-layout.ts'

/** Shows in the lesson's pane: the lesson, the result of a check, hints, or the end. The questions fill the window. */
export type LabPage = 'lesson' | 'check' | 'hints' | 'end' | 'quiz'

/** The learner's choices on the screen of a lab. */
export interface LabState {
  readonly id: string
  /** The index of the lesson's part. */
  readonly section: number
  readonly page: LabPage
  /** The pane that the page was opened from, and that closing it leads back to. */
  readonly openedFrom: Pane
  readonly panes: PaneChoice
  /** The first row of the lesson that shows. */
  readonly lessonScroll: number
  /** The first row that shows of a check or of hints. */
  readonly scroll: number
  /** The index of the chosen check among all of the lab. */
  readonly check: number
  /** The index of the chosen block of code in this part of the lesson. */
  readonly code: number | undefined
  /** The controllers on which each block was typed, by its `blockKey`, until the record of the shells has that. */
  readonly typedOn: Readonly<Record<string, readonly NodeName[]>>
  /** The questions that were opened last, as they were left. */
  readonly quiz: QuizState | undefined
  /** After a search: what was found, and the place that the learner had left. */
  readonly search: (Found & { readonly from: Pick<LabState, 'section' | 'lessonScroll' | 'check'> }) | undefined
}

interface Found {
  readonly term: string
  readonly pattern: RegExp
}

export type LabAction =
  | {
      readonly type: 'go-to-section'
      readonly section: number
      readonly row?: number | undefined
      readonly check: number | undefined
    }
  | ({
      readonly type: 'go-to-found'
      readonly section: number
      readonly row: number
      readonly check: number | undefined
    } & Found)
  /** Back to the place before the search. */
  | { readonly type: 'leave-found' }
  /** `limit` is the last row that can be the first one to show. */
  | { readonly type: 'scroll'; readonly by: number; readonly limit: number }
  | { readonly type: 'choose-check'; readonly by: number; readonly count: number }
  | { readonly type: 'go-to-check'; readonly check: number }
  /** Brings the block into view: its first and last row, and the rows of the pane. */
  | {
      readonly type: 'choose-code'
      readonly code: number
      readonly first: number
      readonly last: number
      readonly rows: number
    }
  | { readonly type: 'typed'; readonly block: string; readonly on: NodeName }
  | { readonly type: 'recorded'; readonly block: string; readonly on: NodeName }
  | { readonly type: 'show'; readonly page: Exclude<LabPage, 'quiz'> }
  /** From a check back to the list of checks, from hints to the lesson. */
  | { readonly type: 'close-page' }
  /** Opens the questions of a task, or all, at the given one; questions that were left unfinished go on there. */
  | {
      readonly type: 'open-quiz'
      readonly task: string | undefined
      readonly question: string
      readonly isPractice: boolean
      readonly isPrediction?: boolean
    }
  | { readonly type: 'quiz'; readonly action: QuizAction }
  | { readonly type: 'close-quiz' }
  | { readonly type: 'focus'; readonly pane: Pane }
  /** To the next pane that shows, or the one before. */
  | { readonly type: 'focus-next'; readonly by: number }
  | { readonly type: 'zoom' }
  | { readonly type: 'toggle-events' }
  /** Moves the line between lesson and shell: down for positive numbers. */
  | { readonly type: 'split'; readonly by: number }
  | { readonly type: 'hide' }
  | { readonly type: 'unhide' }

/** A lab to open, and the panes that it has no use for. */
export interface LabToOpen {
  readonly id: string
  readonly hidden: readonly Pane[]
}

export const toLabToOpen = (lab: CourseLab, { spoken }: Pick<Paint, 'spoken'>): LabToOpen => {
  // With a screen reader, shells have the whole terminal instead of a pane.
  const hidden: readonly Pane[] = isOfQuestions(lab) ? ['cluster', 'shell'] : spoken ? ['shell'] : []
  return { id: lab.id, hidden }
}

export const makeLabState = ({ id, hidden }: LabToOpen): LabState => ({
  id,
  section: 0,
  page: 'lesson',
  openedFrom: 'lesson',
  panes: { focus: 'lesson', isZoomed: false, hidden },
  lessonScroll: 0,
  scroll: 0,
  check: 0,
  code: undefined,
  typedOn: {},
  quiz: undefined,
  search: undefined
})

/** The nearest index of a list of so many items. */
export const clampIndex = (index: number, count: number): number => Math.max(0, Math.min(index, count - 1))

export const reduceLab = (lab: LabState, action: LabAction): LabState => {
  const withPanes = (choice: Partial<PaneChoice>): LabState => ({ ...lab, panes: { ...lab.panes, ...choice } })
  switch (action.type) {
    case 'go-to-section':
      return {
        ...withPanes({ focus: 'lesson' }),
        section: action.section,
        check: action.check ?? lab.check,
        page: 'lesson',
        lessonScroll: action.row ?? 0,
        code: undefined,
        search: undefined
      }
    case 'go-to-found': {
      const { section, check, row, term, pattern } = action
      const from = lab.search?.from ?? { section: lab.section, lessonScroll: lab.lessonScroll, check: lab.check }
      const turned = reduceLab(lab, { type: 'go-to-section', section, check })
      return { ...turned, lessonScroll: row, search: { term, pattern, from } }
    }
    case 'leave-found':
      return { ...lab, ...lab.search?.from, search: undefined }
    case 'scroll': {
      const key = lab.page === 'lesson' ? 'lessonScroll' : 'scroll'
      return { ...lab, [key]: clampIndex(Math.min(lab[key], action.limit) + action.by, action.limit + 1) }
    }
    case 'choose-check':
      return { ...lab, check: clampIndex(lab.check + action.by, action.count), scroll: 0 }
    case 'go-to-check':
      return { ...lab, check: action.check, scroll: 0 }
    case 'choose-code':
      return {
        ...withPanes({ focus: 'lesson' }),
        code: action.code,
        page: 'lesson',
        search: undefined,
        lessonScroll: scrollToShow(lab.lessonScroll, action)
      }
    case 'typed': {
      const nodes = new Set(lab.typedOn[action.block]).add(action.on)
      return { ...lab, typedOn: { ...lab.typedOn, [action.block]: [...nodes] } }
    }
    case 'recorded': {
      const nodes = lab.typedOn[action.block]?.filter((node) => node !== action.on) ?? []
      return { ...lab, typedOn: { ...lab.typedOn, [action.block]: nodes } }
    }
    case 'show':
      return {
        ...withPanes({ focus: 'lesson' }),
        page: action.page,
        openedFrom: lab.page === 'lesson' ? lab.panes.focus : lab.openedFrom,
        scroll: lab.page === action.page ? lab.scroll : 0
      }
    case 'close-page':
      return { ...withPanes({ focus: lab.openedFrom === 'tasks' ? 'tasks' : 'lesson' }), page: 'lesson' }
    case 'open-quiz':
      return {
        ...withPanes({ focus: 'lesson' }),
        page: 'quiz',
        quiz: lab.quiz !== undefined && isSameQuiz(lab.quiz, action) ? lab.quiz : makeQuizState(action)
      }
    case 'quiz':
      return { ...lab, quiz: lab.quiz && reduceQuiz(lab.quiz, action.action) }
    case 'close-quiz':
      return { ...lab, page: 'lesson', quiz: undefined }
    case 'focus':
      return withPanes({ focus: action.pane, hidden: lab.panes.hidden.filter((pane) => pane !== action.pane) })
    case 'focus-next': {
      // Only 1, 2 and 3 lead into a shell: there every key goes to the controller.
      const shown: readonly Pane[] = listShownPanes(lab.panes).filter((pane) => pane !== 'shell')
      const next = (shown.indexOf(lab.panes.focus) + action.by + shown.length) % shown.length
      return withPanes({ focus: shown[next] ?? lab.panes.focus })
    }
    case 'zoom':
      return withPanes({ isZoomed: !lab.panes.isZoomed })
    case 'toggle-events':
      return withPanes({ showsEvents: !lab.panes.showsEvents })
    case 'split':
      return withPanes({ split: moveSplit(lab.panes, action.by) })
    case 'hide': {
      const { focus, hidden } = lab.panes
      const next = panes.find((pane) => pane !== focus && !hidden.includes(pane))
      return next === undefined ? lab : withPanes({ focus: next, hidden: [...hidden, focus] })
    }
    case 'unhide':
      return withPanes({ hidden: [] })
  }
}
