import type { Report } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import type { Clock, SettleOptions } from '../../checks/judge/retry.ts'
import { type CheckRun, runChecks } from '../../checks/judge/run.ts'
import type { CourseLab } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import { getHostSlowness } from '../../engines/host-slowness.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Locale } from '../../i18n/messages.ts'
import { listLinesOfWorkspace } from '../../progress/journal/attempts.ts'
import { readAllLines } from '../../progress/journal/journal.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { FactsReader, type RecordedProbeRun } from '../inspect/facts-reader.ts'
import { createLimitExtender, estimateCrowding } from '../inspect/longer-limits.ts'
import { measureSpeed } from '../inspect/speed.ts'
import { findRecovery } from './recovery.ts'

/** A checker runs checks on the real controllers, over channels that stay open between runs. */
export interface Checker extends Disposable {
  /**
   * Runs the checks of labs once, or with `settle` again while a system that has just changed may still become right. A
   * machine that does not answer gives the outcome `error` within seconds, not an exception.
   */
  check(
    labs: readonly CourseLab[],
    options: {
      readonly settle: boolean | Pick<SettleOptions, 'isEnough' | 'patience'>
      readonly signal: AbortSignal
      /** This callback reports that the checks run again. */
      readonly report?: Report
      /** This callback gets the report so far, before the checks run again. */
      readonly onWait?: (report: CheckReport) => unknown
      readonly onLab?: CheckRun['onLab']
      /** Without this function, experiments are left out. */
      readonly experiments?: CheckRun['experiments']
      /** This callback gets the output of the controllers after each probe run. */
      readonly onProbeRun?: ((probeRun: RecordedProbeRun) => void) | undefined
    }
  ): Promise<CheckReport>
  readonly askOpen: FactsReader['askOpen']
}

export const clock: Clock = {
  now: () => performance.now(),
  sleep: pause
}

/** A learner who looks on waits this long. `check --watch` is the way to wait longer. */
export const forLearner = { patience: 30_000 } as const

/** Makes the function that gives late controllers another try, with longer time limits. */
export const makeLimitExtender = (testbed: Testbed, reader: FactsReader, labs: number): SettleOptions['extendLimits'] =>
  createLimitExtender(reader, labs, {
    ofHost: getHostSlowness,
    ofControllers: async () => (await measureSpeed(testbed))?.slowness
  })

export const openChecker = (testbed: Testbed, study: Study, locale: Locale): Checker => {
  const reader = new FactsReader(testbed.controllers, getSlowness(testbed))
  return {
    check: async (labs, { settle, signal, report, onWait, onLab, experiments, onProbeRun }) => {
      const slowness = getSlowness(testbed)
      // With the limits for one lab, a slow machine would miss a limit, and all controllers would be asked twice.
      reader.slowness = slowness * estimateCrowding(labs.length)
      const asked = new Set<string>()
      return runChecks({
        course: study.course,
        labs,
        localization: new Localization({ messages: await loadMessages(locale), locale, values: study.values }),
        collect: async (wanted) => {
          if (wanted.facts.some((fact) => asked.has(fact))) report?.({ step: 'check-again' })
          for (const fact of wanted.facts) asked.add(fact)
          const probeRun = await reader.probe(wanted)
          onProbeRun?.(probeRun.recorded)
          return probeRun
        },
        extendLimits: makeLimitExtender(testbed, reader, labs.length),
        clock,
        signal,
        onWait,
        onLab,
        recovery: findRecovery(
          listLinesOfWorkspace(testbed.manifest.workspace, await readAllLines(testbed.home)),
          labs,
          slowness,
          Date.now()
        ),
        ...(settle === false ? {} : { settle: { slowness, ...(settle === true ? {} : settle) } }),
        experiments
      })
    },
    askOpen: (...query) => reader.askOpen(...query),
    [Symbol.dispose]: () => reader[Symbol.dispose]()
  }
}
