import { assert } from 'vitest'
import { isExperiment } from '../../../src/course/course.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { Home } from '../../../src/progress/store/home.ts'
import { listOwnParts } from '../../../src/progress/study/own-parts.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { drawLabList } from '../../../src/tui/course/course-rows.ts'
import { extractKnown, groupChecks, listEntries } from '../../../src/tui/lab/checklist.ts'

/** The header of a lab, its list of tasks and its row in the list of labs tell the same, even before the next run of its checks. */
export const assertScreensAgree = async (home: Home, courseFolder: string) => {
  const study = await openStudy(home, courseFolder)
  const { rows } = drawLabList(
    { study, parts: listOwnParts(study), chosen: 0 },
    { messages: en, locale: 'en' },
    100,
    createPaint(false, true)
  )
  for (const lab of study.course.labs) {
    const row = rows.find((text) => text.includes(lab.title.en))
    const progress = study.progress.get(lab.id)!
    const entries = listEntries(groupChecks(lab, [], 'en', study.values, extractKnown(lab, progress)))
    const ticked = entries.flatMap(({ definition, outcome }) => (outcome === 'pass' ? definition : []))
    const points = ticked.reduce((sum, check) => sum + (progress.solved.includes(check.task) ? 0 : check.points), 0)
    assert.equal(progress.pointsNow, points, `the header of ${lab.id} does not count the ticked checks`)
    assert.include(row, ` ${points}/${lab.points} `, 'the list of labs has other points')
    if (row?.includes('✔'))
      assert.includeMembers(
        ticked,
        lab.checks.filter((check) => !isExperiment(check)),
        `${lab.id} is ticked, and a check is not`
      )
  }
}
