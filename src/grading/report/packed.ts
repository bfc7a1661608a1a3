import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { reportLabs } from '../../checks/judge/report.ts'
import type { SubmissionResult } from '../gradebook/intake.ts'
import type { GradingContext, Regraded } from '../scoring/regrade.ts'
import { buildDocument, type GradeDocument } from './document.ts'

/** Packs the JSON of a submission's grade to a tenth of its size. */
const packDocument = (
  { grade, report, values, examValues, student, at }: Regraded,
  { course, locale, messages }: GradingContext
): Uint8Array =>
  // The result is copied, because zlib's result keeps a larger buffer alive.
  new Uint8Array(
    deflateRawSync(
      JSON.stringify(
        buildDocument({
          grade,
          report,
          course,
          values,
          examValues,
          locale,
          messages,
          student,
          at
        })
      )
    )
  )

/** Takes the large report out of a result. Unless the result is brief, its details go into the packed document. */
export const packResult = (result: SubmissionResult, grading: GradingContext, isBrief: boolean): SubmissionResult =>
  result.kind === 'refused'
    ? result
    : {
        ...result,
        regraded: { ...result.regraded, report: reportLabs([], 0), works: [] },
        ...(!isBrief && { document: packDocument(result.regraded, grading) })
      }

export const unpackJson = (packed: Uint8Array): string => inflateRawSync(packed).toString()

export const unpackDocument = (packed: Uint8Array): GradeDocument => JSON.parse(unpackJson(packed))
