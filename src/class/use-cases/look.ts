// The checks of this module only read. They run no experiment, take no lock, and do not complete the unfinished work
// of another command.

import { pause } from '../../base/pause.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { isOfQuestions } from '../../course/course.ts'
import type { Locale } from '../../i18n/locales.ts'
import { getTestbedIdentity } from '../../progress/store/manifest.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { openStudy } from '../../progress/study/study.ts'
import { openChecker } from '../../testbed/checking/checker.ts'
import { openDifferenceFinder } from '../../testbed/explaining/differences.ts'
import { requireManifest } from '../../testbed/machines/require-manifest.ts'
import { requireRunningDesk } from '../acts.ts'
import type { ClassMember } from '../store.ts'
import { type Visit, visitLearner } from '../visit.ts'
import { atSeat, type ClassWork } from '../work.ts'

/** While the instructor looks at a lab, the runs of its checks have this pause between them, in milliseconds. */
const checkPause = 10_000

export interface LabLook {
  readonly study: Study
  /** A lab that has only questions has no report. */
  readonly report: CheckReport | undefined
  /** The learner has let Quorate solve these tasks. */
  readonly solved: readonly string[]
}

export interface Looking extends Pick<Visit, 'context' | 'announcement'> {
  readonly locale: Locale
}

/** Runs the checks of the lab that a learner has open, as long as `show` returns true. */
export const checkOpenLab = (
  work: ClassWork,
  learner: ClassMember,
  { context, announcement, locale }: Looking,
  show: (look: LabLook) => boolean
): Promise<void> =>
  atSeat(work, learner.seat, async (seat) => {
    const { signal } = work.job
    await requireRunningDesk(seat, learner)
    await visitLearner({ seat, learner, context, announcement }, async (lab) => {
      const [study, manifest] = await Promise.all([openStudy(lab.home, lab.courseFolder), requireManifest(lab)])
      const labs = [study.current]
      if (isOfQuestions(study.current)) return void show({ study, report: undefined, solved: [] })
      using controllers = await (await lab.connect(manifest.engine)).controllers(getTestbedIdentity(manifest))
      const open = { home: lab.home, manifest, controllers }
      const solved = study.progress.get(study.current.id)?.solved ?? []
      const tasks = study.current.tasks.map(({ id }) => id).filter((id) => solved.includes(id))
      using checker = openChecker(open, study, locale)
      const differences = openDifferenceFinder(open, study)
      for (;;) {
        const report = await differences.explain(await checker.check(labs, { settle: false, signal }))
        if (!show({ study, report, solved: tasks })) return
        await pause(checkPause, signal)
      }
    })
  })
