import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { type CourseLab, isExperiment } from '../../src/course/course.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { listCheckServices, listStepServices } from '../../src/course/used-services.ts'
import { folderWith } from '../support/folder.ts'
import { loadSharedCourse } from '../support/shared-course.ts'
import { inExam } from './with-grading.ts'

const builtIn = await loadSharedCourse('labs')

const servicesOf = (labs: readonly CourseLab[], id: string) => {
  const check = labs.flatMap((lab) => lab.checks.filter((own) => `${lab.id}.${own.id}` === id))[0]
  if (check === undefined) throw new Error(`There is no check ${id}`)
  return isExperiment(check) ? listStepServices(check, check.experiment) : listCheckServices(check)
}

const loadWith = (check: object) => {
  const checks = [{ id: 'own', task: 'work', title: 'It works', why: 'It must.', points: 1, ...check }]
  const tasks = [{ id: 'work', title: 'Work' }]
  return loadCourse(
    folderWith({
      'course.yaml': stringify({ id: 'web', title: 'Web', languages: ['en'], labs: ['web'] }),
      '01-web/lab.yaml': stringify({ id: 'web', title: 'Web', summary: 'Web', minutes: 5, points: 1, tasks, checks })
    })
  )
}

describe('the services of the lab host that a check uses', () => {
  const script = (run: string) => ({ tier: 'service', run, expect: { 'run.exitCode': 0 } })
  const experiment = (run: string) => ({ tier: 'experiment', experiment: [{ says: 'It runs', run }] })

  it.each([
    ['a check that declares one', { ...script('true'), uses: ['strip'] }, ['strip']],
    ['an experiment that declares one', { ...experiment('true'), uses: ['strip'] }, ['strip']],
    ['a script that names a port', script('curl {{labHost}}:{{storePort}}'), ['store']],
    ['a step that names a port', experiment('curl {{labHost}}:{{ pagerPort }}'), ['pager']],
    ['a check that does neither', { tier: 'service', expect: { 'chrony.leap': 'normal' } }, []]
  ])('are known for %s', async (_, check, services) => {
    expect(servicesOf((await loadWith(check)).labs, 'web.own')).toEqual(services)
  })

  it('have to exist', async () => {
    await expect(loadWith({ ...script('true'), uses: ['printer'] })).rejects.toMatchObject({ code: 'course-broken' })
  })

  it.each(['strip-works', 'power-fails', 'hangs'])('include the power strip in power.%s', (id) => {
    expect(servicesOf(builtIn.labs, `power.${id}`)).toContain('strip')
  })

  it('include those of the labs below an experiment, also in an exam', () => {
    expect(servicesOf(builtIn.labs, 'haproxy.api-goes-on')).toEqual(['bmc'])
    expect(servicesOf(inExam(builtIn, { labs: ['haproxy'] }).labs, 'haproxy.api-goes-on')).toEqual(['bmc'])
  })
})
