import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderWith } from '../dev/folder.ts'
import { quorate } from '../dev/program.ts'

const samples = 'docs/samples/submissions'

it('regrade and gradebook give the same points, with the exceptions', async () => {
  const folder = folderWith({
    'course.yaml':
      'extends: built-in\nid: openstack-ha\ntitle: HA\nlabs: [memcached]\ngrading: { late: { due: 2020-01-01, perDay: 50 } }',
    'a.yaml':
      '- { student: s1, lab: memcached, due: 2099-01-01, reason: ill }\n- { student: s2, lab: memcached, credit: 18.5, reason: shown }'
  })
  const run = async (command: string) =>
    JSON.parse(
      (
        await quorate([command, samples, '--course', folder, '--adjustments', join(folder, 'a.yaml'), '--json'], {
          QUORATE_HOME: folderWith({})
        })
      ).stdout
    )
  const credits = [{ credit: 9 }, { credit: 18.5 }]
  expect((await run('gradebook')).students).toMatchObject(credits)
  expect((await run('regrade')).submissions).toMatchObject(credits.map((grade) => ({ grade })))
})

it('regrade --verbose shows the evidence and the files of a submission', async () => {
  const { stdout } = await quorate(['regrade', samples, '--verbose'], { QUORATE_HOME: folderWith({}) })
  expect(stdout).toMatch(/Evidence of the checks.*expected.*: \/etc\/memcached.conf\n {2}\| /s)
})
