// Crashes each command once at every call that changes something on the engine. `QUORATE_CRASH_STEP=5` takes every fifth call,
// and `QUORATE_CRASH_FIRST=17` goes on at that one.

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { rootFolder } from '../../../../src/base/root.ts'
import { quoteShellWord } from '../../../../src/base/text/shell-word.ts'
import { findFreePrefix } from '../../../../src/testbed/machines/addresses.ts'
import {
  allowSeats,
  type Desk,
  type Instructor,
  listenOnLoopback,
  newInstructor,
  newToken
} from '../../../class/instructor.ts'
import { crashAt, crashOf, draw, examId, fullPoints, work, writeSmallCourse } from './crash.ts'
import { inventoryOf } from './in-class.ts'
import { callsOf, learnerWith } from './own-machine.ts'

const step = Number(process.env['QUORATE_CRASH_STEP'] ?? 1)

/** More than any of the commands has calls. */
const exams = 120

/** A slow machine needs minutes for each call. */
const timeout = 8 * 3_600_000

/** Crashes at one call after the other, until the command ends without having made that call. @returns the number of that call */
const atEachCall = async (name: string, crash: (at: number) => Promise<string | undefined>): Promise<number> => {
  for (let at = Number(process.env['QUORATE_CRASH_FIRST'] ?? draw(name, step)); ; at += step) {
    const call = await crash(at)
    process.stdout.write(`${name}, call ${at}: ${call ?? 'the command makes fewer'}\n`)
    if (call === undefined) return at
  }
}

describe("on a learner's own machine, the homework and the exam outlive a crash at any call", { timeout }, () => {
  const folder = join(rootFolder, '.cache', 'crash-own')
  const learner = learnerWith(folder, { QUORATE_HOME: join(folder, 'home') })
  const isLast = (beyond: number, calls: number): boolean => calls < beyond && calls >= beyond - step
  beforeAll(async () => {
    writeSmallCourse(join(folder, 'course'), exams)
    await learner.succeed('up', '--prefix', findFreePrefix('10.84'))
    await learner.doHomework()
  })
  afterAll(async () => {
    await learner.succeed('destroy')
    rmSync(folder, { recursive: true })
  })

  it('of submit', async () => {
    expect(isLast(await atEachCall('submit', learner.crashSubmit), callsOf.submit)).toBe(true)
  })

  it('of exam and exam end', async () => {
    await atEachCall('exam, and its end', async (at) => {
      const { begin, end } = await learner.crashExam(at, at)
      expect([begin !== undefined, end !== undefined]).toEqual([at <= callsOf.exam, at <= callsOf['exam end']])
      return begin && `${begin}; ${end ?? '-'}`
    })
  })
})

describe('in a class, the homework and the exam outlive a crash at any call', { timeout }, () => {
  let instructor: Instructor
  let desk: Desk
  let stopListening: () => Promise<unknown>
  let inventory: readonly string[]
  let held = 0
  const onAll = async (script: string): Promise<void> => {
    expect(await desk(`quorate exec all -- sh -ec ${quoteShellWord(script)}`)).toMatchObject({ code: 0 })
  }
  const crash = async (args: readonly string[], at: number) =>
    crashOf(await instructor.crash(crashAt(at), ...args).done)
  const grade = (lab: string) => ['class', 'grade', '--lab', lab, '--out', join(instructor.folder, 'submissions')]
  const expectWhole = async (lab: string): Promise<void> => {
    await onAll('test -e /root/homework; systemctl is-active worker')
    expect((await instructor.succeed(...grade(lab))).stderr).toContain(`ada: ${fullPoints} of ${fullPoints} points\n`)
    expect(await inventoryOf(instructor)).toEqual(inventory)
  }

  /** @param at without a call of that number, nothing crashes */
  const holdExam = async (at: number): Promise<string | undefined> => {
    held += 1
    const command = ['class', 'exam', examId(held)]
    const holding = crash(command, at).then(async (call) => {
      if (call !== undefined) await instructor.succeed(...command)
      return call
    })
    const taking = async (): Promise<void> => {
      const begun = async () => expect(await instructor.onExamDesk('ada', 'quorate exam --yes')).toContain('is running')
      await vi.waitFor(begun, { timeout: 1_800_000, interval: 3000 })
      await instructor.onExamDesk(
        'ada',
        `quorate exec all -- sh -ec ${quoteShellWord(`test ! -e /root/homework\n${work}`)}`
      )
      // The desk may end this program, as it ends all programs of the learner.
      await instructor.onExamDesk('ada', 'quorate exam end --yes || true')
    }
    const [call] = await Promise.all([holding, taking()])
    return call
  }

  beforeAll(async () => {
    await allowSeats(2)
    stopListening = await listenOnLoopback()
    instructor = await newInstructor('crash-class', (course) => writeSmallCourse(course, exams))
    const small = ['--memory', '1', '--first-port', '22401']
    await instructor.succeed('class', 'create', 'ada', ...small, '--server', await newToken({}, 'quorate-crash'))
    await instructor.succeed('class', 'open')
    desk = await instructor.deskOf('ada')
    await onAll(`touch /root/homework\n${work}`)
    inventory = await inventoryOf(instructor)
  })
  afterAll(async () => {
    await instructor?.remove()
    await stopListening?.()
  })

  it('of class exam', async () => {
    await atEachCall('class exam', async (at) => {
      const call = await holdExam(at)
      await expectWhole(examId(held))
      return call
    })
  })

  it.each(['the homework', 'an exam'])('of class grade, for %s', async (what) => {
    if (what === 'an exam' && held === 0) await holdExam(0)
    const lab = what === 'an exam' ? examId(held) : 'small'
    await atEachCall(`class grade of ${what}`, async (at) => {
      const call = await crash(grade(lab), at)
      await expectWhole(lab)
      return call
    })
  })
})
