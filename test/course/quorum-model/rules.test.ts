import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { describeMoment, toPicture } from '../../../src/course/quorum-model/describe.ts'
import { beginPlay, buildMenu, getPresentMoment, moveInTime, type Play } from '../../../src/course/quorum-model/play.ts'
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
import { listViolations } from '../../render/picture/invariants.ts'

const [en, zh] = [await loadMessages('en'), await loadMessages('zh-CN')]
const runs = { seed: 109, numRuns: 300 }

const anySettings = fc
  .record({ nodes: fc.integer({ min: 2, max: 7 }), policy: fc.constantFrom(...policies), fencing: fc.boolean() })
  .map((settings) => ({ ...settings, quorum: countMajority(settings.nodes) }))

/** Choices in the menu, each from a drawn moment. */
const playAtRandom = (settings: Settings, choices: readonly (readonly number[])[], isFromTheEnd: boolean): Play =>
  choices.reduce((before, [first = 0, second = 0, steps = 0]) => {
    const play = moveInTime(before, isFromTheEnd ? Infinity : steps % 4)
    const faults = buildMenu(play, en).slice(0, -5)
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
          expect(side.some(({ holdsVip }) => holdsVip) || world.nodes.some(({ fence }) => fence?.hasFailed)).toBe(true)
      }),
      runs
    ))

  it('is healthy again, with one holder of the VIP, after everything is repaired', () =>
    fc.assert(
      fc.property(anySettings, anyChoices, (settings, choices) => {
        const broken = playAtRandom(settings, choices, true).moments.at(-1)!.world
        const { world } = playFault(broken, { kind: 'repair' }).at(-1)!
        expect(toPicture(world)).toMatchObject({ users: 'served', sides: [{ length: settings.nodes }] })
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

const inEnglish = { locale: 'en', messages: en } as const

/** Chooses an entry of the menu by the beginning of its label, and goes to the last step. */
const choose = (play: Play, outer: string, inner = ''): Play => {
  const entry = buildMenu(play, en).find(({ label }) => label.startsWith(outer))!
  const chosen = 'entries' in entry ? entry.entries.find(({ label }) => label.startsWith(inner))! : entry
  return 'play' in chosen ? moveInTime(chosen.play(), Infinity) : play
}

describe('a play of the model', () => {
  const seven = { nodes: 7, quorum: 4, policy: 'stop', fencing: false } as const
  const split = choose(beginPlay(seven), 'Cut', 'between controller3')

  it('keeps the cut when the quorum is changed, and says that both sides have quorum', () => {
    const moment = getPresentMoment(choose(split, 'Quorum', '3'))
    expect(holdersIn(moment.world)).toEqual([1, 7])
    expect(describeMoment(moment, inEnglish)).toContain('Both sides have quorum')
  })

  it('keeps the first cut after a second cut', () =>
    expect(toPicture(getPresentMoment(choose(split, 'Cut', 'between controller5')).world).sides).toEqual([
      [1, 2, 3],
      [4, 5],
      [6, 7]
    ]))

  it('leaves out the fault of a node that no longer exists', () =>
    expect(choose(split, 'Nodes', '3').moments).toHaveLength(1))

  it.each([
    { ...seven, quorum: 3 },
    { ...seven, nodes: 3, quorum: 2, policy: 'ignore' },
    { ...seven, nodes: 2, quorum: 1 }
  ] as const)('lets both sides ask before a BMC answers, with $nodes nodes and a quorum of $quorum', (settings) => {
    const cut = { kind: 'cut', node: Math.floor(settings.nodes / 2) } as const
    const moments = playFault(createWorld({ ...settings, fencing: true }), cut)
    expect(moments.slice(1, 5).map(({ step }) => step.kind)).toEqual(['count', 'ask-bmc', 'ask-bmc', 'fenced'])
    expect(describeMoment(moments[3]!, inEnglish)).toContain('either side could win')
    expect(describeMoment(moments.at(-1)!, inEnglish)).toContain('That was luck')
  })

  it('stops both copies of a double VIP before it starts one', () => {
    const twice = endOf({ nodes: 3, quorum: 2, policy: 'freeze', fencing: false }, { kind: 'cut', node: 1 })
    const holderCounts = playFault(twice, { kind: 'repair' }).map(({ world }) => holdersIn(world).length)
    expect(holderCounts).toEqual([2, 2, 0, 1])
  })
})

describe('the picture of the model', () => {
  const anyQuorum = anySettings.chain((settings) =>
    fc.integer({ min: 1, max: settings.nodes }).map((quorum) => ({ ...settings, quorum }))
  )

  it('keeps the invariants at every step', () =>
    fc.assert(
      fc.property(anyQuorum, anyChoices, (settings, choices) => {
        for (const moment of playAtRandom(settings, choices, false).moments) {
          const truth = {
            votes: { needed: settings.quorum, expected: settings.nodes },
            mayBeCut: moment.world.cuts.length > 0
          }
          expect(listViolations(toPicture(moment.world), describeMoment(moment, inEnglish), truth)).toEqual([])
        }
      }),
      runs
    ))

  it('fits 80 columns in both languages, with no word cut', () =>
    fc.assert(
      fc.property(anyQuorum, anyChoices, (settings, choices) => {
        for (const { world } of playAtRandom(settings, choices, false).moments)
          for (const messages of [en, zh]) {
            const rows = drawPicture(toPicture(world), { columns: 80 }, messages, createPaint(false, true))
            expect(new Set(rows.map(measureWidth))).toEqual(new Set([80]))
            expect(rows.join('')).not.toContain('…')
          }
      }),
      { ...runs, numRuns: 40 }
    ))

  it('counts the holders of the VIP', () => {
    const thrice = endOf(
      { nodes: 7, quorum: 4, policy: 'stop', fencing: false },
      { kind: 'hang', node: 1 },
      { kind: 'hang', node: 7 }
    )
    expect(drawPicture(toPicture(thrice), { columns: 80 }, en, createPaint(false, false))[0]).toContain(
      '3 CONTROLLERS HOLD'
    )
  })
})
