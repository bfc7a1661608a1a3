// The loader and the lint of a course report these problems, and the catalogues word them.

import type { Locale } from '../locales.ts'

/** A location is a position in a file of a course, or the whole file. Lines and columns count from 1. */
export interface SourceLocation {
  readonly file: string
  readonly line?: number
  readonly column?: number
}

/** These forms describe expected values for which the type alone is not enough. */
export const forms = [
  'identifier',
  'duration',
  'box-url',
  'checksum',
  'diagnosis-code',
  'variable-name',
  'matcher',
  'scope',
  'step-scope',
  'tier',
  'expectation',
  'placeholder',
  'integer-range',
  'question-kind',
  'variable-kind',
  'choices',
  'correct-choice',
  'package-name',
  'command-name',
  'moment',
  'version',
  'weight',
  'time-zone',
  'exam',
  'part',
  'drill-step',
  'script'
] as const
export type Form = (typeof forms)[number]

export type FoundValue =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'nothing' }
  | { readonly kind: 'list' }
  | { readonly kind: 'mapping' }

export const yamlTypes = ['text', 'number', 'whole-number', 'boolean', 'list', 'mapping'] as const
export type YamlType = (typeof yamlTypes)[number]

export type Expected =
  | { readonly kind: 'type'; readonly type: YamlType }
  | { readonly kind: 'values'; readonly values: readonly string[] }
  | { readonly kind: 'form'; readonly form: Form }
  | { readonly kind: 'at-least' | 'at-most'; readonly limit: number; readonly of: 'value' | 'entries' | 'characters' }

/** These parts of a course have names. */
export const referents = [
  'lab',
  'part',
  'task',
  'check',
  'question',
  'item',
  'mistake',
  'route',
  'diagnosis',
  'variable',
  'fact',
  'controller',
  'command',
  'kept',
  'row',
  'drill',
  'challenge',
  'cause',
  'system',
  'fault',
  'promise',
  'sequence',
  'script'
] as const
export type Referent = (typeof referents)[number]

/** This type lists the kinds of problems in a course. `course.problems` in the catalogues has the texts. */
export type ProblemDetail =
  | { readonly code: 'unreadable'; readonly reason: string }
  | { readonly code: 'too-large'; readonly mebibytes: number }
  | { readonly code: 'yaml'; readonly reason: string }
  | { readonly code: 'unexpected'; readonly path: string; readonly found: FoundValue; readonly expected: Expected }
  | { readonly code: 'missing-key'; readonly key: string }
  | { readonly code: 'unknown-key'; readonly key: string; readonly nearest?: string; readonly legal: readonly string[] }
  | { readonly code: 'folder-missing'; readonly lab: string }
  | { readonly code: 'id-differs'; readonly found: string; readonly folder: string }
  | { readonly code: 'in-two-files'; readonly key: string }
  | { readonly code: 'unquoted-colon' }
  | { readonly code: 'decimal-comma'; readonly number: string }
  | { readonly code: 'ambiguous'; readonly id: string; readonly meant: readonly string[] }
  | { readonly code: 'lab-unread'; readonly name: string; readonly id: string }
  | { readonly code: 'stray'; readonly name: string }
  | { readonly code: 'missing-file'; readonly name: string }
  | { readonly code: 'duplicate'; readonly of: Referent; readonly id: string }
  | {
      readonly code: 'unknown'
      readonly of: Referent
      readonly id: string
      readonly nearest?: string
      readonly known?: readonly string[]
    }
  | { readonly code: 'misspelt'; readonly id: string; readonly nearest: string }
  | { readonly code: 'circular'; readonly ids: readonly string[] }
  | { readonly code: 'later-lab'; readonly lab: string }
  | { readonly code: 'needs-unlisted'; readonly id: string; readonly needs: readonly string[] }
  | { readonly code: 'exam-times' }
  | { readonly code: 'exam-gap'; readonly lab: string; readonly isRepair?: boolean }
  | { readonly code: 'exam-short'; readonly exam: string; readonly minutes: number; readonly needed: number }
  | { readonly code: 'two-dates'; readonly exam: string; readonly key: 'opens' | 'closes' }
  | { readonly code: 'due-before-opening'; readonly part: string }
  | { readonly code: 'due-before-need'; readonly part: string; readonly need: string }
  | { readonly code: 'no-time-zone'; readonly zone: string }
  | { readonly code: 'points'; readonly found: number; readonly expected: number }
  | { readonly code: 'same-text' }
  | { readonly code: 'one-language-variable'; readonly name: string; readonly locale: Locale }
  | { readonly code: 'section-missing'; readonly task: string }
  | { readonly code: 'sheet-lacks'; readonly name: string; readonly check: string }
  | { readonly code: 'task-build-empty'; readonly task: string }
  | { readonly code: 'repair-unseen'; readonly name: string }
  | { readonly code: 'review-missing'; readonly cause: string }
  | { readonly code: 'sections-differ'; readonly other: string }
  | {
      readonly code: 'code-blocks-differ'
      readonly heading: string
      readonly found: number
      readonly other: string
      readonly expected: number
    }
  | { readonly code: 'code-kind'; readonly found: string; readonly nearest?: string; readonly legal: readonly string[] }
  | {
      readonly code: 'code-differs'
      readonly of: 'kind' | 'text'
      /** `other` and `line` locate the same block in the other language. */
      readonly other: string
      readonly line: number
    }
  | { readonly code: 'instruction'; readonly forms: readonly string[] }
  | { readonly code: 'instruction-without-block' }
  | { readonly code: 'instruction-in-translation'; readonly other: string }
  | { readonly code: 'prediction-marker'; readonly forms: readonly string[] }
  | { readonly code: 'scene-marker'; readonly form: string }
  | { readonly code: 'optional-marker'; readonly form: string }
  | { readonly code: 'single-variant' }
  | { readonly code: 'prediction-points'; readonly id: string }
  | { readonly code: 'prediction-without-outcome'; readonly id: string }
  | { readonly code: 'predictions-differ'; readonly other: string }
  | { readonly code: 'work-in-outcome' }
  | { readonly code: 'gap-given-away'; readonly answer: string }
  | { readonly code: 'formula'; readonly formula: string }
  | { readonly code: 'formula-value'; readonly formula: string }
  | { readonly code: 'not-a-number'; readonly name: string }
  | { readonly code: 'pattern'; readonly pattern: string; readonly reason: string }
  | { readonly code: 'fact-type'; readonly fact: string; readonly matcher: string; readonly type: string }
  | { readonly code: 'fact-value'; readonly fact: string; readonly found: string; readonly values: readonly string[] }
  | { readonly code: 'unproved-check'; readonly check: string }
  | { readonly code: 'few-hints'; readonly task: string }
  | { readonly code: 'unnamed-script'; readonly check: string }
  | { readonly code: 'time-out-passes'; readonly check: string; readonly command: string }
  | { readonly code: 'time-out-ignored'; readonly check: string; readonly command: string }
  | { readonly code: 'no-client' }
  | { readonly code: 'no-route'; readonly lab: string }
  | { readonly code: 'unchecked-task'; readonly task: string }

export type ProblemCode = ProblemDetail['code']

export type Problem = ProblemDetail & { readonly place: SourceLocation }

/** The glossary recommends another word than this Chinese word. The course works with both words. */
export interface WordAdvice {
  readonly avoid: string
  readonly write: string
  readonly place: Required<SourceLocation>
}
