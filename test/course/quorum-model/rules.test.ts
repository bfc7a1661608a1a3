import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { describeMoment, toPicture } from '../../../src/course/quorum-model/describe.ts'
import { beginPlay, buildMenu, moveInTime, type Play } from '../../../src/course/quorum-model/play.ts'
import {
  countMajority,
  createWorld,
  type Fault,
  listPartitions,
  listReactions,
  playFault,
  policies,
  type Settings
} from '../../../src/course/quorum-model/rules.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { drawPicture } from '../../../src/render/picture/picture.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'

const [en, zh] = [await loadMessages('en'), await loadMessages('zh-CN')]
const runs = { seed: 109, numRuns: 300 }

const anySettings = fc
  .record({ nodes: fc.integer({ min: 2, max: 7 }), policy: fc.constantFrom(...policies), fencing: fc.boolean() })
  .map((settings) => ({ ...settings, quorum: countMajority(settings.nodes) }))

/** Choices in the menu, each from a drawn moment. */
const playAtRandom = (settings: Settings, choices: readonly (readonly number[])[], isFromTheEnd: boolean): Play =>
  choices.reduce((before, [first = 0, second = 0, steps = 0]) => {
    const play = moveInTime(before, isFromTheEnd ? Infinity : steps % 4)
    const faults = buildMenu(play, en).slice(0, -4)
    const entry = faults[first % faults.length]!
    const chosen = 'entries' in entry ? entry.entries[second % entry.entries.length]! : entry
    return 'play' in chosen ? chosen.play() : play
  }, beginPlay(settings))

const anyChoices = fc.array(fc.array(fc.nat(), { minLength: 3, maxLength: 3 }), { maxLength: 6 })

const endOf = (settings: Settings, ...faults: readonly Fault[]) =>
  faults.reduce((world, fault) => playFault(world, fault).at(-1)!.world, createWorld(settings))
const holdersIn = ({ nodes }: ReturnType<typeof createWorld>) =>
  nodes.flatMap(({ number, holdsVip }) => (holdsVip ? number : []))

describe('the model, with two to seven nodes', () => {
  it('never has two holders of the VIP with fencing, whatever happens and whenever', () =>
    fc.assert(
      fc.property(anySettings, anyChoices, (settings, choices) => {
        for (const { world } of playAtRandom({ ...settings, fencing: true }, choices, false).moments)
          expect(holdersIn(world).length).toBeLessThan(2)
      }),
      runs
    ))

  it('lets only a side with the majority take the VIP or fence, unless the policy is ignore', () =>
    fc.assert(
      fc.property(anySettings, anyChoices, (settings, choices) => {
        fc.pre(settings.policy !== 'ignore')
        for (const { step } of playAtRandom(settings, choices, false).moments)
          if (step.kind === 'take' || step.kind === 'ask-bmc')
            expect(2 * step.side.length).toBeGreaterThan(settings.nodes)
      }),
      runs
    ))

  it('gives a side with quorum the VIP in the end, unless a BMC is dead', () =>
    fc.assert(
      fc.property(anySettings, anyChoices, (settings, choices) => {
        const { world } = playAtRandom(settings, choices, true).moments.at(-1)!
        expect(listReactions(world)).toEqual([])
        for (const side of listPartitions(world).filter(({ length }) => length >= settings.quorum))
          expect(side.some(({ holdsVip }) => holdsVip) || world.nodes.some(({ fence }) => fence === 'failed')).toBe(
            true
          )
      }),
      runs
    ))

  it('is healthy again, with one holder of the VIP, after everything is repaired', () =>
    fc.assert(
      fc.property(anySettings, anyChoices, (settings, choices) => {
        const broken = playAtRandom(settings, choices, true).moments.at(-1)!.world
        const { world } = playFault(broken, { kind: 'repair' }).at(-1)!
        expect(toPicture(world)).toMatchObject({ users: 'served', sides: [{ votes: settings.nodes }] })
      }),
      runs
    ))

  const seven = { nodes: 7, policy: 'stop', fencing: false } as const

  it('lets four of seven nodes go on, and stops the other three', () => {
    expect(holdersIn(endOf({ ...seven, quorum: 4 }, { kind: 'cut', node: 3 }))).toEqual([7])
  })

  it('lets both sides of seven nodes act with a quorum of three', () => {
    expect(holdersIn(endOf({ ...seven, quorum: 3 }, { kind: 'cut', node: 3 }))).toEqual([1, 7])
  })
})

describe('the picture of the model', () => {
  it('fits 80 columns in both languages, and is ASCII in English', () =>
    fc.assert(
      fc.property(anySettings, anyChoices, (settings, choices) => {
        for (const moment of playAtRandom(settings, choices, false).moments) {
          const draw = (messages: typeof en) => drawPicture(toPicture(moment.world), messages, createPaint(false, true))
          expect(draw(en).join('') + describeMoment(moment, { locale: 'en', messages: en })).toMatch(/^[ -~]+$/)
          for (const rows of [draw(en), draw(zh)]) {
            expect(new Set(rows.slice(1).map(measureWidth)).size).toBe(1)
            expect(Math.max(...rows.map(measureWidth))).toBeLessThanOrEqual(80)
            expect(rows.join('')).not.toContain('…')
          }
        }
      }),
      { ...runs, numRuns: 60 }
    ))

  const split = toPicture(endOf({ nodes: 3, quorum: 2, policy: 'freeze', fencing: false }, { kind: 'cut', node: 1 }))

  it('shows two holders of the VIP without colours', () => {
    expect(drawPicture(split, en, createPaint(false, false)).map((row) => row.trimEnd())).toEqual([
      '!! TWO CONTROLLERS HOLD THE VIP !! Users get conflicting answers.',
      '+--------+ X +--------+ +--------+',
      '|   c1   | X |   c2   |=|   c3   |',
      '|  runs  | X |  runs  | |  runs  |',
      '|!!VIP!! | X |        | |!!VIP!! |',
      '+--------+ X +--------+ +--------+',
      '1/3 votes          2/3 votes',
      'NO quorum           quorum'
    ])
  })

  it('is sentences for a screen reader', () => {
    expect(drawPicture(split, en, createPaint(false, true, { spoken: true })).slice(1)).toEqual([
      'The network is cut into two sides.',
      'Side 1 counts 1 of 3 votes, and has no quorum.',
      'controller1 runs, holds the VIP.',
      'Side 2 counts 2 of 3 votes, and has quorum.',
      'controller2 runs. controller3 runs, holds the VIP.'
    ])
  })
})
