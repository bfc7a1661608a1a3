import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { selectParts } from '../../src/course/grading/parts.ts'
import { describeOpenPoints } from '../../src/grading/hand-in/open-points.ts'
import { en } from '../../src/i18n/en/index.ts'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { openStudy, requireCourseLab } from '../../src/progress/study/study.ts'

it('before a hand-in, each missing point is either open or was given away to the reference solution', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'open-points-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const home = locateHome({ QUORATE_HOME: folder })
  const describe = async () => {
    const study = await openStudy(home, 'labs')
    return describeOpenPoints(
      {
        study,
        parts: selectParts(study.course.parts, ['memcached']),
        labs: [requireCourseLab(study.course, 'memcached')],
        isWhole: false
      },
      en
    )
  }
  expect(await describe()).toContain('  memcached: 22 for checks, 2 for experiments, 8 for unanswered questions')
  await appendJournal(home, { event: 'solved', lab: 'memcached', task: 'install' })
  expect((await describe()).slice(0, 4)).toEqual([
    'By the last checks, these labs have 0 of 32 points.',
    'Tasks that the reference solution has done give no credit. They have 3 points.',
    'Points that are still open:',
    '  memcached: 19 for checks, 2 for experiments, 8 for unanswered questions'
  ])
})
