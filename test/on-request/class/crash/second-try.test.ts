import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { allowSeats, listenOnLoopback, newInstructor, newToken } from '../../../class/instructor.ts'
import { writeSmallCourse } from './crash.ts'

it('class grade restores its copy for the second try of an experiment', async () => {
  const steps = [
    { says: 'The first try has left nothing', run: 'mkdir /root/tried' },
    { says: 'This step passes', run: 'false' }
  ]
  await allowSeats(3)
  const stopListening = await listenOnLoopback()
  const instructor = await newInstructor('second-try', (folder) => writeSmallCourse(folder, 1, {}, steps))
  onTestFinished(async () => void (await instructor.remove().then(stopListening)))
  await instructor.succeed(
    'class',
    'create',
    'ada',
    '--memory',
    '1',
    '--first-port',
    '22601',
    '--server',
    await newToken()
  )
  await instructor.succeed('class', 'open')
  const { stderr } = await instructor.succeed(
    'class',
    'grade',
    '--lab',
    'small',
    '--out',
    join(instructor.folder, 'submissions')
  )
  expect(stderr).toMatch(/one more try.*FAILED {2}small.fenced\nada: +[^\n]*needed: This step passes/s)
})
