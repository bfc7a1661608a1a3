import { describe, expect, it } from 'vitest'
import { labRecordingSchema } from '../../src/authoring/proofs/recording/format.ts'
import { isOfQuestions } from '../../src/course/course.ts'
import { readLessonText } from '../../src/course/lesson/lesson.ts'
import { estimateMinutes } from '../../src/course/lesson/minutes.ts'
import { getLabRecordingsFolder, listRecordingNames, readRecording } from '../../src/course/recordings.ts'
import type { Question } from '../../src/course/schema/question.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const text = { en: 'Text', 'zh-CN': '文字' }
const guess: Question = { id: 'guess', points: 0, kind: 'choice', question: text, choices: [] }
const words = (count: number): string => 'word '.repeat(count)
const estimate = (...lines: readonly string[]): number => estimateMinutes(lines.join('\n'), [], 0)

describe('the minutes of a lesson', () => {
  it('add the reading, the questions and the recorded run', () =>
    expect(estimateMinutes(words(240), [guess], 300_000)).toBe(2 + 2 + 5))

  it.each([
    ['a block', ['~~~sh', ':', '~~~'], 1],
    ['a block with a gap', ['~~~sh', '[?ls?]', '~~~'], 3],
    ['a block that the learner writes', ['~~~sh hint', words(600), '~~~'], 3]
  ])('count %s', (_, lines, minutes) => expect(estimate(...lines)).toBeCloseTo(minutes, 1))

  it('leave out the later variants', () =>
    expect(estimate('<!-- variant a -->', words(120), '<!-- variant b -->', words(600), '<!-- end variants -->')).toBe(
      1
    ))

  it('leave out an optional topic with its prediction', () => {
    const lesson = ['## Side', '<!-- optional -->', '<!-- predict guess -->', words(600)].join('\n')
    expect(estimateMinutes(lesson, [guess], 0)).toBeCloseTo(0, 1)
  })
})

const course = await loadSharedCourse('labs')

describe.each(course.labs)('the lab $id', (lab) => {
  it('states the minutes of its lesson, unless that lesson has no commands to record', async () => {
    const folder = getLabRecordingsFolder(course, 13, lab.id)
    const isRecorded = (await listRecordingNames(folder)).includes('lesson')
    if (!isRecorded && !isOfQuestions(lab)) return expect(['capstone', 'takeover']).toContain(lab.id)
    const run = isRecorded ? await readRecording(folder, 'lesson', labRecordingSchema) : undefined
    const minutes = estimateMinutes(await readLessonText(lab, 'en'), lab.quiz, run?.tookMs ?? 0)
    // The next recording takes a little more or less time, and that should not change the docs.
    const advice = `write minutes: ${Math.round(minutes / 5) * 5}`
    expect(Math.abs(lab.minutes - minutes), advice).toBeLessThanOrEqual(5)
  })
})
