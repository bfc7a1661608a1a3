import { describe, expect, it } from 'vitest'
import { readLabRecording, replayRecording } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { buildTopology, nodeNames } from '../../../src/base/topology.ts'
import { compareWithRightSetups } from '../../../src/checks/causes/right-setups.ts'
import { listPresentLines } from '../../../src/checks/judge/finding.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { listDifferences } from '../../../src/grading/submission/error-output.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { readRightSetups } from '../../../src/testbed/explaining/right-setups.ts'
import { rank } from '../../checks/wording/plain.ts'
import { inExam } from '../../course/with-grading.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const pacemaker = requireCourseLab(course, 'pacemaker')

describe('the recorded right setups', () => {
  it('show the wrong setting first, where all three have it and no rule knows it', async () => {
    const recording = (await readLabRecording(course, pacemaker, 13, 'mistake.host-list-with-domain'))!
    const right = await readRightSetups(course, pacemaker, 13)
    const result = (await replayRecording({ ...course, diagnoses: [] }, pacemaker, recording, 'en')).comparedWith(right)
    const failed = result.checks.find(({ outcome }) => outcome === 'fail')!
    expect(rank(failed).best[0]?.lines).toEqual(['primitive fence-controller2: pcmk_host_list=controller2.lab.example'])
  })

  it.each(['ntp', 'memcached', 'galera', 'pacemaker'])(
    'of %s give no candidate to a learner who has followed one of them',
    async (id) => {
      const right = await readRightSetups(course, requireCourseLab(course, id), 13)
      expect(right.setups.length).toBeGreaterThan(1)
      for (const { values, nodes } of right.setups) {
        const found = nodeNames.flatMap((node) =>
          compareWithRightSetups(node, { settings: nodes[node], values }, right, () => true)
        )
        expect(found).toEqual([])
      }
    }
  )

  it('do not name their own project as missing to a learner who has drawn another name', async () => {
    const all = await readRightSetups(course, requireCourseLab(course, 'keystone'), 13)
    const solution = all.setups[0]!
    const settings = solution.nodes.controller1.map((setting) => ({
      ...setting,
      text: setting.text.replace(`project ${solution.values['projectName']}`, 'project test')
    }))
    const values = { ...solution.values, projectName: 'another' }
    const found = compareWithRightSetups(
      'controller1',
      { settings, values },
      { ...all, setups: [solution] },
      () => true
    )
    expect(found.flatMap(({ lines }) => lines.map(({ text }) => text))).toEqual(['project test'])
  })

  it.each([
    ['timeout client 90m', 'timeout client 60m'],
    ['maxconn 4000', 'maxconn 2000'],
    ['fall 2', 'fall 5']
  ])('tell %s from %s, whatever values the learner has drawn', async (right, wrong) => {
    const all = await readRightSetups(course, requireCourseLab(course, 'haproxy'), 13)
    const solution = all.setups[0]!
    const settings = solution.nodes.controller1.map((setting) => ({
      ...setting,
      text: setting.text.replace(right, wrong)
    }))
    for (let seed = 0; seed < 50; seed++) {
      const values = drawValues(course.file.variables, `seed-${seed}`, buildTopology(String(solution.values['prefix'])))
      const found = compareWithRightSetups(
        'controller1',
        { settings, values },
        { setups: [solution], isToFind: all.isToFind },
        (place) => place.endsWith('haproxy.cfg')
      )
      expect(found.flatMap(listPresentLines).join('\n')).toContain(wrong)
    }
  })

  it('do not blame a line of the lesson that a later task changes, but another value in its place', async () => {
    const right = await readRightSetups(course, requireCourseLab(course, 'ovn'), 13)
    const { values, nodes } = right.setups[0]!
    const blamedWith = (address: string) => {
      const settings = nodes.controller1.map((setting) => ({
        ...setting,
        text: setting.text.replace(/(?<=--db-nb-cluster-remote-addr=).*/, address)
      }))
      return compareWithRightSetups('controller1', { settings, values }, right, () => true).flatMap(listPresentLines)
    }
    expect(blamedWith('')).toEqual([])
    expect(blamedWith('192.0.2.1')).toEqual(['OVN_CTL_OPTS: --db-nb-cluster-remote-addr=192.0.2.1'])
  })

  it('do not blame what a later lab has added', async () => {
    const { values, nodes } = (await readRightSetups(course, requireCourseLab(course, 'haproxy'), 13)).setups[0]!
    const right = await readRightSetups(course, pacemaker, 13)
    const compare = (known: typeof right) =>
      compareWithRightSetups('controller1', { settings: nodes.controller1, values }, known, (place) =>
        place.endsWith('cib.xml')
      )
    expect(compare({ ...right, others: [] })).not.toEqual([])
    expect(compare(right)).toEqual([])
  })

  it.each(['ntp', 'galera', 'keystone'])('of %s do not blame what an earlier lab has added', async (id) => {
    const { values, nodes } = (await readRightSetups(course, requireCourseLab(course, 'lab-tour'), 13)).setups[0]!
    const right = await readRightSetups(course, requireCourseLab(course, id), 13)
    const compare = (known: typeof right) =>
      compareWithRightSetups(
        'controller1',
        { settings: nodes.controller1, values },
        known,
        (place) => place === '/etc/hosts'
      )
    expect(compare({ ...right, others: [] })).toMatchObject([{ lines: [{ text: `${values['vip']} api` }] }])
    expect(compare(right)).toEqual([])
  })

  it("let a lab's own files be compared, except one in which the founder of the cluster has to differ", async () => {
    const ovn = requireCourseLab(course, 'ovn')
    const recording = (await readLabRecording(course, ovn, 13, 'mistake.northd-local'))!
    const result = (await replayRecording(course, ovn, recording, 'en')).comparedWith(
      await readRightSetups(course, ovn, 13)
    )
    expect(result.checks.flatMap(({ findings = [] }) => listDifferences(findings))).toMatchObject([
      { node: 'controller2', place: '/etc/ovn/ovn-northd-db-params.conf' }
    ])
  })

  it('are not used in an exam, or in a lab that leaves the design to the learner', async () => {
    const ofExam = await readRightSetups(inExam(course, { labs: ['pacemaker'] }), pacemaker, 13)
    const free = await readRightSetups(course, { ...pacemaker, standalone: true }, 13)
    expect([ofExam.setups, free.setups]).toEqual([[], []])
  })
})
