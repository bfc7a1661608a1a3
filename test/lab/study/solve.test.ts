import { describe, expect, it } from 'vitest'
import { loadCourse } from '../../../src/course/loader.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { homeOf } from '../../../src/lab/store/home.ts'
import { readJournal } from '../../../src/lab/store/journal.ts'
import { identityOf, newRecord } from '../../../src/lab/store/record.ts'
import { solveForLearner } from '../../../src/lab/study/solve.ts'
import { requireCourseLab } from '../../../src/lab/study/study.ts'
import { silentJob } from '../../dev/debian.ts'
import { folderWith } from '../../dev/folder.ts'
import { Machines } from '../refusing.ts'

const course = await loadCourse('labs')

describe('a solution that runs out of time in its second task', () => {
  it('says so, and is journalled for both tasks, so that neither earns points', async () => {
    const [home, record] = [homeOf({ QUORATE_HOME: folderWith({}) }), newRecord('lxd', '10.77')]
    const identity = identityOf(record)
    const exec = async (_node: string, command: readonly string[]) => ({
      exitCode: command.at(-1) === '02-address.sh' ? 124 : 0,
      stdout: '',
      stderr: ''
    })
    const open = { home, record, controllers: { ...new Machines().bound(identity), exec } }
    const lab = requireCourseLab(course, 'memcached')
    const values = drawValues(course.file.variables, 'seed', identity.topology)
    await expect(solveForLearner(open, lab, values, silentJob, { onTask: () => undefined })).rejects.toThrow(
      'script-too-slow'
    )
    expect(await readJournal(home)).toMatchObject(
      lab.tasks.slice(0, 2).map(({ id }) => ({ event: 'solved', task: id }))
    )
  })
})
