import { describe, expect, it } from 'vitest'
import { buildTopology, type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { createShellFinder } from '../../../src/checks/causes/shell-findings.ts'
import { concealCheck } from '../../../src/checks/judge/conceal.ts'
import type { CheckResult } from '../../../src/checks/judge/outcome.ts'
import { describeFailure } from '../../../src/checks/wording/failure.ts'
import { findShownCheck } from '../../../src/cli/check/check-screen.ts'
import { type LessonBlock, readBlocks } from '../../../src/course/lesson/blocks.ts'
import { placeRuns } from '../../../src/course/lesson/failures.ts'
import { digestWords, type ShellRun } from '../../../src/course/lesson/shell-runs.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { original } from '../../authoring/proofs/copy.ts'

const study = { course: original, values: drawValues(original.file.variables, 'seed', buildTopology('10.77')) }
const pacemaker = await readBlocks(requireCourseLab(original, 'pacemaker'), study)

type Event = Omit<ShellRun, 'at' | 'lab'> & { readonly node: NodeName }

const blockWith = (text: string): LessonBlock => {
  const found = pacemaker.find((block) => block.text.includes(text))
  if (found === undefined) throw new Error(`no block has ${text}`)
  return found
}
const run = ({ id, nodes }: LessonBlock, on = nodes): Event[] =>
  (on.length > 0 ? on : (['controller1'] as const)).map((node) => ({ node, block: id }))
/** The lesson without a mistake, up to a block and without it. */
const followTo = (block: LessonBlock): Event[] =>
  pacemaker.slice(0, pacemaker.indexOf(block)).flatMap((earlier) => (earlier.isOptional ? [] : run(earlier)))
const byHand = (task: string, command: string, node: NodeName = 'controller1'): Event => ({
  node,
  task,
  words: digestWords(command)
})
const refused = (event: Event | undefined, command: string): Event => ({
  node: 'controller1',
  ...event,
  words: digestWords(command),
  failure: { command, errorOutput: ['ERROR: no'] }
})

const checkOf = (
  events: readonly Event[],
  task: string,
  more: Partial<CheckResult> = {},
  blocks = pacemaker
): CheckResult => {
  const runs = events.map((event, at) => ({ ...event, at, lab: 'lab' }))
  const record = Object.fromEntries(nodeNames.map((name) => [name, runs.filter(({ node }) => node === name)]))
  const check: CheckResult = {
    id: 'lab.x',
    task,
    title: '',
    outcome: 'not-yet',
    points: 0,
    possible: 1,
    durationMs: 0,
    ...more
  }
  const findings = createShellFinder({ blocks, nodes: nodeNames, runs: placeRuns(record, 'lab', blocks) })(check)
  return { ...check, findings: [...(more.findings ?? []), ...findings] }
}
const found = (...query: Parameters<typeof checkOf>) =>
  checkOf(...query).findings?.map(({ source, nodes }) => `${source} ${nodes.join(' ')}`)

const install = blockWith('apt install -y corosync')
const stop = blockWith('rm -f /var/lib/pacemaker/cib')
const start = blockWith('systemctl start corosync pacemaker')
const load = blockWith('load-threshold=')
const wrongLoad = 'crm configure property load-threshold=1000 % node-action-limit=8'
const withWrongLoad = [...followTo(load), refused(run(load)[0], wrongLoad)]

describe('a refused command', () => {
  it('stands before a left-out block of its task at the check that it names', () => {
    const events = withWrongLoad.filter(({ block }) => block !== blockWith('resource-stickiness=100').id)
    expect(found(events, 'properties', { observed: 'load-threshold (%): 80' })?.[0]).toBe('refused-command controller1')
    expect(found(events, 'properties', { observed: 'resource-stickiness: 0' })?.[0]).toBe('missing-block controller1')
  })

  it('is the first thing that an open check of its task says, and that check is the one that shows', () => {
    const diagnoses = [{ code: 'load', message: 'Look at the load.' }]
    const check = checkOf(withWrongLoad, 'properties', { diagnoses, state: 'failed' })
    expect(describeFailure(check, { messages: en, locale: 'en' }).parts).toMatchObject([
      {
        title: 'Your command failed on controller1, in a block of page 6:',
        lines: [{ text: `# ${wrongLoad}` }, { text: 'ERROR: no' }]
      },
      { text: 'Look at the load.' }
    ])
    expect(findShownCheck([checkOf([], 'reach', { outcome: 'fail', diagnoses }), check])).toBe(check)
    expect(concealCheck(check).findings).toBeUndefined()
  })

  it('is nothing to a check that passes, or to a task that is not begun', () => {
    expect(found(withWrongLoad, 'properties', { outcome: 'pass' })).toEqual([])
    expect(found(withWrongLoad, 'minority')).toEqual([])
  })

  it('stays after a similar block, but not after its correction by hand or the solution', () => {
    const foundAfter = (...events: Event[]) => found([...withWrongLoad, ...events], 'properties')
    expect(foundAfter(...run(blockWith('property no-quorum-policy=freeze')))).toEqual(['refused-command controller1'])
    expect(foundAfter(byHand('properties', 'crm configure property dc-deadtime=5s'))).toHaveLength(1)
    expect(foundAfter(byHand('properties', 'crm configure property load-threshold=1000%', 'controller2'))).toEqual([])
    expect(foundAfter({ node: 'controller1', task: 'properties', isSolution: true })).toEqual([])
  })

  it('is no evidence in a block that only looks, or that has to fail', () => {
    for (const block of [blockWith('corosync-cmapctl'), blockWith('crm_verify')])
      expect(found([...followTo(block), refused(run(block)[0], 'look')], block.task ?? '')).toEqual([])
  })

  it('counts by hand until it has worked on the same controller', () => {
    const failure = refused(byHand('install', ''), 'apt install -y corosyn pacemaker')
    const right = 'apt install -y corosync pacemaker'
    expect(found([failure, byHand('install', right, 'controller2')], 'install')).toEqual([
      'refused-command controller1'
    ])
    expect(found([failure, byHand('install', right)], 'install')).toEqual([])
  })
})

describe('a block that is missing', () => {
  const withoutStop = followTo(start).filter(({ block }) => block !== stop.id)
  const red = { outcome: 'fail', failedFacts: ['corosync.members'] } as const

  it('is named on the controller that was left out', () => {
    expect(found(run(install, ['controller1', 'controller2']), 'install')).toEqual(['missing-block controller3'])
  })

  it('is named by a red check of the next task, if that is about its service', () => {
    expect(found(withoutStop, 'membership', red)).toEqual([`missing-block ${nodeNames.join(' ')}`])
    expect(found(withoutStop, 'membership', { ...red, failedFacts: ['chrony.active'] })).toEqual([])
  })

  it('is not named many tasks later', () => {
    expect(
      found(
        followTo(load).filter(({ block }) => block !== stop.id),
        'properties',
        red
      )
    ).toEqual([])
  })

  it('is shown without the answers to its gaps', () => {
    const [finding] = checkOf(withoutStop, 'install').findings ?? []
    expect(finding?.lines.at(-1)?.text).toBe('systemctl ____ corosync pacemaker')
  })

  it('is not named if the learner has done its work by hand, or has taken the solution', () => {
    const onTwo = run(install, ['controller1', 'controller2'])
    expect(
      found([...onTwo, byHand('install', 'apt install corosync pacemaker crmsh', 'controller3')], 'install')
    ).toEqual([])
    expect(found([...onTwo, { node: 'controller3', task: 'install', isSolution: true }], 'install')).toEqual([])
    expect(found([byHand('install', 'apt install other'), byHand('membership', 'nano file')], 'install', red)).toEqual(
      []
    )
  })

  it('is not named where the learner has taken the other way, or has left out a whole demonstration', () => {
    const withPcs = [...run(install), ...run(blockWith('pcs cluster destroy')), ...run(blockWith('pcs host auth'))]
    expect(found(withPcs, 'install', red)).toEqual([])
    const [cut, mend] = [blockWith('udp dport 5405-5412 drop'), blockWith('nft delete table inet cut')]
    const withoutCut = followTo(load).filter(({ block }) => block !== cut.id && block !== mend.id)
    expect(found(withoutCut, 'lose-votes', red)).toEqual([])
  })

  it('is not named if it has changed the cluster from another controller', () => {
    expect(found([...followTo(load), ...run(load, ['controller2'])], 'properties')).toEqual([])
  })

  it.each(original.labs)('is never named to a learner who follows $id, wherever they are', async (lab) => {
    const blocks = await readBlocks(lab, study)
    for (const isHintTaken of [true, false]) {
      const typed = blocks.filter(({ isOptional, isHint }) => !isOptional && (isHintTaken || !isHint))
      for (const [at, { task = '' }] of typed.entries()) {
        const events = typed.slice(0, at + 1).flatMap((block) => run(block))
        expect(found(events, task, red, blocks)).toEqual([])
      }
    }
  })
})
