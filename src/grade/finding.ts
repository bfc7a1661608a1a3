import type { CheckReport, Outcome } from '../check/outcome.ts'
import type { NodeName } from '../common/topology.ts'

/** An exception for one student, with the instructor's reason. */
export type Adjustment = { readonly student: string; readonly reason: string } & (
  | { readonly kind: 'due'; readonly lab: string; readonly due: string }
  | { readonly kind: 'extraMinutes'; readonly minutes: number }
  | { readonly kind: 'excused' | 'countSolved'; readonly lab: string }
  | { readonly kind: 'credit'; readonly lab: string; readonly credit: number }
)

/** The instructor's last word on one file. */
export interface Decision {
  readonly verdict: 'accept' | 'reject'
  readonly fileId: string
  /** An accepted file counts for this student, whichever name it has. */
  readonly student: string | undefined
  readonly reason: string
}

/**
 * The instructor's last word on an edit of the course, for all students.
 * - `keep`: the item counts as it was handed in
 * - `regrade`: it counts as today's course judges it
 * - `renamed`: it has the id `to` now
 */
export interface EditDecision {
  readonly action: 'keep' | 'regrade' | 'renamed'
  /** `<lab>.<name>`, or a lab. An exam is a lab here, and so are the drills of the homework: `drills.<name>`. */
  readonly item: string
  readonly to?: string
  readonly reason: string
}

/** An item that was edited after the hand-in, so that the file cannot answer for it. */
export interface EditedItem {
  readonly code: 'edited-item'
  readonly item: string
  /**
   * - `never-run`: it was blocked at the hand-in, and is not any more
   * - `uncertain`: its result has changed, and the learner may have been asked something else
   */
  readonly why: 'no-evidence' | 'never-run' | 'added' | 'renamed' | 'uncertain'
  /** The id that it probably has now. */
  readonly to?: string
  /** Those in it whose values the file does not tell. */
  readonly variables?: readonly string[]
}

/** The lab of an id such as `galera.running`, or of a lab's own id. */
export const getLabId = (id: string): string => id.replace(/\..*/s, '')

/** An event that a learner cannot take back. */
export interface FinalEvent {
  readonly kind: 'answer' | 'hint' | 'solved' | 'drill' | 'exam'
  readonly lab: string
  /** Of the question, task or drill. An exam has none. */
  readonly name: string
}

/** The kinds of mistakes in an entry of the adjustments. */
export type AdjustmentMistake =
  | 'syntax'
  | 'no-entry'
  | 'missing'
  | 'unknown'
  | 'comma'
  | 'no-kind'
  | 'surplus'
  | 'number'
  | 'date'
  | 'true'
  | 'file-id'

/** Why a file is not read as a submission. */
export type Refusal =
  'too-big' | 'archive' | 'not-compressed' | 'inflates-too-much' | 'not-utf-8' | 'not-submission' | 'wrong-shape'

/** A contradiction or other remark about a submission. `grade.findings` in the catalogues has the texts. */
export type SubmissionFinding = FindingDetail & {
  /** The doubt is only a note, because the instructor has decided, or because no grade depends on it. */
  readonly settled?: true
}

