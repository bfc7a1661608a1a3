// The model against recordings of real Corosync and Pacemaker, which record.ts has made.

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  applyFault,
  applyReaction,
  createWorld,
  listReactions,
  type Moment,
  playFault,
  type World
} from '../../../src/course/quorum-model/rules.ts'
import { cases, fileOf, type RealCase, type RealEvent, repairCase } from './cases.ts'

/** A call of a BMC cannot be seen from outside, and each controller counts for itself. */
const nameOf = (step: Moment['step'] | RealEvent): string[] =>
  step.kind === 'ask-bmc' ? [] : [step.kind === 'count' || !('node' in step) ? step.kind : `${step.kind} ${step.node}`]

const readEvents = (real: RealCase): readonly RealEvent[] => JSON.parse(readFileSync(fileOf(real), 'utf8')).events

const play = ({ policy, fencing, fault }: RealCase) => {
  const healthy = createWorld({ nodes: 3, quorum: 2, policy, fencing })
  const before = fault === 'dead-bmc' ? applyFault(healthy, { kind: 'break-bmc', node: 1 }) : healthy
  return playFault(before, { kind: fault === 'hang' ? 'hang' : 'cut', node: 1 })
}

/** Every order in which the model can run to its end. */
const listOrders = (world: World): readonly (readonly string[])[] => {
  const reactions = listReactions(world)
  if (reactions.length === 0) return [[]]
  return reactions.flatMap((step) => listOrders(applyReaction(world, step)).map((rest) => [...nameOf(step), ...rest]))
}

/** Here the two sides do not wait for each other, and the real controllers took another order than the model shows. */
const races = ['stop.no-fencing.dead-bmc', 'ignore.fencing.dead-bmc']

describe.each(cases)('the case $name', (real) => {
  const events = readEvents(real)
  const [first, ...later] = play(real)

  it('ends in the model with the same machines off, and the same holders of the VIP', () => {
    const nodesWith = (kind: string) => events.flatMap((event) => (event.kind === kind ? event.node : []))
    const off = nodesWith('fenced').sort()
    const holders = [1, ...nodesWith('take')].filter((node) => ![...off, ...nodesWith('release')].includes(node))
    const { nodes } = later.at(-1)!.world
    expect(nodes.flatMap(({ number, state }) => (state === 'off' ? number : []))).toEqual(off)
    expect(nodes.flatMap(({ number, holdsVip }) => (holdsVip ? number : []))).toEqual(holders)
  })

  if (races.includes(real.name))
    it('has its steps in an order that the model allows', () => {
      expect(listOrders(first!.world)).toContainEqual(events.flatMap(nameOf))
    })
  else
    it('has the steps that the model shows, in the same order', () => {
      expect(later.flatMap(({ step }) => nameOf(step))).toEqual(events.flatMap(nameOf))
    })
})

it('the repair of a double VIP stops both copies and then starts one, as on real controllers', () => {
  const steps = playFault(play(repairCase).at(-1)!.world, { kind: 'repair' }).map(({ step }) => step)
  const inModel = steps.flatMap((step) => (step.kind === 'stop-all' ? step.nodes.map(() => 'release') : step.kind))
  const isOfVip = (kind: string) => kind === 'release' || kind === 'take'
  expect(inModel.filter(isOfVip)).toEqual(
    readEvents(repairCase)
      .map(({ kind }) => kind)
      .filter(isOfVip)
  )
})
