import { listBrokenOptional, optionalForm } from '../lesson/optional.ts'
import { splitAtVariants, variantForms } from '../lesson/variants.ts'
import type { ReportProblem } from '../load/report-problem.ts'

/** Checks the markers of variants and of optional parts in a lesson. */
export const lintSideTexts = (text: string, file: string, report: ReportProblem): void => {
  const { lines, broken } = splitAtVariants(text)
  for (const line of broken) report({ file, line, column: 1 }, { code: 'prediction-marker', forms: variantForms })
  // With a single name, the learner would have nothing to choose.
  if (new Set(lines.flatMap(({ variant }) => variant ?? [])).size === 1)
    report({ file, line: lines.findIndex(({ isMarker }) => isMarker) + 1, column: 1 }, { code: 'single-variant' })
  for (const line of listBrokenOptional(text))
    report({ file, line, column: 1 }, { code: 'optional-marker', form: optionalForm })
}
