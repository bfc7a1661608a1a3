import type { CheckReport } from '../checks/judge/outcome.ts'
import type { FindingCode, SubmissionFinding } from '../i18n/subjects/submission-finding.ts'

/** A decision is the instructor's last word on one file. */
export interface Decision {
  readonly verdict: 'accept' | 'reject'
  readonly fileId: string
  /** An accepted file counts for this student, whichever name the file has. */
  readonly student: string | undefined
  readonly reason: string
}

/**
 * An edit decision is the instructor's last word on an edit of the course, for all students.
 * - `keep`: The item counts as it was handed in.
 * - `regrade`: The item counts as today's course judges it.
 * - `renamed`: The item has the id `to` now.
 */
export interface EditDecision {
  readonly action: 'keep' | 'regrade' | 'renamed'
  /** The item is `<lab>.<name>`, or a lab or an exam. The id of a drill begins with `drills`. */
  readonly item: string
  readonly to?: string
  readonly reason: string
}

/** Returns the lab of an id such as `galera.running`, or of a lab's own id. */
export const getLabId = (id: string): string => id.replace(/\..*/s, '')

/**
 * The weight is the effect of a finding on the grade. With `refused`, there is no grade. With `withheld`, a person has
 * to look before the grade is used. A `note` has no effect.
 */
export type Weight = 'refused' | 'withheld' | 'note'

/**
 * A lift ends a doubt about a lab. `held-back.ts` decides whether each lift applies.
 * - `accept`: The instructor has accepted the file.
 * - `credit`: The lab has a `credit` or an excuse.
 * - `other-result`: The result of another file counts.
 * - `no-gain`: The missing verdicts could not change the grade.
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

/** This table is in docs/reference/findings.md, "Findings". Groups that are treated alike share a row there. */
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
  work: {
    weight: 'note',
    codes: ['second-try', 'saved-later', 'rebuilt', 'no-evidence', 'exam-remark', 'labs-missing', 'no-result']
  },
  unscored: { weight: 'note', codes: ['drill-broken-off', 'late-upload', 'after-deadline'] },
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

/** Returns the weight of the most serious finding. */
export const findTopWeight = (findings: readonly SubmissionFinding[]): Weight | undefined =>
  order.find((weight) => findings.some((finding) => getWeight(finding) === weight))

/** Lists the ids of the checks that could not examine the controllers. */
export const listUnchecked = ({ labs }: CheckReport): readonly string[] =>
  labs.flatMap(({ checks }) => checks.flatMap(({ id, outcome }) => (outcome === 'error' ? id : [])))

export const isAccepted = ({ findings }: { readonly findings: readonly SubmissionFinding[] }): boolean =>
  findings.some(({ code }) => code === 'accepted')
