// A play is the learner's way through the model. It has the moments so far, and one menu that changes the cluster.

import type { Messages } from '../../i18n/messages.ts'
import {
  countMajority,
  createWorld,
  type Fault,
  type Moment,
  nodeLimits,
  playFault,
  policies,
  type Settings
} from './rules.ts'

export interface Play {
  readonly moments: readonly [Moment, ...Moment[]]
  /** The moment with this index is shown. */
  readonly at: number
}

export const beginPlay = (settings: Settings): Play => ({
  moments: [{ step: { kind: 'start' }, world: createWorld(settings) }],
  at: 0
})

export const getPresentMoment = ({ moments, at }: Play): Moment => moments[at] ?? moments[0]

export const moveInTime = (play: Play, by: number): Play => ({
  ...play,
  at: Math.max(0, Math.min(play.moments.length - 1, play.at + by))
})

/** A fault in an earlier moment replaces the later moments. */
const addFault = (play: Play, fault: Fault): Play => {
  const [first, ...earlier] = play.moments
  const added = playFault(getPresentMoment(play).world, fault)
  return { moments: [first, ...earlier.slice(0, play.at), ...added], at: play.at + 1 }
}

const faultKinds: readonly string[] = ['cut', 'hang', 'switch-off', 'break-bmc', 'repair'] satisfies Fault['kind'][]

const isFault = (step: Moment['step']): step is Fault => faultKinds.includes(step.kind)

/** Plays the learner's faults again with other settings. A fault of a node that no longer exists is left out. */
const changeSettings = (play: Play, settings: Settings): Play => {
  const exists = (fault: Fault): boolean =>
    fault.kind === 'repair' || fault.node + (fault.kind === 'cut' ? 1 : 0) <= settings.nodes
  const toEnd = (some: Play): Play => moveInTime(some, some.moments.length)
  const replayed = play.moments
    .map(({ step }) => step)
    .filter(isFault)
    .filter(exists)
    .reduce((before, fault) => addFault(toEnd(before), fault), beginPlay(settings))
  // A learner who has seen the end sees the new end. Another learner goes on from the last fault.
  return play.at === play.moments.length - 1 ? toEnd(replayed) : replayed
}

/** An entry of the menu either changes the play, or opens a list of further entries. */
export type MenuEntry<Result = Play> = { readonly label: string } & (
  | { readonly play: () => Result }
  | { readonly entries: readonly MenuEntry<Result>[] }
)

const listRange = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index)

/** Builds the menu of the possible faults and the settings. A plain scene has only what needs no explanation. */
export const buildMenu = (
  play: Play,
  { quorumModel: { menu: words } }: Messages,
  isPlain = false
): readonly MenuEntry[] => {
  const { settings, nodes, cuts } = getPresentMoment(play).world
  const offerFault = (kind: Exclude<Fault['kind'], 'repair'>, targets: typeof nodes): MenuEntry | [] =>
    targets.length === 0
      ? []
      : {
          label: words[kind],
          entries: targets.map(({ number }) => ({
            label: kind === 'cut' ? words.between(number) : `controller${number}`,
            play: () => addFault(play, { kind, node: number })
          }))
        }
  const offerSetting = <T>(
    label: string,
    values: readonly T[],
    name: (value: T) => string,
    change: (value: T) => Partial<Settings>
  ): MenuEntry => ({
    label,
    entries: values.map((value) => ({
      label: name(value),
      play: () => changeSettings(play, { ...settings, ...change(value) })
    }))
  })
  const switchOff = offerFault(
    'switch-off',
    nodes.filter(({ state }) => state !== 'off')
  )
  const repair = { label: words.repair, play: () => addFault(play, { kind: 'repair' }) }
  if (isPlain) return [switchOff, repair].flat()
  return [
    offerFault(
      'cut',
      nodes.slice(0, -1).filter(({ number }) => !cuts.includes(number))
    ),
    offerFault(
      'hang',
      nodes.filter(({ state }) => state === 'running')
    ),
    switchOff,
    offerFault(
      'break-bmc',
      nodes.filter(({ hasDeadBmc }) => !hasDeadBmc)
    ),
    repair,
    { label: words.beginAnew, play: () => beginPlay(settings) },
    offerSetting(words.nodes(settings.nodes), listRange(nodeLimits.min, nodeLimits.max), String, (count) => ({
      nodes: count,
      quorum: countMajority(count)
    })),
    offerSetting(
      words.quorum(settings.quorum),
      listRange(1, settings.nodes),
      (quorum) => (quorum === countMajority(settings.nodes) ? words.majority(quorum) : String(quorum)),
      (quorum) => ({ quorum })
    ),
    offerSetting(words.policy(settings.policy), policies, String, (policy) => ({ policy })),
    {
      label: words.fencing(settings.fencing),
      play: () => changeSettings(play, { ...settings, fencing: !settings.fencing })
    }
  ].flat()
}
