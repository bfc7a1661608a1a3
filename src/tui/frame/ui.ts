import { createContext, type RefObject, useContext } from 'react'
import type { CheckResult } from '../../check/outcome.ts'
import type { Job } from '../../common/job.ts'
import type { NodeName } from '../../common/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import type { DrillRecording } from '../../drill/judge/recording.ts'
import type { BeginOptions } from '../../drill/run/begin.ts'
import type { EndOptions } from '../../drill/run/end.ts'
import type { Language, Locale } from '../../i18n/messages.ts'
import type { ChallengePlan } from '../../lab/challenge/plan.ts'
import type { TestbedNotice } from '../../lab/machines/notices.ts'
import type { Survey } from '../../lab/machines/setup-plan.ts'
import type { ChangeHooks, ChangeResult } from '../../lab/rollback/change.ts'
import type { ChangePlan, ChangeRequest } from '../../lab/rollback/plan.ts'
import type { SnapshotAct } from '../../lab/snapshots/snapshot-names.ts'
import type { OnSolve } from '../../lab/solving/solve.ts'
import type { Home } from '../../lab/store/home.ts'
import type { Places } from '../../lab/store/places.ts'
import type { ExamState } from '../../lab/study/schedule.ts'
import type { Study } from '../../lab/study/study.ts'
import type { Highlight } from '../../markdown/piece.ts'
import type { Paint } from '../../terminal/paint.ts'
import type { Capabilities } from './capabilities.ts'
import type { HostCall } from './host-block.ts'
import type { Keyboard } from './keyboard.ts'
import type { CommandHandlers } from './keys.ts'
import type { Size } from './layout.ts'
import type { MachineAccess } from './machines.ts'
import type { PlaceKeeper } from './place-keeper.ts'
import type { Trigger } from './trigger.ts'

/** Hands the terminal over while the call runs, and takes it back: `useApp().suspendTerminal` of Ink. */
export type Suspend = (use: () => Promise<void>) => Promise<void>

/** Examines this machine and sets it up, as `doctor`, `doctor --fix` and `up` do. */
export interface SetupAccess {
  survey(): Promise<Survey>
  /** The step that asks for a password. It needs the terminal; `show` gets the call. */
  asRoot(survey: Survey, locale: Locale, show: (call: string) => void): Promise<void>
  perform(survey: Survey, job: Job): Promise<readonly TestbedNotice[]>
}

/** Replaces the state of the controllers, as the commands do. */
export interface ChangeAccess {
  preview(request: ChangeRequest, job: Job): Promise<ChangePlan>
  perform(plan: ChangePlan, job: Job, hooks: ChangeHooks): Promise<ChangeResult>
}

/** Opens and leaves challenges, as the commands do. */
export interface ChallengeAccess {
  open(plan: ChallengePlan, job: Job, onSolve: OnSolve): Promise<void>
  leave(job: Job): Promise<void>
}

export interface HandInPreview {
  /** Taken ports, and the programs that overload this machine. */
  readonly aboutHost?: readonly string[]
  /** The id of the last hand-in. */
  readonly student: string | undefined
  readonly lines: readonly string[]
  readonly warnings: readonly string[]
  /** A sentence about how long it takes. Labs of questions have none. */
  readonly estimate?: string | undefined
  /** A sentence about an interrupted hand-in that can go on. */
  readonly resumable?: string | undefined
}

/** Writes a submission, as `submit` does. Without ids of labs, it has all that count. */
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

/** Begins and ends drills, as the commands do. */
export interface DrillAccess {
  begin(options: BeginOptions, job: Job): Promise<CheckResult | undefined>
  end(options: EndOptions, job: Job): Promise<DrillRecording>
}

/**
 * How the setup opens: to be looked at, or before everything else. Then it goes on by itself, and asks before it installs
 * anything unless the person has agreed already.
 */
export type SetupMode = 'view' | 'ask' | 'agreed'

/** The connections of the UI to the rest of the program. They stay the same while it is open. */
export interface UiServices {
  readonly home: Home
  readonly courseFolder: string
  readonly paint: Paint
  /** The colours and characters that the terminal can show in the UI's shells. */
  readonly capabilities: Capabilities
  readonly machines: MachineAccess
  readonly keyboard: Pick<Keyboard, 'capture' | 'pass' | 'isInUse' | 'idleTime' | 'onMouse'>
  readonly places: Pick<PlaceKeeper, 'keep'>
  /** Fires when the results of checks may have changed. */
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
  /** Stops the program until the shell that it was started from continues it. */
  readonly stop: (suspend: Suspend) => Promise<void>
  /** Saves or deletes a snapshot, as the commands do. */
  readonly actOnSnapshot: (act: SnapshotAct<'save' | 'delete'>, job: Job) => Promise<void>
  readonly changes: ChangeAccess
  readonly challenges: ChallengeAccess
  readonly handIn: () => Promise<HandInAccess>
  readonly setup: SetupAccess
  readonly drills: DrillAccess
  /** Pause between two runs of the checks when nothing happens, in milliseconds. */
  readonly pause: number
  readonly signal: AbortSignal
}

/** The state that the UI starts with. */
export interface UiStart {
  readonly study: Study
  readonly language: Language
  /** The lab to open at once. */
  readonly lab: string | undefined
  /** Where the learner was reading last time. */
  readonly places: Places
  /** Opens the drills at once, and begins the named one. */
  readonly drills?: { readonly begin?: string | undefined; readonly seed?: string | undefined } | undefined
  /** The first row of the sheet that shows, in a challenge. */
  readonly sheetRow?: number | undefined
  /** Whether the setup comes first. */
  readonly setup: Exclude<SetupMode, 'view'> | undefined
}

/** Where keys go. */
export interface KeyTarget {
  /** Takes the next key: the screen that shows sets it. */
  onKey: (key: string) => void
  /** Commands that work on every screen, for the keys that a screen does not handle itself. */
  shared: CommandHandlers
  /** Set while a screen loads. Keys wait until it is resolved. */
  loading?: Promise<void> | undefined
}

/** Shows instead of a screen: its keys, its commands by name, the messages of the instructor, or a question to them. */
export type Overlay = 'help' | 'palette' | 'messages' | 'question' | 'production'

/**
 * The React context of all components. It holds only values that seldom change, because each change redraws the whole UI.
 */
export interface Ui extends UiServices {
  readonly language: Language
  /** Of the window. */
  readonly size: Size
  readonly study: Study
  /** The exam that is open or runs. It changes once a minute. */
  readonly exam: ExamState | undefined
  /** Colours code, once it is loaded. */
  readonly highlight: Highlight | undefined
  readonly keyTarget: RefObject<KeyTarget>
  readonly overlay: Overlay | undefined
  readonly setOverlay: (overlay: Overlay | undefined) => void
  /** Leaves the screen to a text, so that the mouse can select its lines whole. */
  readonly runHostCalls: (calls: readonly HostCall[]) => void
  readonly showText: (text: string) => void
  /** Shows a notice until the next key. */
  readonly say: (notice: string | undefined) => void
  readonly sayProblem: (error: unknown) => void
  /** Reads the learner's progress again. */
  readonly refreshProgress: () => void
  /** Opens a lab of the whole course. If it belongs to another workspace, the UI is left for the switch. */
  readonly openLab: (lab: CourseLab) => void
}

export const UiContext = createContext<Ui | undefined>(undefined)

export const useUi = (): Ui => {
  const ui = useContext(UiContext)
  if (ui === undefined) throw new Error('a component of the UI stands outside of its context')
  return ui
}
