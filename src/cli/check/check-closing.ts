// This module formats the last line of `check`, which names the most helpful next step.

import { rankFindings, ranksAtLeast } from '../../checks/causes/rank.ts'
import type { CheckReport, CheckResult } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import { findStanding } from '../../progress/study/standing.ts'
import { hasFailed } from './check-rows.ts'
import { findShownCheck } from './check-screen.ts'
import type { Progress, TextContext } from './check-text.ts'

/** Lists the signs that systems are still changing, without repeating a text. */
const listProgress = (checks: readonly CheckResult[]): readonly string[] => {
  const all = checks.flatMap(({ underWay }) => underWay ?? [])
  const signs = all.filter(({ kind }) => kind !== 'time-left' && kind !== 'change')
  return [
    ...new Set((signs.length > 0 ? signs : all.filter(({ kind }) => kind === 'change')).map(({ message }) => message))
  ]
}

/** Says what the checks wait for, and how long. @param patience in ms, from the start of the checks */
export const formatWaiting = (
  { messages: { check } }: TextContext,
  sofar: CheckReport,
  patience: number
): string | undefined => {
  const reasons = listProgress(sofar.labs.flatMap(({ checks }) => checks))
  const seconds = Math.max(1, Math.round((patience - sofar.durationMs) / 1000))
  return reasons.length === 0 ? undefined : check.progress.waiting({ reasons: check.statements(reasons), seconds })
}

interface Situation {
  readonly labs: readonly CourseLab[]
  readonly study?: Progress | undefined
  readonly isOverloaded?: boolean
}

export const formatClosing = (
  context: TextContext,
  report: CheckReport,
  { labs, study, isOverloaded }: Situation
): string | undefined => {
  const { check: words, cli, lab: ofLab } = context.messages
  const shown = findShownCheck(report.labs.flatMap(({ checks }) => checks))
  const result = report.labs.find(({ checks }) => shown && checks.includes(shown)) ?? report.labs.at(-1)
  const lab = labs.find(({ id }) => id === result?.id)
  if (result === undefined || lab === undefined) return undefined
  if (shown && hasFailed(shown)) {
    const { underWay } = shown
    // A wrong line stays wrong, even after more time or on a machine with less load.
    const hasMistake = rankFindings(shown).some((finding) => ranksAtLeast(finding, 'difference'))
    if (isOverloaded && shown.outcome === 'error') return ofLab.overloaded
    if (underWay && !hasMistake) {
      const why = underWay.kind === 'time-left' ? underWay.message : words.progress.still(underWay.message)
      return cli.sentences([why, words.progress.longer(lab.id)])
    }
    if (isOverloaded && !hasMistake) return ofLab.overloaded
    return context.verbose ? undefined : cli.check.everything(lab.id)
  }
  if (result.outcome !== 'pass') return cli.check.readLesson(lab.id)
  const left = study && findStanding(study, lab, result).left
  const kind = (['experiments', 'questions'] as const).find((name) => left?.[name])
  return left && kind && words.report.left[kind]({ points: left[kind], lab: lab.id })
}
