import { describe, expect, it } from 'vitest'
import { toFinding } from '../../src/checks/causes/differences.ts'
import type { CheckReport, CheckResult } from '../../src/checks/judge/outcome.ts'
import { addSubmittedErrorOutput, collectErrorEntries } from '../../src/grading/submission/error-output.ts'
import { submissionSchema } from '../../src/grading/submission/submission.ts'
import { logs } from '../checks/wording/plain.ts'

const reportOf = (more: Partial<CheckResult>): CheckReport => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const check = { ...score, id: 'galera.running', task: 'install', title: 'Runs', ...more }
  return { ...score, labs: [{ ...score, id: 'galera', checks: [check] }] }
}
const said = (...lines: string[]) => logs('controller2', ...lines)
const handedIn = (report: CheckReport) =>
  submissionSchema.shape.witnesses.parse(collectErrorEntries(report, (text) => text.replaceAll('hunter2', '***')))

describe('the witnesses of a failed check', () => {
  const since = '2026-03-01T08:00:00.000Z'
  const changed = toFinding({ source: 'earlier', since }, 'controller2', {
    place: '/etc/hosts',
    here: ['a'],
    there: []
  })

  it('reach the instructor without secrets', () => {
    const given = handedIn(reportOf({ findings: [said('bad value hunter2'), ...changed] }))
    expect(addSubmittedErrorOutput(reportOf({}), given)).toEqual(
      reportOf({ findings: [said('bad value ***'), ...changed] })
    )
  })

  it('fit into a submission, however long they are', () => {
    const given = handedIn(reportOf({ findings: [said(...Array.from({ length: 100 }, () => 'x'.repeat(5000)))] }))
    expect(given?.[0]?.ownWords[0]?.lines).toHaveLength(40)
  })

  it('are left out where the check passes for the instructor', () => {
    const passed = reportOf({ outcome: 'pass' })
    expect(addSubmittedErrorOutput(passed, handedIn(reportOf({ findings: changed })))).toEqual(passed)
  })

  it('stay text where a learner has made them up', () => {
    const forged = [
      {
        check: 'galera.running',
        ownWords: [{ node: 'controller2' as const, command: 'journalctl', lines: ['\x1b[2Jgone'] }],
        differences: []
      }
    ]
    expect(JSON.stringify(addSubmittedErrorOutput(reportOf({}), forged))).not.toContain('u001b')
  })
})