type FindingDetail =
  | { readonly code: 'refused'; readonly why: Refusal | 'not-a-file' | 'unreadable' | 'not-understood' | 'too-costly' }
  | { readonly code: 'signature' | 'journal-unreadable' | 'time-future' | 'other-content' }
  | { readonly code: 'journal'; readonly line: number }
  | { readonly code: 'other-course' | 'other-version' | 'too-old'; readonly found: string; readonly expected: string }
  | {
      readonly code: 'incomplete' | 'newer-checks' | 'earlier-checks' | 'second-try' | 'other-checks' | 'no-evidence'
      readonly checks: readonly string[]
    }
  | EditedItem
  /** Such items in built-in labs, which an update of Quorate has changed. */
  | { readonly code: 'updated'; readonly items: readonly string[] }
  /** With the instructor's course, these items have other points than at the hand-in. The numbers are the file's credit. */
  | {
      readonly code: 'points-changed'
      readonly before: number
      readonly now: number
      readonly items: readonly string[]
    }
  /** The instructor's course draws other values for these variables than the learner had. */
  | { readonly code: 'other-values'; readonly variables: readonly string[] }
  /** These labs were graded on the reference files. `experiments` have points, and never passed on the learner's own files. */
  | { readonly code: 'rebuilt'; readonly labs: readonly string[]; readonly experiments: readonly string[] }
  | { readonly code: 'time-order'; readonly what: 'journal' | 'looks' | 'lab'; readonly at: string }
  | { readonly code: 'lab-not-created'; readonly lab: string }
  | { readonly code: 'machine-name'; readonly node: NodeName; readonly found: string }
  | { readonly code: 'machine-address'; readonly node: NodeName }
  | { readonly code: 'machines-alike'; readonly nodes: readonly NodeName[] }
  | { readonly code: 'facts'; readonly node: NodeName; readonly probe: string }
  | { readonly code: 'outcome'; readonly check: string; readonly claimed: Outcome | undefined; readonly found: Outcome }
  | { readonly code: 'points'; readonly claimed: number; readonly found: number }
  | { readonly code: 'answer'; readonly question: string }
  | { readonly code: 'experiment'; readonly check: string }
  | { readonly code: 'drill'; readonly drill: string }
  | { readonly code: 'drill-broken-off'; readonly drill: string; readonly runs: number }
  /** The learning platform has marked the upload as late. `at` is the time of the hand-in by the learner's clock. */
  | { readonly code: 'late-upload'; readonly at: string }
  | { readonly code: 'labs-missing'; readonly labs: readonly string[]; readonly isInClass?: true }
  /** The learner got new controllers between the start and the end of the exam. */
  | { readonly code: 'other-controllers'; readonly exam: string }
  /** In a class: the controllers of an exam ran on after its end, or else its desk did not give all files. */
  | { readonly code: 'exam-end'; readonly exam: string; readonly lateMinutes?: number }
  /** In a class: why the instructor's machine has no file with this lab. */
  | { readonly code: 'no-result'; readonly student: string; readonly labs: readonly string[]; readonly why: string }
  /** In a class: what has happened to the clock or the saving of an exam. */
  | { readonly code: 'exam-remark'; readonly student: string; readonly exam: string; readonly remark: string }
  /** The newest result of a lab is lower than the `best` one, which `file` has. */
  | {
      readonly code: 'fell'
      readonly student: string
      readonly lab: string
      readonly newest: number
      readonly best: number
      readonly file: string
      readonly counts: 'newest' | 'best'
      /** The best result counts only because the newest has another key. */
      readonly hasNewKey?: true
    }
  /** The labs of the file had another total in the learner's version of the course. */
  | { readonly code: 'other-total'; readonly found: number; readonly expected: number }
  /** A submission of another student has the same. */
  | {
      readonly code: 'shared'
      readonly what: 'key' | 'lab' | 'machine' | 'journal' | 'seed'
      readonly with: readonly string[]
      /** There are still more. */
      readonly more?: true
    }
  | { readonly code: 'twice'; readonly counts: string; readonly files: readonly string[] }
  /** The other `file` with this student's id has another key, or comes from another account of the learning platform. */
  | { readonly code: 'continues' | 'new-start' | 'other-account'; readonly file: string }
  /** The student's other `file` has events that this one lacks, or has with another result. */
  | { readonly code: 'histories-differ'; readonly file: string; readonly events: readonly FinalEvent[] }
  | { readonly code: 'accepted' | 'rejected'; readonly reason: string }
  /** The instructor has made an exception for this student. */
  | { readonly code: 'adjusted'; readonly adjustment: Adjustment }
  /** `likely` is on the roster with nearly the same id. */
  | { readonly code: 'not-in-roster'; readonly student: string; readonly likely?: string }
  | { readonly code: 'seed-not-assigned'; readonly student: string }

export type FindingCode = SubmissionFinding['code']

/**
 * The effect of a finding on the grade. `refused`: no grade; `withheld`: a person has to look before the grade is used;
 * `note`: none.
 */
export type Weight = 'refused' | 'withheld' | 'note'

/**
 * What ends a doubt about a lab. `held-back.ts` decides each.
 * - `accept`: the instructor has accepted the file
 * - `credit`: the lab has a `credit` or an excuse
 * - `other-result`: the result of another file counts
 * - `no-gain`: the missing verdicts could not change the grade
 */
