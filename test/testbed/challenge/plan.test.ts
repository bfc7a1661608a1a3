import { describe, expect, it } from 'vitest'
import { listComplaints } from '../../../src/course/challenge/repairs.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import { planChallenge, readPlannedSheet } from '../../../src/testbed/challenge/plan.ts'
import { folderWith } from '../../support/folder.ts'

const planFor = async (kind: 'build' | 'repair') => {
  const study = await openStudy(locateHome({ QUORATE_HOME: folderWith({}) }), 'labs')
  const plan = planChallenge(study, { lab: 'galera', kind }, false)
  return { plan, sheet: await readPlannedSheet(plan, { locale: 'en', messages: en }) }
}

describe('the sheet that shows while the controllers are prepared', () => {
  it('has the complaint about the mistakes that a repair tries first', async () => {
    const { plan, sheet } = await planFor('repair')
    const [complaint] = listComplaints(plan.draws[0] ?? [])
    expect(sheet).toContain(en.challenge.complaint.title)
    expect(sheet).toContain(complaint?.complaint.en.trim().split('{{')[0])
  })

  it('has no complaint in a build', async () =>
    expect((await planFor('build')).sheet).not.toContain(en.challenge.complaint.title))
})
