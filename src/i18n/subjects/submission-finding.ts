// Grading makes these findings about a submission, and the catalogues word them.

import type { ControllerName } from './controllers.ts'

/** An adjustment is an exception for one student, with the instructor's reason. */
export type Adjustment = { readonly student: string; readonly reason: string } & (
  | { readonly kind: 'due'; readonly lab: string; readonly due: string }
  | { readonly kind: 'extraMinutes'; readonly minutes: number }
  | { readonly kind: 'excused' | 'countSolved'; readonly lab: string }
  | { readonly kind: 'credit'; readonly lab: string; readonly credit: number }
)

/** This item was edited after the hand-in, so the file cannot answer for it. */
export interface EditedItem {
  readonly code: 'edited-item'
  readonly item: string
  /**
   * - `never-run`: The item was blocked at the hand-in, and is not blocked any more.
   * - `uncertain`: The result has changed, and the learner may have been asked something else.
   */
  readonly why: 'no-evidence' | 'never-run' | 'added' | 'renamed' | 'uncertain'
  /** The item probably has this id now. */
  readonly to?: string
  /** The item uses these variables, whose values the file does not tell. */
  readonly variables?: readonly string[]
}

/** A learner cannot take a final event back. */
export interface FinalEvent {
  readonly kind: 'answer' | 'hint' | 'drill' | 'exam'
  readonly lab: string
  /** The question, task or drill has this name. An exam has no name. */
  readonly name: string
}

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
  | 'zone'
  | 'true'
  | 'file-id'

/** A refusal says why a file is not read as a submission. */
export type Refusal =
  'too-big' | 'archive' | 'not-compressed' | 'inflates-too-much' | 'not-utf-8' | 'not-submission' | 'wrong-shape'

/** A finding is a contradiction or other remark about a submission. The catalogues word it in `grade.findings`. */
export type SubmissionFinding = FindingDetail & {
  /** A settled doubt is only a note, because the instructor has decided, or because no grade depends on it. */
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
  /** An update of Quorate has changed these items of built-in labs. */
  | { readonly code: 'updated'; readonly items: readonly string[] }
  /** These items have other points in the instructor's course. The numbers are the file's credit. */
  | {
      readonly code: 'points-changed'
      readonly before: number
      readonly now: number
      readonly items: readonly string[]
    }
  /** The instructor's course draws other values for these variables than the learner had. */
  | { readonly code: 'other-values'; readonly variables: readonly string[] }
  /** These labs were graded on the reference files. `experiments` never passed on the learner's own files. */
  | { readonly code: 'rebuilt'; readonly labs: readonly string[]; readonly experiments: readonly string[] }
  /** The hand-in was interrupted before it had saved the controllers. */
  | { readonly code: 'saved-later'; readonly startedAt: string; readonly savedAt: string }
  | { readonly code: 'time-order'; readonly what: 'journal' | 'looks' | 'lab'; readonly at: string }
  | { readonly code: 'lab-not-created'; readonly lab: string }
  | { readonly code: 'machine-name'; readonly node: ControllerName; readonly found: string }
  | { readonly code: 'machine-address'; readonly node: ControllerName }
  | { readonly code: 'machines-alike'; readonly nodes: readonly ControllerName[] }
  | { readonly code: 'facts'; readonly node: ControllerName; readonly probe: string }
  | { readonly code: 'outcome'; readonly check: string; readonly claimed: string | undefined; readonly found: string }
  | { readonly code: 'points'; readonly claimed: number; readonly found: number }
  | { readonly code: 'answer'; readonly question: string }
  | { readonly code: 'experiment'; readonly check: string }
  | { readonly code: 'drill'; readonly drill: string }
  | { readonly code: 'drill-broken-off'; readonly drill: string; readonly runs: number }
  /** The platform has marked the upload as late. `at` is the time of the hand-in by the learner's clock. */
  | { readonly code: 'late-upload'; readonly at: string }
  /** These parts were handed in this many minutes after their deadline. */
  | {
      readonly code: 'after-deadline'
      readonly student: string
      readonly labs: readonly string[]
      readonly minutes: number
    }
  | { readonly code: 'labs-missing'; readonly labs: readonly string[]; readonly isInClass?: true }
  /** The learner got new controllers between the start and the end of the exam. */
  | { readonly code: 'other-controllers'; readonly exam: string }
  /** In a class, the controllers of an exam ran on after its end, or the desk did not give all files. */
  | { readonly code: 'exam-end'; readonly exam: string; readonly lateMinutes?: number }
  /** In a class, `why` says why the instructor's machine has no file with these labs. */
  | { readonly code: 'no-result'; readonly student: string; readonly labs: readonly string[]; readonly why: string }
  /** In a class, the remark says what has happened to the clock or the saving of an exam. */
  | { readonly code: 'exam-remark'; readonly student: string; readonly exam: string; readonly remark: string }
  /** The newest result of a lab is lower than the `best` result, which `file` has. */
  | {
      readonly code: 'fell'
      readonly student: string
      readonly lab: string
      readonly newest: number
      readonly best: number
      readonly file: string
      readonly counts: 'newest' | 'best'
      /** The best result counts only because the newest result has another key. */
      readonly hasNewKey?: true
    }
  /** The labs of the file had another total in the learner's version of the course. */
  | { readonly code: 'other-total'; readonly found: number; readonly expected: number }
  /** A submission of another student has the same fingerprint. */
  | {
      readonly code: 'shared'
      readonly what: 'key' | 'lab' | 'machine' | 'journal' | 'seed'
      readonly with: readonly string[]
      /** More files have the fingerprint than `with` lists. */
      readonly more?: true
    }
  | { readonly code: 'twice'; readonly counts: string; readonly files: readonly string[] }
  /** The other `file` with this student's id has another key, or comes from another account of the platform. */
  | { readonly code: 'continues' | 'new-start' | 'other-account'; readonly file: string }
  /** The student's other `file` has events that this file lacks, or has with another result. */
  | { readonly code: 'histories-differ'; readonly file: string; readonly events: readonly FinalEvent[] }
  | { readonly code: 'accepted' | 'rejected'; readonly reason: string }
  | { readonly code: 'adjusted'; readonly adjustment: Adjustment }
  /** The student `likely` is on the roster with nearly the same id. */
  | { readonly code: 'not-in-roster'; readonly student: string; readonly likely?: string }
  | { readonly code: 'seed-not-assigned'; readonly student: string }

export type FindingCode = SubmissionFinding['code']
