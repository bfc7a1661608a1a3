import { describe, expect, it } from 'vitest'
import type { DrillRecording } from '../../../src/checks/drills/recording.ts'
import type { DrillAnswer } from '../../../src/checks/outages/log.ts'
import { judged, recorded, requests, tallyOf } from './recorded.ts'

const evidence = 'echo show stat | socat - /run/haproxy/admin.sock'
const right: DrillAnswer = {
  isWrong: true,
  system: 'haproxy',
  cause: 'shallow-check',
  nodes: ['controller1', 'controller2', 'controller3'],
  evidence
}

/** A real repair of a shallow health check, with an answer. */
const repaired = (answer: DrillAnswer = right, change: Partial<DrillRecording> = {}): DrillRecording => {
  const recording = recorded('shallow-check.check-and-service', { answer, ...change })
  const commands = [evidence, 'uptime'].map((text) => ({ at: 9000, node: 'controller1' as const, text }))
  return { ...recording, timeline: { ...recording.timeline, commands } }
}
const pointsFor = (name: string, recording: DrillRecording) =>
  judged(recording).parts.find((part) => part.name === name)?.points

describe('a drill with a fault', () => {
  it('earns 100 points for the right answer and a repair that holds', () => {
    expect(judged(repaired())).toMatchObject({ verdict: 'repaired', total: 100, isAccepted: true })
  })

  it('earns the same for the trigger as for the weakness, where a fault has both', () => {
    const scoreOf = (answer: DrillAnswer) =>
      ['where', 'why'].map((part) =>
        pointsFor(part, repaired({ ...right, ...answer }, { cause: 'silent-cache', nodes: ['controller3'] }))
      )
    expect(scoreOf({ system: 'memcached', cause: 'silent', nodes: ['controller3'] })).toEqual([20, 15])
    expect(scoreOf({ system: 'api', cause: 'waits-for-cache' })).toEqual([20, 15])
    expect(scoreOf({ system: 'api', cause: 'other', nodes: ['controller3'] })).toEqual([10, 0])
  })

  it('earns nothing for a repair after which every third request still fails', () => {
    expect(judged(recorded('shallow-check.restart-haproxy'))).toMatchObject({
      verdict: 'not-served',
      total: 10,
      isAccepted: false
    })
  })

  it.each([
    ['the right system on too few controllers', { nodes: ['controller1'] }, 10],
    ['the next system in the chain', { system: 'api' }, 10],
    ['the next system in the chain on one of the controllers', { system: 'api', nodes: ['controller2'] }, 10],
    ['another system', { system: 'rabbitmq' }, 0],
    ['no controller', { nodes: [] }, 0]
  ] as [string, DrillAnswer, number][])('judges as its place %s', (_, change, points) => {
    expect(pointsFor('where', repaired({ ...right, ...change }))).toBe(points)
  })

  it('gives nothing for naming more controllers than are at fault', () => {
    expect(pointsFor('where', repaired(right, { nodes: ['controller2'] }))).toBe(0)
  })

  it('takes as evidence only a command that was run, and that can show the cause', () => {
    expect(pointsFor('evidence', repaired({ ...right, evidence: 'uptime' }))).toBe(0)
    expect(pointsFor('evidence', repaired({ ...right, evidence: 'cat /etc/haproxy/haproxy.cfg' }))).toBe(0)
  })

  it('is only mitigated while a check fails', () => {
    expect(judged(repaired(right, { unpassed: ['haproxy.api-on-three'] }))).toMatchObject({
      verdict: 'mitigated',
      total: 75
    })
  })

  it('is only mitigated where the same event brings the outage back, or could not be repeated', () => {
    const { timeline: lasting } = tallyOf(...requests(0, 40, () => 'answered'), ...requests(40, 60, () => 'failed'))
    for (const again of [{ again: 40_000, watched: 60_000 }, { again: 40_000 }]) {
      const timeline = { ...lasting, marks: { fault: 5000, judged: 40_000, ...again } }
      expect(judged({ ...repaired(), timeline }).verdict).toBe('mitigated')
    }
  })

  it('loses the points of the budget, which a slow machine stretches', () => {
    const { timeline: long } = tallyOf(...requests(0, 700, () => 'failed'), ...requests(700, 740, () => 'answered'))
    const timeline = { ...long, marks: { fault: 0, judged: 740_000 } }
    expect(pointsFor('budget', { ...repaired(), timeline })).toBe(0)
    expect(pointsFor('budget', { ...repaired(), timeline, slowness: 2 })).toBe(10)
  })

  it('earns half at most after a bootstrap of the oldest database, which loses acknowledged rows', () => {
    const answer = { ...right, system: 'galera', cause: 'no-primary' }
    const recording = recorded('no-primary.bootstrap-here', { answer })
    expect(recording.rows.lost).toBeGreaterThan(0)
    expect(judged(recording)).toMatchObject({ cap: 'lost-writes', total: 50, isAccepted: false })
  })

  it('earns half at most with fencing switched off', () => {
    const off = ['pacemaker.fencing-enabled']
    expect(judged(repaired(right, { unpassed: off, failed: off }))).toMatchObject({ cap: 'safeguard', total: 50 })
  })

  it('does not take writes that could not be counted for kept', () => {
    const score = judged(repaired(right, { rows: { acknowledged: 10, lost: null } }))
    expect(score).toMatchObject({ total: 95, isAccepted: false })
  })

  it('tells a rollback from a repair: the service is back, and the cause is not gone', () => {
    const score = judged(repaired(right, { isRolledBack: true, rows: { acknowledged: 300, lost: 120 } }))
    expect(score).toMatchObject({ verdict: 'rolled-back', total: 70, isAccepted: false })
  })

  it('counts only the answers after giving up', () => {
    expect(judged(repaired(right, { end: 'given-up' }))).toMatchObject({ verdict: 'given-up', total: 50 })
  })
})

describe('a drill without a fault', () => {
  const calm = (answer: DrillAnswer, kinds: readonly ('noticed' | 'changed')[] = []): DrillRecording => {
    const recording = repaired(answer, { cause: 'all-well' })
    const notices = kinds.map((kind) => ({
      at: 60_000,
      source: 'machines' as const,
      kind,
      text: { en: '', 'zh-CN': '' }
    }))
    return { ...recording, timeline: { ...recording.timeline, notices } }
  }

  it('earns all points for saying so with evidence, whatever a busy system reports meanwhile', () => {
    expect(judged(calm({ isWrong: false, evidence }, ['noticed']))).toMatchObject({ verdict: 'left-alone', total: 100 })
  })

  it('earns none for a false alarm, or a needless restart', () => {
    expect(judged(calm(right))).toMatchObject({ verdict: 'false-alarm', total: 0 })
    expect(judged(calm({ isWrong: false, evidence }, ['changed']))).toMatchObject({ verdict: 'false-alarm', total: 0 })
  })
})

it('planned work earns nothing until it is done, although nothing was down', () => {
  const work = { drill: 'patch-night', cause: 'one-at-a-time' }
  expect(judged(repaired({}, { ...work, isWorkDone: false }))).toMatchObject({ verdict: 'not-done', total: 0 })
  expect(judged(repaired({}, { ...work, isWorkDone: true }))).toMatchObject({ verdict: 'done', total: 100 })
})
