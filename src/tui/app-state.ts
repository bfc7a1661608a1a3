import type { NodeName } from '../base/topology.ts'
import type { Challenge } from '../course/challenge/kinds.ts'
import type { Places } from '../progress/store/places.ts'
import { clampIndex, type LabAction, type LabState, type LabToOpen, makeLabState, reduceLab } from './lab/lab-state.ts'

/** The screens about the machines open over the course or a lab, and lead back there. */
export type MachineScreen =
  | 'snapshots'
  | 'setup'
  | 'undo'
  | 'start'
  | 'hand-in'
  | { readonly challenge: Challenge | 'end' }
  /** The menu opens at these arguments of `quorate fault`. */
  | { readonly faults: readonly string[] }

/** The state has the user's selection and open screens. Their content comes from course, journal and controllers. */
export interface AppState {
  /** This is the index of the chosen lab in the course. */
  readonly chosen: number
  /** The lab is undefined while the course shows. */
  readonly lab: LabState | undefined
  /** The closed labs are kept as they were left. */
  readonly left: Readonly<Record<string, LabState>>
  /** The shell of this controller shows. */
  readonly node: NodeName
  readonly machineScreen: MachineScreen | undefined
  readonly isInDrills: boolean
  /** The notice shows until the next key. */
  readonly notice: string | undefined
}

export type AppAction =
  | LabAction
  | { readonly type: 'choose-lab'; readonly by: number; readonly count: number }
  | { readonly type: 'open-lab'; readonly lab: LabToOpen }
  /** This action goes one step back inside a lab, or from the lab to the course. */
  | { readonly type: 'back' }
  | { readonly type: 'close-lab' }
  | { readonly type: 'shell'; readonly node: NodeName }
  | { readonly type: 'machine-screen'; readonly screen: MachineScreen | undefined }
  /** The controllers are in another state, in which no block was typed. */
  | { readonly type: 'machines-replaced' }
  | { readonly type: 'drills'; readonly isOpen: boolean }
  | { readonly type: 'say'; readonly notice: string | undefined }

export interface AppStart {
  /** This is the index of the chosen lab. */
  readonly chosen: number
  /** This lab is opened at once. */
  readonly lab?: LabToOpen | undefined
  /** The labs were left like this last time. */
  readonly left?: AppState['left']
  readonly machineScreen?: MachineScreen | undefined
  readonly isInDrills?: boolean
}

export const createAppState = ({ chosen, lab, left = {}, machineScreen, isInDrills = false }: AppStart): AppState => ({
  chosen,
  lab: lab && (left[lab.id] ?? makeLabState(lab)),
  left,
  node: 'controller1',
  machineScreen,
  isInDrills,
  notice: undefined
})

export const restoreLeftLabs = ({ lessons }: Places, labs: readonly LabToOpen[]): AppState['left'] =>
  Object.fromEntries(
    labs.flatMap((lab) => {
      const place = lessons[lab.id]
      return place === undefined
        ? []
        : [[lab.id, { ...makeLabState(lab), section: place.section, lessonScroll: place.row }]]
    })
  )

export const collectPlaces = ({ lab, left }: Pick<AppState, 'lab' | 'left'>, before: Places): Places => {
  const states = Object.values({ ...left, ...(lab === undefined ? {} : { [lab.id]: lab }) })
  const lessons = states.map(({ id, section, lessonScroll }) => [id, { section, row: lessonScroll }] as const)
  const last = lab?.id ?? before.lab
  return {
    version: 1,
    ...(last === undefined ? {} : { lab: last }),
    lessons: { ...before.lessons, ...Object.fromEntries(lessons) }
  }
}

export const reduceApp = (state: AppState, action: AppAction): AppState => {
  const { lab } = state
  switch (action.type) {
    case 'choose-lab':
      return { ...state, chosen: clampIndex(state.chosen + action.by, action.count) }
    case 'open-lab':
      return {
        ...state,
        isInDrills: false,
        lab: state.left[action.lab.id] ?? makeLabState(action.lab),
        // From the end of a lab, the next lab is opened without going back first.
        left: lab === undefined ? state.left : { ...state.left, [lab.id]: { ...lab, page: 'lesson' } }
      }
    case 'back':
      if (lab?.page === 'lesson' && lab.search !== undefined) return reduceApp(state, { type: 'leave-found' })
      if (lab?.page === 'lesson') return { ...state, lab: undefined, left: { ...state.left, [lab.id]: lab } }
      return lab === undefined ? state : { ...state, lab: reduceLab(lab, { type: 'close-page' }) }
    case 'shell':
      return { ...reduceApp(state, { type: 'focus', pane: 'shell' }), node: action.node }
    case 'machine-screen':
      return { ...state, machineScreen: action.screen }
    case 'machines-replaced': {
      const left = Object.entries(state.left).map(([id, one]) => [id, { ...one, typedOn: {} }] as const)
      return { ...state, lab: lab && { ...lab, typedOn: {} }, left: Object.fromEntries(left) }
    }
    case 'close-lab': {
      const left = lab === undefined ? state.left : { ...state.left, [lab.id]: { ...lab, page: 'lesson' as const } }
      return { ...state, lab: undefined, left }
    }
    case 'drills':
      return { ...reduceApp(state, { type: 'close-lab' }), isInDrills: action.isOpen }
    case 'say':
      return state.notice === action.notice ? state : { ...state, notice: action.notice }
    default:
      return lab === undefined ? state : { ...state, lab: reduceLab(lab, action) }
  }
}
