// A server of its own, because a full pool would break every other test.

import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import {
  allowSeats,
  type Instructor,
  installMemcached,
  lxc,
  newInstructor,
  newToken
} from '../../../class/instructor.ts'
import { inMinutes } from '../../../course/with-grading.ts'
import { quorate } from '../../../support/program.ts'
import { startDaemons } from './members.ts'

let server: Awaited<ReturnType<typeof startDaemons>>
let instructor: Instructor

beforeAll(async () => {
  await allowSeats(2)
  instructor = await newInstructor('small-pool-class')
  server = await startDaemons(['m1'], 'single')
})

afterAll(async () => {
  await server?.stop()
  await instructor?.remove()
})

const until = (isSo: () => Promise<unknown>) => vi.waitFor(isSo, { timeout: 300_000, interval: 2000 })

it('a pool that runs full during an exam freezes nobody, and the exam is saved when the pool has grown', async () => {
  const there = server.environmentOf('m1')
  await lxc(['storage', 'create', 'quorate', 'btrfs', 'size=4GiB', 'user.quorate=true'], there)
  const exam = `{ id: midterm, labs: [first], opens: ${inMinutes(-1)}, closes: ${inMinutes(60)}, minutes: 30 }`
  appendFileSync(join(instructor.course, 'course.yaml'), `grading: { exams: [${exam}] }\n`)
  await instructor.succeed('class', 'create', 'ada', '--disk', '2', '--server', await newToken(there))
  const inPool = (script: string) => {
    const whole = `cd ${join(there.LXD_DIR, 'storage-pools', 'quorate')} && mountpoint -q . && { ${script}; sync -f .; true; }`
    return execa('nsenter', ['--mount', `--target=${server.pidOf('m1')}`, 'sh', '-c', whole])
  }
  await inPool('fallocate -l 1G other')
  expect(await instructor.json('class', 'add', 'bo')).toMatchObject({ error: { code: 'class-full' } })
  expect(await instructor.json('class', 'exam', 'midterm')).toMatchObject({ error: { code: 'class-exam-no-room' } })
  expect((await instructor.json('class')).warnings).toContainEqual(expect.stringContaining('is filling up'))

  const holding = instructor.start('class', 'exam', 'midterm', '--disk', '0.1')
  const desk = (script: string) => instructor.onExamDesk('ada', script, there)
  await until(async () => expect(await desk('quorate exam --yes')).toContain('is running'))
  await desk(installMemcached)
  // The desk cannot note a hand-in on a full disk, so the saving has to wait for the filling.
  holding.child.kill('SIGSTOP')
  await desk(
    'quorate exam end --yes || true; until grep -q exam-ended .local/share/quorate/journal.jsonl; do sleep 1; done'
  )
  // The space of a deleted volume comes back later, and would be enough for the exam.
  await inPool('btrfs subvolume sync .')
  // The pool compresses, so zeros would not fill it.
  await inPool(`while fallocate -l 16M "$(mktemp -p .)"; do :; done; cat /dev/urandom >rest
    head -c 1G /dev/urandom | split -a 6 -b 2000 - small`)
  holding.child.kill('SIGCONT')
  expect(await holding.done).toMatchObject({ code: 3, stderr: expect.stringContaining('is not saved yet') })

  expect(await quorate(['doctor', '--fix', '--yes'], { ...instructor.environment, ...there })).toMatchObject({
    code: 0
  })
  await instructor.succeed('class', 'exam', 'midterm')
  const graded = await instructor.succeed(
    'class',
    'grade',
    '--lab',
    'midterm',
    '--out',
    join(instructor.folder, 'submissions')
  )
  expect(graded.stderr).toContain('ada: 2 of 3')
  expect((await instructor.json('class')).warnings).toEqual([])
})
