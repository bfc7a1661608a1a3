import { createContext, type RefObject, useContext } from 'react'
import type { Job } from '../../base/job.ts'
import type { NodeName } from '../../base/topology.ts'
import type { DrillRecording } from '../../checks/drills/recording.ts'
import type { CheckResult } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Language, Locale } from '../../i18n/messages.ts'
import type { SnapshotAct } from '../../progress/snapshots/snapshot-names.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Places } from '../../progress/store/places.ts'
import type { ExamState } from '../../progress/study/schedule.ts'
import type { Study } from '../../progress/study/study.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import type { ChallengePlan } from '../../testbed/challenge/plan.ts'
import type { BeginOptions } from '../../testbed/drills/begin.ts'
import type { EndOptions } from '../../testbed/drills/end.ts'
import type { TestbedNotice } from '../../testbed/machines/notices.ts'
import type { Survey } from '../../testbed/machines/setup-plan.ts'
import type { ChangeHooks, ChangeResult } from '../../testbed/rollback/change.ts'
import type { ChangePlan, ChangeRequest } from '../../testbed/rollback/plan.ts'
import type { OnSolve } from '../../testbed/solving/solve.ts'
import type { BackgroundWork } from '../work/background-work.ts'
import type { Capabilities } from './capabilities.ts'
import type { HostCall } from './host-block.ts'
import type { Keyboard } from './keyboard.ts'
import type { CommandHandlers } from './keys.ts'
import type { Size } from './layout.ts'
import type { MachineAccess } from './machines.ts'
import type { PlaceKeeper } from './place-keeper.ts'
import type { Trigger } from './trigger.ts'

/** Hands the terminal over while the call runs, and takes it back. This is Ink's `useApp().suspendTerminal`. */
export type Suspend = (use: () => Promise<void>) => Promise<void>

/** This access examines this machine and sets it up, as `doctor`, `doctor --fix` and `up` do. */
export interface SetupAccess {
  survey(): Promise<Survey>
  /** Runs the step that asks for a password, which needs the terminal. `show` gets the call. */
  asRoot(survey: Survey, locale: Locale, show: (call: string) => void): Promise<void>
  perform(survey: Survey, job: Job): Promise<readonly TestbedNotice[]>
}

/** This access replaces the state of the controllers, as the commands do. */
export interface ChangeAccess {
  preview(request: ChangeRequest, job: Job): Promise<ChangePlan>
  perform(plan: ChangePlan, job: Job, hooks: ChangeHooks): Promise<ChangeResult>
}

export interface ChallengeAccess {
  open(plan: ChallengePlan, job: Job, onSolve: OnSolve): Promise<void>
  leave(job: Job): Promise<void>
}

export interface HandInPreview {
  /** These lines name the taken ports, and the programs that overload this machine. */
  readonly aboutHost?: readonly string[]
  /** The last hand-in had this student id. */
  readonly student: string | undefined
  readonly lines: readonly string[]
  readonly warnings: readonly string[]
  /** This sentence says how long the hand-in takes. Labs of questions have no estimate. */
  readonly estimate?: string | undefined
  /** This sentence is about an interrupted hand-in that can go on. */
  readonly resumable?: string | undefined
}

/** This access writes a submission, as `submit` does. Without ids of labs, it takes all labs that count. */
export interface HandInAccess {
  preview(labs: readonly string[], language: Language, job: Job): Promise<HandInPreview>
  /** @returns the lines that tell the result */
  perform(
    order: {
      readonly labs: readonly string[]
      readonly student: string
      readonly resume: boolean
      readonly onLine: (text: string) => void
    },
    language: Language,
    job: Job
  ): Promise<readonly string[]>
}

export interface DrillAccess {
  begin(options: BeginOptions, job: Job): Promise<CheckResult | undefined>
  end(options: EndOptions, job: Job): Promise<DrillRecording>
}

/**
 * With `view`, the setup is only looked at. With the other modes, it comes first and goes on by itself. It then asks
 * before it installs anything, unless the person has `agreed` already.
 */
export type SetupMode = 'view' | 'ask' | 'agreed'

