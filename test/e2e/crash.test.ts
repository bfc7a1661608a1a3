// A sample of the crash tests. `class.test.ts` has one for classes, and `npm run test:class` runs all.

import { join } from 'node:path'
import { expect, it } from 'vitest'
import { draw, writeSmallCourse } from '../on-request/class/crash/crash.ts'
import { callsOf, learnerWith } from '../on-request/class/crash/own-machine.ts'
import { folderWith } from '../support/folder.ts'
import { testHome, upUntouched } from '../support/program.ts'

it('homework and exam outlive a crash of submit, exam and exam end', async () => {
  await upUntouched()
  const folder = folderWith({})
  // The journal of the tests' home remembers the exams of earlier runs.
  writeSmallCourse(join(folder, 'course'), 1, { id: `exam-${Date.now()}` })
  const learner = learnerWith(folder, { QUORATE_HOME: testHome })
  const at = (command: keyof typeof callsOf): number => draw(command, callsOf[command])
  await learner.doHomework()
  expect(await learner.crashSubmit(at('submit'))).toBeDefined()
  expect(await learner.crashExam(at('exam'), at('exam end'))).toEqual({
    begin: expect.any(String),
    end: expect.any(String)
  })
})
