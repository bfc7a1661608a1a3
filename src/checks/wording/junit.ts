import XmlBuilder from 'fast-xml-builder'
import { stripControl } from '../../base/text/control.ts'
import type { Language } from '../../i18n/messages.ts'
import { createPaint } from '../../render/terminal/paint.ts'
import type { CheckReport, CheckResult, LabResult } from '../judge/outcome.ts'
import { describeFailure, summarizeFailure } from './failure.ts'
import { layOutFailure } from './rows.ts'

/** XML 1.0 cannot hold control characters or U+FFFE, not even escaped. */
const cleanText = (_name: string, text: unknown): string => stripControl(String(text)).replace(/[\ufffe\uffff]/g, '')

const builder = new XmlBuilder({
  ignoreAttributes: false,
  attributeNamePrefix: '$',
  suppressEmptyNode: true,
  suppressBooleanAttributes: false,
  tagValueProcessor: cleanText,
  attributeValueProcessor: cleanText
})

const toSeconds = (milliseconds: number): string => (milliseconds / 1000).toFixed(3)

const countChecks = (checks: readonly CheckResult[]): object => {
  const count = (...outcomes: readonly CheckResult['outcome'][]): number =>
    checks.filter(({ outcome }) => outcomes.includes(outcome)).length
  return {
    $tests: checks.length,
    $failures: count('fail'),
    $errors: count('error'),
    $skipped: count('not-yet', 'blocked')
  }
}

const describeResult = (check: CheckResult, language: Language): object => {
  const { outcome, blockedBy = '', diagnoses } = check
  if (outcome === 'pass') return {}
  if (outcome === 'not-yet') return { skipped: { $message: outcome } }
  if (outcome === 'blocked') return { skipped: { $message: `blocked: ${blockedBy}` } }
  const { parts, details } = describeFailure(check, language)
  const rows = layOutFailure([...parts, ...details], { ...language, columns: 120, paint: createPaint(false, true) })
  const words = { $message: summarizeFailure(check, language), '#text': rows.join('\n') }
  return outcome === 'fail'
    ? { failure: { ...words, $type: diagnoses?.[0]?.code ?? outcome } }
    : { error: { ...words, $type: outcome } }
}

const describeSuite = ({ id, checks }: LabResult, language: Language): object => ({
  $name: id,
  ...countChecks(checks),
  $time: toSeconds(Math.max(0, ...checks.map(({ durationMs }) => durationMs))),
  testcase: checks.map((check) => ({
    $name: `${check.id}: ${check.title}`,
    $classname: `${id}.${check.task}`,
    $time: toSeconds(check.durationMs),
    ...describeResult(check, language)
  }))
})

/**
 * Formats a report as JUnit XML, with a suite for each lab. `not-yet` and `blocked` become skipped tests.
 * @param student names the author of the work, for a folder with the files of a class
 */
export const toJunit = ({ labs, durationMs }: CheckReport, language: Language, student?: string): string => {
  const testsuites = {
    $name: ['quorate', student].filter(Boolean).join(' '),
    ...countChecks(labs.flatMap(({ checks }) => checks)),
    $time: toSeconds(durationMs),
    testsuite: labs.map((lab) => describeSuite(lab, language))
  }
  return `<?xml version="1.0" encoding="UTF-8"?>\n${builder.build({ testsuites })}\n`
}