/** The services connect the UI to the rest of the program. They stay the same while the UI is open. */
export interface UiServices {
  readonly home: Home
  readonly courseFolder: string
  readonly paint: Paint
  /** The terminal can show these colours and characters in the UI's shells. */
  readonly capabilities: Capabilities
  readonly machines: MachineAccess
  readonly keyboard: Pick<Keyboard, 'capture' | 'pass' | 'isInUse' | 'idleTime' | 'onMouse'>
  readonly places: Pick<PlaceKeeper, 'keep'>
  /** This trigger fires when the results of checks may have changed. */
  readonly recheck: Trigger
  /** Opens a login shell in this terminal and returns when it has ended. */
  readonly visitShell: (suspend: Suspend, node: NodeName, intro: string) => Promise<void>
  readonly copy: ((text: string) => void) | undefined
  /** Writes a text to the terminal itself, outside the UI, and returns after Enter. */
  readonly showPlain: (suspend: Suspend, text: string) => Promise<void>
  /** Runs calls of Quorate in the terminal itself, and returns when the learner has read their output. */
  readonly runOnHost: (suspend: Suspend, calls: readonly HostCall[], language: Language) => Promise<void>
  /** Gives the terminal to `SetupAccess.asRoot`, and returns when that has ended. */
  readonly setUpAsRoot: (suspend: Suspend, survey: Survey, locale: Locale) => Promise<void>
  /** Lets the process end with the UI, although some work has not stopped yet. */
  readonly leaveWork: () => void
  /** Stops the program until the shell that started it continues it. */
  readonly stop: (suspend: Suspend) => Promise<void>
  /** Saves or deletes a snapshot, as the commands do. */
  readonly actOnSnapshot: (act: SnapshotAct<'save' | 'delete'>, job: Job) => Promise<void>
  readonly backgroundWork: BackgroundWork
  readonly changes: ChangeAccess
  readonly challenges: ChallengeAccess
  readonly handIn: () => Promise<HandInAccess>
  readonly setup: SetupAccess
  readonly drills: DrillAccess
  /** Two runs of the checks are this many milliseconds apart when nothing happens. */
  readonly pause: number
  readonly signal: AbortSignal
}

export interface UiStart {
  readonly study: Study
  readonly language: Language
  /** This lab is opened at once. */
  readonly lab: string | undefined
  /** The learner was reading at these places last time. */
  readonly places: Places
  /** If set, the drills open at once, and the named drill begins. */
  readonly drills?: { readonly begin?: string | undefined; readonly seed?: string | undefined } | undefined
  /** In a challenge, the sheet shows from this row on. */
  readonly sheetRow?: number | undefined
  /** If set, the setup comes first. */
  readonly setup: Exclude<SetupMode, 'view'> | undefined
}

export interface KeyTarget {
  /** This handler takes the next key. The screen that shows sets it. */
  onKey: (key: string) => void
  /** These commands work on every screen, for the keys that a screen does not handle itself. */
  shared: CommandHandlers
  /** This promise is set while a screen loads. Keys wait until it is resolved. */
  loading?: Promise<void> | undefined
}

/** An overlay shows in place of a screen, such as its keys, its commands by name, or the instructor's messages. */
export type Overlay = 'help' | 'palette' | 'messages' | 'question' | 'production'

/** This React context holds only values that seldom change, because each change redraws the whole UI. */
export interface Ui extends UiServices {
  readonly language: Language
  /** The window has this size. */
  readonly size: Size
  readonly study: Study
  /** This exam is open or runs. Its state changes once a minute. */
  readonly exam: ExamState | undefined
  readonly keyTarget: RefObject<KeyTarget>
  readonly overlay: Overlay | undefined
  readonly setOverlay: (overlay: Overlay | undefined) => void
  readonly runHostCalls: (calls: readonly HostCall[]) => void
  /** Leaves the screen to a text, so that the mouse can select its lines whole. */
  readonly showText: (text: string) => void
  /** Shows a notice until the next key. */
  readonly say: (notice: string | undefined) => void
  readonly sayProblem: (error: unknown) => void
  /** Reads the learner's progress again. */
  readonly refreshProgress: () => void
  /** Opens a lab of the whole course. If the lab belongs to another workspace, the UI is left for the switch. */
  readonly openLab: (lab: CourseLab) => void
}

export const UiContext = createContext<Ui | undefined>(undefined)

export const useUi = (): Ui => {
  const ui = useContext(UiContext)
  if (ui === undefined) throw new Error('a component of the UI stands outside of its context')
  return ui
}
