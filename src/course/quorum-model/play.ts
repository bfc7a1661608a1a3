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

/** An entry of the menu either changes the play, or opens a list of further entries. */
export type MenuEntry<Result = Play> = { readonly label: string } & (
  | { readonly play: () => Result }
  | { readonly entries: readonly MenuEntry<Result>[] }
)

const listRange = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index)

/** Builds the menu of the possible faults and the settings. A new setting begins with a healthy cluster. */
export const buildMenu = (play: Play, { quorumModel: { menu: words } }: Messages): readonly MenuEntry[] => {
  const { settings, nodes } = getPresentMoment(play).world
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
    entries: values.map((value) => ({ label: name(value), play: () => beginPlay({ ...settings, ...change(value) }) }))
  })
  return [
    offerFault('cut', nodes.slice(0, -1)),
    offerFault(
      'hang',
      nodes.filter(({ state }) => state === 'running')
    ),
    offerFault(
      'switch-off',
      nodes.filter(({ state }) => state !== 'off')
    ),
    offerFault(
      'break-bmc',
      nodes.filter(({ hasDeadBmc }) => !hasDeadBmc)
    ),
    { label: words.repair, play: () => addFault(play, { kind: 'repair' }) },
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
    { label: words.fencing(settings.fencing), play: () => beginPlay({ ...settings, fencing: !settings.fencing }) }
  ].flat()
}
