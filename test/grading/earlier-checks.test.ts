import { describe, expect, it } from 'vitest'
import { labRecordingSchema } from '../../src/authoring/proofs/recording/format.ts'
import type { NodeName } from '../../src/base/topology.ts'
import { readRecording } from '../../src/course/recordings.ts'
import { findTopWeight } from '../../src/grading/finding.ts'
import { regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import type { Submission } from '../../src/grading/submission/submission.ts'
import { joinOutput } from '../../src/probes/output.ts'
import { withKeys } from '../course/with-grading.ts'
import { nonce } from '../probes/recorded.ts'
import { honest, ownGradingContext } from './handed-in.ts'

const own = await ownGradingContext()
const grading = { ...own, course: withKeys(own.course, { ungraded: [] }) }
const base = await honest('s-1')

/** A submission with what the controllers printed for the checks of an earlier release. */
const submissionOf = async (name: string, folder = 'test/fixtures/released/proof-1'): Promise<Submission> => {
  const recording = await readRecording(folder, name, labRecordingSchema)
  if (recording === undefined) throw new Error(`${name} cannot be read`)
  const { lab, seed, prefix, sections, experiments, at } = recording
  const reply = (node: NodeName) => {
    const printed = Object.entries(sections).flatMap(([section, { nodes }]) => {
      const output = nodes[node]
      return output && 'output' in output ? [[section, output] as const] : []
    })
    return { nonce, output: joinOutput({ sections: new Map(printed), exitCode: 0 }, nonce) }
  }
  const nodes = {
    controller1: reply('controller1'),
    controller2: reply('controller2'),
    controller3: reply('controller3')
  }
  // It claims no verdict, so only its evidence counts.
  const checks = own.course.labs.find(({ id }) => id === lab)?.checks ?? []
  const outcomes = Object.fromEntries(checks.map(({ id }) => [`${lab}.${id}`, 'error' as const]))
  return {
    ...base,
    claimed: { ...base.claimed, outcomes },
    course: { ...base.course, digest: '0'.repeat(64) },
    seed,
    lab: { ...base.lab, prefix },
    labs: [lab],
    looks: [{ at, sections: Object.keys(sections), nodes }],
    experiments: Object.entries(experiments).map(([id, { steps, undone }]) => ({
      check: `${lab}.${id}`,
      steps: steps.map((results) => [...results]),
      undone
    }))
  }
}

const checksOf = async (submission: Submission) =>
  (await regradeSubmission({ submission, key: 'key', isSigned: true }, grading)).report.labs.flatMap(
    ({ checks }) => checks
  )

const pointsOf = async (submission: Submission) =>
  (await checksOf(submission)).reduce((sum, { points }) => sum + points, 0)

describe('a submission that was made with earlier checks', () => {
  it.each([
    ['capstone.solved', 46],
    ['takeover.solved', 20],
    ['galera.solved', 31],
    ['rabbitmq.solved', 30],
    ['haproxy.solved', 32],
    ['ovn.solved', 24]
  ])('%s keeps its %i points', async (name, points) => {
    expect(await pointsOf(await submissionOf(name))).toBe(points)
  })

  it('keeps its points after steps were added to checks with faults', async () => {
    const whole = await submissionOf('capstone.with-faults')
    const revised = own.course.labs.flatMap((lab) =>
      lab.checks.flatMap(({ id, earlier }) => (earlier ? `${lab.id}.${id}` : []))
    )
    const experiments = whole.experiments.map((given) =>
      revised.includes(given.check) ? { ...given, revision: 1 } : given
    )
    expect(await pointsOf({ ...whole, experiments })).toBe(46)
  })

  it('keeps its points after whole faults and sequences were added', async () => {
    const whole = await submissionOf('takeover.one-holder')
    const pointsAs = (revision: number) =>
      pointsOf({ ...whole, experiments: whole.experiments.map((given) => ({ ...given, revision })) })
    expect(await pointsAs(1)).toBe(20)
    expect(await pointsAs(2)).toBeLessThan(20)
  })

  it.each([
    ['0.7.0', 22],
    ['0.8.0', 15]
  ])('of version %s has %i points with a failed start in Pacemaker', async (quorate, points) => {
    const submission = await submissionOf('mistake.failed-start', 'labs/recordings/debian-13/grow')
    expect(await pointsOf({ ...submission, quorate })).toBe(points)
  })

  it.each([
    ['0.7.0', 'pass'],
    ['0.8.0', 'fail']
  ])('of version %s has the outcome %s with a queue of one member', async (quorate, outcome) => {
    const submission = await submissionOf('mistake.lost-member', 'labs/recordings/debian-13/rabbitmq')
    const checks = await checksOf({ ...submission, quorate })
    expect(checks.find(({ id }) => id === 'rabbitmq.service-queues')?.outcome).toBe(outcome)
  })

  it('keeps its failure, with what the controller printed', async () => {
    const checks = await checksOf(await submissionOf('capstone.mistake.plain-vrrp'))
    expect(checks.find(({ id }) => id === 'capstone.partition')).toMatchObject({
      outcome: 'fail',
      observed: expect.stringContaining('the VIP is on')
    })
  })

  it('gets no points for an experiment that lacks its last step', async () => {
    const whole = await submissionOf('takeover.solved')
    const experiments = whole.experiments.map((one) => ({ ...one, steps: one.steps.slice(0, -1) }))
    expect(await pointsOf({ ...whole, experiments })).toBe(4)
  })

  it("gets none for the earlier steps if it says that it has run today's", async () => {
    const whole = await submissionOf('takeover.solved')
    expect(await pointsOf({ ...whole, experiments: whole.experiments.map((one) => ({ ...one, revision: 1 })) })).toBe(4)
  })
})

describe('an exam that was handed in with earlier checks', () => {
  const times = { minutes: 60, opens: base.createdAt, closes: base.createdAt }
  const exam = { id: 'midterm', labs: ['rabbitmq'], taught: true, ...times }
  const file = { ...grading.course.file, grading: { hintCost: 0, exams: [exam] } }
  const outcomeOf = async (check: string, homework: Submission) => {
    const submission = {
      ...homework,
      labs: [exam.id],
      experiments: [],
      claimed: { ...base.claimed, outcomes: { [`midterm.rabbitmq-${check}`]: 'error' as const } }
    }
    const course = { ...grading.course, file }
    const { report } = await regradeSubmission({ submission, key: 'key', isSigned: true }, { ...grading, course })
    return report.labs.flatMap(({ checks }) => checks).find(({ id }) => id === `midterm.rabbitmq-${check}`)?.outcome
  }

  it.each([
    ['0.7.1', 'pass'],
    ['0.8.0', 'fail']
  ])('of version %s has the outcome %s with a queue of one member', async (quorate, outcome) => {
    const submission = await submissionOf('mistake.lost-member', 'labs/recordings/debian-13/rabbitmq')
    expect(await outcomeOf('service-queues', { ...submission, quorate })).toBe(outcome)
  })
})

describe('the version of a submission', () => {
  const findingsOf = async (submission: Submission, minVersion?: string) => {
    const course = { ...grading.course, file: { ...grading.course.file, grading: { hintCost: 0, minVersion } } }
    return (await regradeSubmission({ submission, key: 'key', isSigned: true }, { ...grading, course })).findings
  }

  it("allows no earlier checks if the course is the instructor's", async () => {
    expect(await pointsOf({ ...(await submissionOf('takeover.solved')), course: base.course })).toBeLessThan(5)
  })

  it('gives a note that names the checks of an earlier version', async () => {
    const submission = await submissionOf('takeover.solved')
    const notes = (await findingsOf(submission)).filter(({ code }) => code === 'earlier-checks')
    expect(notes).toMatchObject([{ checks: expect.arrayContaining([submission.experiments[0]?.check]) }])
    expect(findTopWeight(notes)).toBe('note')
  })

  it('asks for an update, and not for another grading, if an experiment is newer', async () => {
    const whole = await submissionOf('takeover.solved')
    const experiments = whole.experiments.map((experiment) => ({ ...experiment, revision: 99 }))
    const findings = await findingsOf({ ...whole, experiments })
    expect(findings.filter(({ code }) => ['newer-checks', 'experiment', 'incomplete'].includes(code))).toEqual([
      { code: 'newer-checks', checks: experiments.map(({ check }) => check) }
    ])
  })

  it.each([
    ['0.9.9', 'withheld'],
    ['unknown', 'withheld'],
    ['0.10.0', undefined],
    ['1.0.0', undefined]
  ])('%s is compared with the lowest version of the course', async (quorate, weight) => {
    const findings = await findingsOf({ ...base, quorate }, '0.10.0')
    expect(findTopWeight(findings.filter(({ code }) => code === 'too-old'))).toBe(weight)
  })
})
