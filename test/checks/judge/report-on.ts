import { diagnoseFailures } from '../../../src/checks/judge/diagnose.ts'
import { collectErrorOutput } from '../../../src/checks/judge/error-output.ts'
import { type ClusterFacts, evaluateChecks } from '../../../src/checks/judge/evaluate.ts'
import type { CheckReport } from '../../../src/checks/judge/outcome.ts'
import { reportLab, reportLabs } from '../../../src/checks/judge/report.ts'
import { listFactChecks } from '../../../src/course/course.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { Localization } from '../../../src/course/localization.ts'
import { getTopologyVariables } from '../../../src/course/variables.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { topology } from '../../probes/recorded.ts'

const values = { ...getTopologyVariables(topology), memory: 160, colour: 'red', secret: 'x' }
export const english = new Localization({ messages: en, locale: 'en', values })
export const chinese = new Localization({ messages: zhCN, locale: 'zh-CN', values })

export const course = await loadCourse('test/fixtures/courses/small')

/** The report on the second lab of the small course, whose checks see these facts. */
export const reportOn = (facts: ClusterFacts, localization = english): CheckReport => {
  const lab = course.labs[1]
  if (lab === undefined) throw new Error('fixture')
  const judgements = evaluateChecks(listFactChecks(lab), facts, values)
  const causes = diagnoseFailures(judgements, course.diagnoses, facts, values)
  const errorOutput = collectErrorOutput(judgements, facts)
  const judged = judgements.map((judgement) => ({
    judgement,
    durationMs: 12.3,
    causes: causes.get(judgement) ?? [],
    errorOutput: errorOutput.get(judgement) ?? []
  }))
  return reportLabs([reportLab(lab, judged, localization)], 99.6)
}
