import { describe, expect, it } from 'vitest'
import type { Outcome } from '../../../src/checks/judge/outcome.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import type { JournalLine } from '../../../src/progress/journal/journal.ts'
import { computeProgress } from '../../../src/progress/score/progress.ts'

const { labs } = await loadCourse('test/fixtures/courses/experiments')
const [heals] = labs
if (heals === undefined) throw new Error('fixture')
const [running, returns] = heals.checks
if (running === undefined || returns === undefined) throw new Error('fixture')

let minute = 0
/** A line of the journal about some checks, which earned so many points together. */
const checked = (checks: Readonly<Record<string, Outcome>>): JournalLine => {
  minute += 1
  const points = heals.checks.reduce((sum, check) => sum + (checks[check.id] === 'pass' ? check.points : 0), 0)
  const at = `2026-12-24T18:${String(minute).padStart(2, '0')}:00.000Z`
  return { at, previous: '', event: 'checked', lab: heals.id, outcome: 'fail', points, possible: 5, checks }
}

const progressAfter = (...lines: readonly JournalLine[]) => computeProgress(labs, lines).get(heals.id)

describe('the progress in a lab', () => {
  it('adds up experiments that passed one at a time', () => {
    const twice = { ...returns, id: 'twice' }
    const lab = { ...heals, checks: [...heals.checks, twice] }
    const lines = [checked({ running: 'pass', returns: 'pass' }), checked({ running: 'pass', twice: 'pass' })]
    expect(computeProgress([lab], lines).get(lab.id)?.points).toBe(running.points + returns.points + twice.points)
  })

  it('keeps the pass of an experiment with its time, whatever the controllers do later', () => {
    const passing = checked({ running: 'pass', returns: 'pass' })
    const progress = progressAfter(passing, checked({ running: 'fail' }))
    expect(progress?.points).toBe(running.points + returns.points)
    expect(progress?.passedAt['returns']).toBe(passing.at)
  })

  it('has no points for what the reference solution did, as the grade has none', () => {
    const passing = checked({ running: 'pass' })
    const solved = { ...passing, solved: [running.task] }
    expect([progressAfter(passing)?.points, progressAfter(solved)?.points]).toEqual([running.points, 0])
  })

  it('counts checks only as far as they passed together', () => {
    const other = { ...running, id: 'other' }
    const lab = { ...heals, checks: [running, other, returns] }
    const lines = [checked({ running: 'pass', other: 'fail' }), checked({ running: 'fail', other: 'pass' })]
    expect(computeProgress([lab], lines).get(lab.id)?.points).toBe(running.points)
  })
})