export type Lift = 'accept' | 'credit' | 'other-result' | 'no-gain'

interface FindingRule {
  readonly weight: Weight
  /** A doubt is about the whole file, about its results in some labs, or about verdicts that some labs lack. */
  readonly scope?: 'file' | 'results' | 'verdicts'
  readonly liftedBy?: readonly Lift[]
  readonly codes: readonly FindingCode[]
}

const ofFile = { weight: 'withheld', scope: 'file', liftedBy: ['accept', 'credit'] } as const
const ofResults = { weight: 'withheld', scope: 'results', liftedBy: ['accept', 'credit', 'other-result'] } as const
const ofVerdicts = { weight: 'withheld', scope: 'verdicts', liftedBy: ['accept', 'credit', 'no-gain'] } as const

/** The table of docs/reference/grading.md, "Findings". Groups that an instructor treats alike share a row there. */
export const findingRules = {
  unreadable: { weight: 'refused', codes: ['refused'] },
  altered: { ...ofFile, codes: ['signature', 'journal', 'journal-unreadable', 'drill'] },
  contradicted: { ...ofFile, codes: ['facts', 'outcome', 'points', 'answer', 'experiment'] },
  times: { ...ofFile, codes: ['time-future', 'time-order', 'lab-not-created'] },
  machines: {
    ...ofFile,
    codes: ['machine-name', 'machine-address', 'machines-alike', 'other-controllers', 'exam-end']
  },
  sender: { ...ofFile, codes: ['shared', 'other-account', 'not-in-roster', 'seed-not-assigned'] },
  course: { ...ofFile, codes: ['other-course', 'too-old'] },
  history: { ...ofResults, codes: ['new-start', 'histories-differ'] },
  noVerdict: { ...ofVerdicts, codes: ['incomplete', 'newer-checks', 'edited-item', 'other-checks'] },
  version: { weight: 'note', codes: ['other-version', 'earlier-checks', 'updated'] },
  edits: { weight: 'note', codes: ['other-content', 'other-total', 'other-values', 'points-changed'] },
  work: { weight: 'note', codes: ['second-try', 'rebuilt', 'no-evidence', 'exam-remark', 'labs-missing', 'no-result'] },
  unscored: { weight: 'note', codes: ['drill-broken-off', 'late-upload'] },
  files: { weight: 'note', codes: ['twice', 'fell', 'continues', 'accepted', 'rejected', 'adjusted'] }
} as const satisfies Record<string, FindingRule>

const rulesByCode = new Map<FindingCode, FindingRule>(
  Object.values(findingRules).flatMap((rule) => rule.codes.map((code) => [code, rule]))
)

/** The type of the parameter makes a finding without a row a type error. */
export const getFindingRule = (code: (typeof findingRules)[keyof typeof findingRules]['codes'][number]): FindingRule =>
  rulesByCode.get(code) ?? findingRules.altered

export const getWeight = (finding: SubmissionFinding): Weight => {
  // An instructor may give the same seed to all students.
  const isSameSeed = finding.code === 'shared' && finding.what === 'seed'
  return finding.settled || isSameSeed ? 'note' : getFindingRule(finding.code).weight
}

/** Turns a doubt into a note. */
export const settleDoubt = (finding: SubmissionFinding): SubmissionFinding =>
  getWeight(finding) === 'withheld' ? { ...finding, settled: true } : finding

const order: readonly Weight[] = ['refused', 'withheld', 'note']

/** The weight of the most serious finding. */
export const findTopWeight = (findings: readonly SubmissionFinding[]): Weight | undefined =>
  order.find((weight) => findings.some((finding) => getWeight(finding) === weight))

/** The ids of the checks that could not look. */
export const listUnchecked = ({ labs }: CheckReport): readonly string[] =>
  labs.flatMap(({ checks }) => checks.flatMap(({ id, outcome }) => (outcome === 'error' ? id : [])))

export const isAccepted = ({ findings }: { readonly findings: readonly SubmissionFinding[] }): boolean =>
  findings.some(({ code }) => code === 'accepted')
