import { expect, it } from 'vitest'
import { reportExperiment } from '../../../src/checks/judge/report.ts'
import { summarizeFailure } from '../../../src/checks/wording/failure.ts'
import { isExperiment } from '../../../src/course/course.ts'
import { Localization } from '../../../src/course/localization.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

it('a failed step is told in a sentence, which names its controller once and no exception of Python', async () => {
  const lab = (await loadSharedCourse('labs')).labs.find(({ id }) => id === 'rabbitmq')!
  const check = lab.checks.filter(isExperiment).find(({ id }) => id === 'leader-loss')!
  const printed = 'controller2: ValueError 0 of 100 messages in quorate.copied'
  const results = [{ node: 'controller2', exitCode: 1, stdout: printed, printed }] as const
  const end = { kind: 'failed', says: check.title, script: '', stepsPassed: 5, results } as const
  const language = new Localization({ messages: en, locale: 'en', values: {} })
  const result = reportExperiment(lab, { judgement: { check, outcome: 'fail', end }, durationMs: 1 }, language)
  expect(summarizeFailure(result, language)).toMatch(/^The step did not pass on controller2: 0 of 100 messages in/)
})
