// This module applies the scope and the lifts of `findingRules` to the files of one student.

import { getPartId } from '../../course/grading/parts.ts'
import type { Adjustment, SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { LabGrade } from '../../progress/score/grade.ts'
import { getFindingRule, getWeight, isAccepted, type Lift, settleDoubt } from '../finding.ts'
import { findGivenCredit, isExcused } from './adjustments.ts'
import { type Counts, findCountedResult, type GradedFile, listCandidates, listResults } from './counted.ts'

export interface CountingRules {
  readonly counts?: Counts | undefined
  readonly hintCost?: number | undefined
}

export interface StudentWork extends CountingRules {
  readonly files: readonly GradedFile[]
  /** The instructor asks for these labs. */
  readonly labs: readonly string[]
  readonly adjustments: readonly Adjustment[]
}

type FileWithFindings = GradedFile & { readonly findings: readonly SubmissionFinding[] }

export const lacksVerdicts = ({ code, settled }: SubmissionFinding): boolean =>
  getFindingRule(code).scope === 'verdicts' && !(settled && code === 'edited-item')

/** Lists the labs that a finding names. */
const labsIn = (finding: SubmissionFinding, hintCost = 0): readonly string[] | undefined => {
  if ('checks' in finding) return finding.checks.map(getPartId)
  if ('item' in finding) return [getPartId(finding.to ?? finding.item)]
  if (!('events' in finding)) return undefined
  return finding.events.filter(({ kind }) => kind !== 'hint' || hintCost > 0).map(({ lab }) => lab)
}

const listGaps = ({ regraded }: GradedFile, lab: string): readonly SubmissionFinding[] =>
  regraded.findings.filter((finding) => lacksVerdicts(finding) && labsIn(finding)?.includes(lab))

/** Returns the most credit that a result could have with all verdicts. After an edit, that may be all points. */
const highestCreditOf = (file: GradedFile, { id, credit, possible, items }: LabGrade): number => {
  if (listGaps(file, id).some(({ code }) => code === 'edited-item')) return possible
  const undecided = items.filter(({ outcome }) => outcome === 'error' || outcome === 'blocked')
  return undecided.reduce((sum, item) => sum + item.possible, credit)
}

/** Tells whether the grade waits for the verdicts that a file lacks in a lab. */
const waitsForVerdicts = (work: StudentWork, file: GradedFile, lab: string): boolean => {
  const results = listResults(work.files, lab)
  const place = results.findIndex(({ source }) => source === file)
  const [own, counted] = [results[place], findCountedResult(work.files, lab, work.counts)]
  if (own === undefined || counted === undefined) return false
  // A newer, complete result settles the lab, even if it is not the best.
  if (results.slice(0, place).some(({ source }) => listGaps(source, lab).length === 0)) return false
  if (counted.source === file) return true
  return listCandidates(results, work.counts).includes(own) && highestCreditOf(file, own.lab) > counted.lab.credit
}

const lifts: Record<Lift, (work: StudentWork, file: FileWithFindings, lab: string) => boolean> = {
  accept: (_work, file) => isAccepted(file),
  credit: ({ adjustments }, _file, lab) =>
    isExcused(adjustments, lab) || findGivenCredit(adjustments, lab) !== undefined,
  'other-result': (work, file, lab) => findCountedResult(work.files, lab, work.counts)?.source !== file,
  'no-gain': (work, file, lab) => !waitsForVerdicts(work, file, lab)
}

/** A file without any requested lab may be a wrong upload, so a doubt about the file concerns all requested labs. */
const labsOfFile = ({ labs }: StudentWork, { regraded }: GradedFile): readonly string[] => {
  const own = labs.filter((lab) => regraded.handedIn.includes(lab))
  return own.length > 0 ? own : labs
}

const weigh = (work: StudentWork, file: FileWithFindings, finding: SubmissionFinding): readonly SubmissionFinding[] => {
  if (getWeight(finding) !== 'withheld') return [finding]
  const { scope, liftedBy = [] } = getFindingRule(finding.code)
  const labs = labsIn(finding, work.hintCost) ?? labsOfFile(work, file)
  const openDespite = (applied: readonly Lift[]): readonly string[] =>
    labs.filter((lab) => work.labs.includes(lab) && !applied.some((lift) => lifts[lift](work, file, lab)))
  const isLifted = work.labs.length === 0 ? isAccepted(file) : openDespite(liftedBy).length === 0
  const weighed = isLifted ? settleDoubt(finding) : finding
  if (scope !== 'verdicts') return [weighed]
  // A verdict that no grade needs is not worth a note.
  const needed = openDespite(liftedBy.filter((lift) => lift !== 'accept'))
  if (needed.length === 0) return []
  return [
    'checks' in weighed
      ? { ...weighed, checks: weighed.checks.filter((id) => needed.includes(getPartId(id))) }
      : weighed
  ]
}

/** Returns a file's findings as the student's grade has them. A doubt on which no grade depends becomes a note. */
export const weighFindings = (work: StudentWork, file: FileWithFindings): readonly SubmissionFinding[] =>
  file.findings.flatMap((finding) => weigh(work, file, finding))
