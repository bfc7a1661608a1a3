import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { QuorateError } from '../../../src/base/errors.ts'
import { listAnswerChoices } from '../../../src/checks/drills/choices.ts'
import { drawCause, listEditionCauses, makeDraw, makeSharedDraw } from '../../../src/checks/drills/draw.ts'
import { scoreRun } from '../../../src/checks/drills/score.ts'
import type { DrillAnswer } from '../../../src/checks/outages/log.ts'
import type { Drill } from '../../../src/course/drills/drills.ts'
import type { FaultCause } from '../../../src/course/drills/schema.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { changeAnswer } from '../../../src/testbed/drills/live.ts'
import { drillNamed, recorded, tallyOf } from './recorded.ts'

const drill = drillNamed('api-trouble')
const first = { ...drill, causes: drill.causes.filter(({ since }) => since === 1) }
const fault = drill.causes.find(({ id }) => id === 'shallow-check') as FaultCause

describe('a drill with an added cause', () => {
  const grown = { ...first, causes: [...first.causes, { ...fault, id: 'added', since: 2 }] }

  it('draws the same as before for a stored run, and its grade accepts that cause', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.nat(20), (seed, attempt) => {
        const before = drawCause(first, { seed, attempt })
        expect(drawCause(grown, { seed, attempt })).toBe(before)
        expect(listEditionCauses(grown, { seed, attempt })).toEqual([
          before,
          drawCause(grown, makeDraw(grown, { seed, attempt }))
        ])
      }),
      { seed: 23 }
    )
  })

  it('goes through all causes in new runs', () => {
    const drawn = grown.causes.map((_, attempt) => drawCause(grown, makeDraw(grown, { seed: 'one', attempt })))
    expect(new Set(drawn)).toEqual(new Set(grown.causes))
  })
})

describe('a seed that a group shares', () => {
  const messages = drillNamed('stuck-messages')
  const drawnBy = (ending: string) =>
    new Set(Array.from({ length: 200 }, (_, seed) => drawCause(messages, makeSharedDraw(`${seed}${ending}`))))

  it('draws what it drew in the releases', () => {
    expect(drawCause(messages, makeSharedDraw('b')).id).toBe('alarm')
    for (const ending of ['', '@0', '@2x'])
      expect(drawnBy(ending)).toEqual(new Set(messages.causes.filter(({ since }) => since === 1)))
  })

  it('reaches every cause of the edition that it names', () => {
    expect(drawnBy('@2')).toEqual(new Set(messages.causes.filter(({ since }) => since <= 2)))
  })
})

describe('a true diagnosis', () => {
  const pointsOf = (right: Partial<FaultCause['answer']>, answer: DrillAnswer) => {
    const recording = recorded('shallow-check.check-and-service', { answer: { isWrong: true, ...answer } })
    const { parts } = scoreRun(recording, drill, { ...fault, answer: { ...fault.answer, ...right } })
    return parts.filter(({ name }) => name === 'where' || name === 'why').map(({ points }) => points)
  }

  it('may name any controller for a fault of the whole cluster, but has to name one', () => {
    const answer = { system: 'haproxy', cause: 'shallow-check' }
    expect(pointsOf({ nodes: 'any' }, { ...answer, nodes: ['controller2'] })).toEqual([20, 15])
    expect(pointsOf({ nodes: 'each' }, { ...answer, nodes: ['controller2'] })).toEqual([10, 15])
    expect(pointsOf({ nodes: 'any' }, answer)).toEqual([0, 15])
  })

  it('may use another name of the fault, in the same system or in another one', () => {
    const or = [
      { system: 'haproxy', cause: 'limit' },
      { system: 'memcached', cause: 'silent' }
    ]
    const nodes: DrillAnswer['nodes'] = ['controller1', 'controller2', 'controller3']
    for (const name of or) expect(pointsOf({ or }, { ...name, nodes })).toEqual([20, 15])
    expect(pointsOf({ or }, { system: 'memcached', cause: 'full', nodes })).toEqual([20, 0])
  })
})

it('a hidden answer is not offered, but a script may still give it', () => {
  const systems = drill.common.systems.map((system) => ({
    ...system,
    causes: system.causes.map((cause) => ({ ...cause, hidden: cause.id === 'limit' }))
  }))
  const own: Drill = { ...drill, common: { ...drill.common, systems } }
  const { timeline } = tallyOf()
  const answer = { system: 'haproxy' }
  expect(listAnswerChoices(drill, 'cause', answer, timeline)).toContainEqual({ cause: 'limit' })
  expect(listAnswerChoices(own, 'cause', answer, timeline)).not.toContainEqual({ cause: 'limit' })
  expect(changeAnswer(own, { answer, timeline }, { cause: 'limit' }).cause).toBe('limit')
})

it('the error for a wrong cause lists no hidden answer', () => {
  const { timeline } = tallyOf()
  const errorOf = () => {
    try {
      changeAnswer(drill, { answer: { system: 'memcached' }, timeline }, { cause: 'ful' })
    } catch (error) {
      return JSON.stringify((error as QuorateError).render(en))
    }
  }
  expect(errorOf()).toContain('silent, other')
  expect(errorOf()).not.toContain('full')
})

it('a shared seed also draws from a drill that has no cause of edition 1', () => {
  const whole = drillNamed('database-errors')
  const drill = { ...whole, causes: whole.causes.filter(({ since }) => since === 2) }
  expect(drill.causes).toContain(drawCause(drill, makeSharedDraw('monday')))
})
