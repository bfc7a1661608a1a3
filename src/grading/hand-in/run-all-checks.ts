import { reportLabs } from '../../checks/judge/report.ts'
import { isOfQuestions } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { recordExperiments } from '../../testbed/checking/evidence.ts'
import { type RunOptions, runExperiments, type SavedState } from '../../testbed/experiment/runner.ts'
import { checkFacts, type FactOptions } from './check-facts.ts'
import type { Examined } from './examine.ts'
import type { SavedForGrade } from './saved-state.ts'

export interface CheckOptions extends FactOptions {
  /** This time is the date of the grade. */
  readonly startedAt: string
  readonly onEvent?: RunOptions['onEvent']
}

/** Runs the checks of facts, and then the experiments. The controllers stay as the experiments leave them. */
export const runAllChecks = async (
  testbed: Testbed,
  options: CheckOptions,
  saved?: SavedForGrade
): Promise<Examined> => {
  const { study, locale, job, onEvent, startedAt } = options
  const labs = options.labs.filter((graded) => !isOfQuestions(graded))
  const facts = saved?.results?.facts ?? (await checkFacts(testbed, { ...options, labs }))
  const localization = new Localization({ messages: await loadMessages(locale), locale, values: study.values })
  const onProgress: SavedState['onProgress'] = (progress) => saved?.storeResults?.({ facts, progress })
  const began = performance.now()
  const { report, results } = await runExperiments(
    testbed,
    { course: study.course, labs, report: facts.report, localization },
    {
      job,
      onEvent,
      ...(saved && {
        saved: { restore: saved.restore, running: saved.running, progress: saved.results?.progress, onProgress }
      })
    }
  )
  return {
    report: reportLabs(report.labs, report.durationMs + performance.now() - began),
    at: startedAt,
    evidence: {
      looks: facts.looks,
      files: facts.files,
      excuses: facts.excuses,
      experiments: recordExperiments(results)
    }
  }
}
