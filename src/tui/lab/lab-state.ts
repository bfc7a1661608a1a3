import type { NodeName } from '../../base/topology.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { scrollToShow } from '../frame/layout.ts'
import { isSameQuiz, makeQuizState, type QuizAction, type QuizState, reduceQuiz } from '../quiz/quiz.ts'
import { listShownPanes, moveSplit, type Pane, type PaneChoice, panes } from './pane-layout.ts'

/** Each page shows in the lesson's pane, except the questions, which fill the window. */
export type LabPage = 'lesson' | 'check' | 'hints' | 'end' | 'quiz'

/** The state has the learner's choices on the screen of a lab. */
export interface LabState {
  readonly id: string
  /** The part of the lesson with this index is open. */
  readonly section: number
  readonly page: LabPage
  /** The page was opened from this pane, and closing the page leads back there. */
  readonly openedFrom: Pane
  readonly panes: PaneChoice
  /** The lesson shows from this row on. */
  readonly lessonScroll: number
  /** A check or the hints show from this row on. */
  readonly scroll: number
  /** This is the index of the chosen check among all checks of the lab. */
  readonly check: number
  /** This is the index of the chosen block of code in this part of the lesson. */
  readonly code: number | undefined
  /** The map has the controllers on which each block was typed, by the block's key, until the command log has that. */
  readonly typedOn: Readonly<Record<string, readonly NodeName[]>>
  /** The questions that were opened last were left in this state. */
  readonly quiz: QuizState | undefined
  /** A search keeps what was found, and the place that the learner had left. */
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
  /** This action goes back to the place before the search. */
  | { readonly type: 'leave-found' }
  /** `limit` is the last row that can be the first row to show. */
  | { readonly type: 'scroll'; readonly by: number; readonly limit: number }
  | { readonly type: 'choose-check'; readonly by: number; readonly count: number }
  | { readonly type: 'go-to-check'; readonly check: number }
  /** This action brings a block into view, from its first and last row, and the rows of the pane. */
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
  /** This action goes from a check back to the list of checks, and from hints to the lesson. */
  | { readonly type: 'close-page' }
  /** This action opens the questions of a task, or all questions. Unfinished questions go on where they were left. */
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
  /** This action goes to the next or the previous pane that shows. */
  | { readonly type: 'focus-next'; readonly by: number }
  | { readonly type: 'zoom' }
  | { readonly type: 'toggle-events' }
  /** This action moves the line between lesson and shell, downwards for positive numbers. */
  | { readonly type: 'split'; readonly by: number }
  | { readonly type: 'hide' }
  | { readonly type: 'unhide' }

/** `hidden` has the panes that the lab has no use for. */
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
      // Only the keys 1, 2 and 3 lead into a shell, because there every key goes to the controller.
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
