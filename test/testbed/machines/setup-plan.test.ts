import { describe, expect, it } from 'vitest'
import type { DoctorFinding, DoctorFindingId } from '../../../src/engines/engine.ts'
import { engines } from '../../../src/engines/engines.ts'
import { chooseNextStep, planSetup, type Survey } from '../../../src/testbed/machines/setup-plan.ts'

const finding = (
  id: DoctorFindingId,
  level: DoctorFinding['level'],
  fixable = false,
  detail?: string
): DoctorFinding => ({
  id,
  level,
  fixable,
  ...(detail === undefined ? {} : { detail })
})

const nothingThere = [
  finding('lxd.platform', 'ok'),
  finding('lxd.packages', 'error', true, 'lxd lxcfs'),
  finding('lxd.daemon', 'error', true, 'lxd'),
  finding('lxd.lxcfs', 'warn', true),
  finding('lxd.image-tools', 'error', true, 'mmdebstrap'),
  finding('lxd.disk', 'ok', false, '20.0 GiB')
]
const allThere = [
  finding('lxd.packages', 'ok'),
  finding('lxd.daemon', 'ok'),
  finding('lxd.pool', 'ok'),
  finding('lxd.image', 'ok')
]

const survey = (findings: readonly DoctorFinding[], lab: Parameters<typeof planSetup>[2]): Survey => ({
  engine: 'lxd',
  findings,
  plan: planSetup('lxd', findings, lab)
})
const kinds = (findings: readonly DoctorFinding[], lab: Parameters<typeof planSetup>[2]): string[] =>
  planSetup('lxd', findings, lab).map(({ kind }) => kind)

describe('the plan of a setup', () => {
  it('has all steps on an empty machine, and names the packages', () => {
    expect(kinds(nothingThere, 'absent')).toEqual(['packages', 'engine', 'image', 'controllers'])
    expect(planSetup('lxd', nothingThere, 'absent')[0]).toMatchObject({ names: 'lxd lxcfs mmdebstrap' })
    expect(chooseNextStep(survey(nothingThere, 'absent'))).toBe('install')
  })

  it('names the mirror for the image, if that is known', () => {
    const imageOf = (findings: readonly DoctorFinding[]) =>
      planSetup('lxd', findings, 'absent').find(({ kind }) => kind === 'image')
    expect(imageOf([...nothingThere, finding('lxd.mirror', 'warn', false, 'mirror.example')])).toMatchObject({
      from: 'mirror.example'
    })
    expect(imageOf(nothingThere)).not.toHaveProperty('from')
  })

  it('skips an existing image and the programs that build one', () => {
    const findings = [...allThere, finding('lxd.image-tools', 'warn', true, 'mmdebstrap')]
    expect(kinds(findings, 'absent')).toEqual(['controllers'])
    expect(chooseNextStep(survey(findings, 'absent'))).toBe('install')
  })

  it('starts stopped controllers, after the engine if necessary', () => {
    expect(kinds(allThere, 'stopped')).toEqual(['start'])
    expect(kinds(allThere, 'partial')).toEqual(['start'])
    const stopped = [finding('lxd.packages', 'ok'), finding('lxd.daemon', 'error', true, 'lxd')]
    expect(kinds(stopped, 'stopped')).toEqual(['engine', 'start'])
    expect(chooseNextStep(survey(stopped, 'stopped'))).toBe('start')
  })

  it('is empty if the controllers run, whatever else is wrong', () => {
    expect(chooseNextStep(survey(allThere, 'running'))).toBe('ready')
    expect(chooseNextStep(survey([...allThere, finding('lxd.memory', 'error')], 'running'))).toBe('ready')
    expect(chooseNextStep(survey([...allThere, finding('lxd.lxcfs', 'warn', true)], 'running'))).toBe('ready')
  })

  it('waits for problems that only the person can solve', () => {
    expect(chooseNextStep(survey([...allThere, finding('lxd.permission', 'error')], 'stopped'))).toBe('blocked')
    expect(chooseNextStep(survey([finding('lxd.platform', 'error')], 'absent'))).toBe('blocked')
  })

  it('has its own costs for virtual machines', () => {
    const findings = [
      finding('vagrant.packages', 'error', true, 'vagrant'),
      finding('vagrant.libvirt', 'error', true),
      finding('vagrant.box-tools', 'error', true, 'syslinux'),
      finding('vagrant.box', 'warn', false, 'quorate/controller-0123456789ab')
    ]
    const plan = planSetup('vagrant', findings, 'absent')
    expect(plan.map(({ kind }) => kind)).toEqual(['packages', 'engine', 'image', 'controllers'])
    expect(plan[0]).toMatchObject({ names: 'vagrant syslinux', cost: engines.vagrant.costs.packages })
    expect(planSetup('vagrant', [finding('vagrant.box', 'ok')], 'absent').map(({ kind }) => kind)).toEqual([
      'controllers'
    ])
  })
})
