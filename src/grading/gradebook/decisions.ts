// The instructor accepts or rejects single files.

import { createHash } from 'node:crypto'
import type { EditedItem, SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { type Decision, findTopWeight, getWeight } from '../finding.ts'
import { findUpload } from '../platforms/uploads.ts'
import type { ComparedSubmission } from './compare.ts'
import type { SubmissionResult } from './intake.ts'

export const fileIdLength = 16

const idOf = (owner: string, content: Uint8Array | string): string =>
  createHash('sha256').update(`${owner}\n`).update(content).digest('hex').slice(0, fileIdLength)

/** The id survives a new download. It differs for a changed file, and for a copy that another student uploaded. */
export const makeFileId = (file: string, content: Uint8Array): string => idOf(findUpload(file)?.owner ?? '', content)

/** Two accounts can have one name. Their copies of a file need different ids, or a decision would hold for both. */
export const makeIdsDistinct = (all: readonly SubmissionResult[]): readonly SubmissionResult[] => {
  const copies = Map.groupBy(all, ({ fileId }) => fileId)
  return all.map((result) => {
    const { file, fileId } = result
    const own = findUpload(file)
    if (fileId === undefined || own === undefined) return result
    const isShared = copies.get(fileId)?.some((copy) => {
      const other = findUpload(copy.file)
      return other?.download === own.download && other.account !== own.account
    })
    return isShared ? { ...result, fileId: idOf(own.account, fileId) } : result
  })
}

/** Applies the decisions before any comparison, so a rejected file casts no doubt. The last decision holds. */
export const applyDecisions = (
  all: readonly SubmissionResult[],
  decisions: readonly Decision[]
): readonly SubmissionResult[] =>
  all.map((result) => {
    const decision = decisions.findLast(({ fileId }) => fileId === result.fileId)
    if (decision === undefined) return result
    const { verdict, fileId, student, reason } = decision
    if (verdict === 'reject')
      return { file: result.file, fileId, kind: 'refused', finding: { code: 'rejected', reason } }
    if (result.kind === 'refused') return result
    const { regraded } = result
    const findings = [...regraded.findings, { code: 'accepted', reason } as const]
    return { ...result, regraded: { ...regraded, student: student ?? regraded.student, findings } }
  })

export const isOpenEdit = (finding: SubmissionFinding): finding is EditedItem =>
  finding.code === 'edited-item' && getWeight(finding) === 'withheld'

/** Suggests the lines that decide on an edit for the whole class, the usual line first. */
export const suggestEditDecisions = ({ item, why, to = '""' }: EditedItem): readonly string[] => {
  const regrade = `- { regrade: ${item}, reason: "" }`
  if (why === 'renamed') return [`- { renamed: ${item}, to: ${to}, reason: "" }`, regrade]
  const keep = `- { keep: ${item}, reason: "" }`
  return why === 'uncertain' ? [keep, regrade] : [keep]
}

const suggestForFile = ({ fileId, findings, ...result }: ComparedSubmission): readonly string[] => {
  const doubts = findings.filter((finding) => !isOpenEdit(finding))
  if (fileId === undefined || (findTopWeight(doubts) ?? 'note') === 'note') return []
  const reject = `- { reject: ${fileId}, reason: "" }`
  if (result.kind === 'refused') return [reject]
  const student = findings.find((finding) => finding.code === 'not-in-roster')?.likely ?? result.regraded.student
  return [`- { accept: ${fileId}, student: ${JSON.stringify(student)}, reason: "" }`, reject]
}

/** Suggests the adjustments that decide on a doubted file. The reason is empty, so that it cannot be forgotten. */
export const suggestDecisions = (submission: ComparedSubmission): readonly string[] => [
  ...submission.findings.filter(isOpenEdit).flatMap(suggestEditDecisions),
  ...suggestForFile(submission)
]
