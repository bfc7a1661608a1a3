import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { courseWith, openExam } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { quorate, upUntouched } from '../support/program.ts'

beforeAll(upUntouched)

describe("an exam on a learner's own machine", () => {
  it('starts on fresh controllers, is graded as it was at its end, and gives the homework back', async () => {
    // The journal of the tests' home remembers the exams of earlier runs.
    const id = `exam-${Date.now()}`
    const [course, folder] = [courseWith(openExam('memcached').replace('midterm', id)), folderWith({})]
    const run = (...args: readonly string[]) => quorate(['--course', course, ...args])
    const succeed = async (...args: readonly string[]) => {
      const ran = await run(...args)
      expect(ran, args.join(' ')).toMatchObject({ code: 0 })
      return ran.stdout
    }
    await succeed('exec', 'all', '--', 'touch', '/root/homework')
    await succeed('snapshot', 'save', 'homework')
    await succeed('snapshot', 'restore', 'homework', '--yes')
    const lesson = (await quorate(['read', 'memcached'])).stdout

    expect(await succeed('exam', '--yes')).toContain('60 minutes left')
    expect(await run('exec', 'all', '--', 'test', '-e', '/root/homework')).toMatchObject({ code: 1 })
    expect(await run('snapshot', 'restore', 'homework', '--yes')).toMatchObject({ code: 2 })
    expect(await run('undo', '--yes')).toMatchObject({ code: 2 })
    expect(await succeed('read', 'memcached')).not.toBe(lesson)
    const install =
      'apt-get update -qq; DEBIAN_FRONTEND=noninteractive apt-get install -y -qq memcached; systemctl disable memcached'
    await succeed('exec', 'all', '--', 'sh', '-c', install)

    expect(await succeed('exam', 'end', '--yes')).toContain(`submit ${id}`)
    await succeed('exec', 'all', '--', 'sh', '-c', 'test -e /root/homework && ! command -v memcached')
    expect(await succeed('snapshot', 'list')).toContain('homework')
    expect(await succeed('status')).toContain(`the exam ${id}`)
    expect(await run('destroy')).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(`also removes your work in these workspaces: .*${id}`)
    })
    expect(await run('submit', id, '--student', 'ada', '--out', join(folder, 'ada.quorate'))).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('memcached ran on controller2, but is not enabled')
    })
    const [ada] = JSON.parse(await succeed('gradebook', folder, '--lab', id, '--json')).students
    expect(ada).toMatchObject({ standing: 'graded', possible: 32 })
    expect(ada.credit).toBeGreaterThan(0)
    await succeed('exec', 'all', '--', 'test', '-e', '/root/homework')
    await succeed('snapshot', 'delete', 'homework', '--yes')
    await succeed('snapshot', 'delete', id, '--workspace', '--yes')
  })
})
