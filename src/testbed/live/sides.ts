// This module finds which of three controllers hear each other. The controllers count their members at different
// moments, so the newest count decides, and a member with an older, different count has not noticed the change yet.

import type { MachineWord } from '../../i18n/subjects/picture.ts'
import type { Count } from '../../probes/live/live-system.ts'
import type { Vote } from '../../render/picture/state.ts'

export interface Witnessed {
  readonly number: number
  readonly state: MachineWord
  /** Only a running member has a count. */
  readonly count: Count | undefined
  /** The count was first seen at this time. For a machine that is no member, its state was true at this time. */
  readonly at: number
}

type Voter = Witnessed & { readonly count: Count }

export interface Membership {
  readonly sides: readonly (readonly number[])[]
  readonly votes: ReadonlyMap<number, Vote>
  /** A count that is newer than the last news from these machines includes them, so they have come back. */
  readonly returned: readonly number[]
}

const isLost = ({ state }: Witnessed): boolean => state === 'off' || state === 'hung' || state === 'outside'

/**
 * Finds the other members of a count, which has only their number. If the one other member could be either controller,
 * both are returned, because a cut is drawn only where its place is known.
 * @param mayHaveUnseenMember a machine without a count may be the other member
 */
const findPartners = ({ count }: Voter, others: readonly Voter[], mayHaveUnseenMember: boolean): readonly Voter[] => {
  if (count.members !== 2) return count.members === 1 ? [] : others
  const bySize = Map.groupBy(others, (other) => Math.min(3, other.count.members))
  return bySize.get(2) ?? bySize.get(3) ?? (mayHaveUnseenMember ? [] : others)
}

export const findMembership = (machines: readonly Witnessed[]): Membership => {
  // Galera's arbitrator is a member, but Corosync's quorum device only gives a vote.
  const isWitnessMember = machines.every(({ count }) => count?.ring === undefined)
  const unseenCount = machines.filter(
    (machine) => machine.count === undefined && !isLost(machine) && (isWitnessMember || machine.state !== 'witness')
  ).length
  const sides: number[][] = []
  const votes = new Map<number, Vote>()
  const returned: number[] = []
  let open = machines
    .filter((machine): machine is Voter => machine.count !== undefined)
    .toSorted((one, other) => (other.count.ring ?? other.at) - (one.count.ring ?? one.at))
  for (let [newest, ...others] = open; newest !== undefined; [newest, ...others] = open) {
    const { count: leading, at } = newest
    const side = [newest, ...findPartners(newest, others, unseenCount > 0)]
    const surplus = leading.members - side.length - unseenCount
    const back = machines.filter((machine) => isLost(machine) && machine.state !== 'hung' && machine.at < at)
    const hasReturns = surplus > 0 && surplus === back.length && sides.length === 0
    if (hasReturns) returned.push(...back.map(({ number }) => number))
    for (const { number, count } of side) {
      const isBehind =
        count.hasQuorum === undefined || count.members !== leading.members || (surplus > 0 && !hasReturns)
      const verdict = isBehind ? 'behind' : count.hasQuorum ? 'quorum' : 'no-quorum'
      votes.set(number, { votes: count.votes, expected: count.expected, verdict })
    }
    // A member that the others have lost, and that has not noticed it, may be shutting down as well as be cut off.
    if (sides.length === 0 || surplus <= 0) sides.push(side.map(({ number }) => number).toSorted())
    open = others.filter((other) => !side.includes(other))
  }
  return { sides: sides.toSorted(), votes, returned }
}
