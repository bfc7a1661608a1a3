// This module compares the files of one student, which may come from several computers.

import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { isAccepted } from '../finding.ts'
import { findUpload } from '../platforms/uploads.ts'
import { findTakenBackEvents, unpackHistory } from '../scoring/history.ts'
import { noJournal } from '../scoring/regrade.ts'
import { type GradedFile, getHandInTime, getSigningKey, sortNewestFirst } from './counted.ts'

/** The first line of a journal survives every import, even an import that joins the work of two computers. */
const haveSameOrigin = (
  { regraded: { fingerprints: first } }: GradedFile,
  { regraded: { fingerprints: second } }: GradedFile
): boolean => first.seed === second.seed && first.journal === second.journal && first.journal !== noJournal

/** @param known the earlier files that count as the student's own */
const aboutKey = (own: GradedFile, known: readonly GradedFile[]): readonly SubmissionFinding[] => {
  const last = known.at(-1)
  if (last === undefined || known.some((other) => getSigningKey(other) === getSigningKey(own))) return []
  const continued = known.find((other) => haveSameOrigin(own, other))
  return [continued ? { code: 'continues', file: continued.file } : { code: 'new-start', file: last.file }]
}

const aboutSameLabs = (own: GradedFile, newest: readonly GradedFile[]): readonly SubmissionFinding[] => {
  const files = newest
    .filter(
      (other) =>
        getSigningKey(other) === getSigningKey(own) &&
        other.regraded.handedIn.some((lab) => own.regraded.handedIn.includes(lab))
    )
    .map(({ file }) => file)
  return files.length > 1 ? [{ code: 'twice', counts: files[0] ?? '', files: files.toSorted() }] : []
}

/** Returns the findings for each file of one student. */
export const compareOwnFiles = (
  files: readonly GradedFile[]
): readonly (readonly [string, readonly SubmissionFinding[]])[] => {
  if (files.length < 2) return []
  const newest = sortNewestFirst(files)
  const oldest = newest.toReversed().map((own) => ({
    ...own,
    upload: findUpload(own.file),
    history: unpackHistory(own.regraded.history, getHandInTime(own))
  }))
  const known: GradedFile[] = []
  return oldest.map((own) => {
    const findings = [...aboutKey(own, known), ...aboutSameLabs(own, newest)]
    if (findings[0]?.code !== 'new-start' || isAccepted(own.regraded)) known.push(own)
    const foreign = oldest.find(
      ({ upload }) => upload?.download === own.upload?.download && upload?.account !== own.upload?.account
    )
    if (foreign !== undefined) findings.push({ code: 'other-account', file: foreign.file })
    // Each weekly file repeats the history of the weeks before, so an event is named only once.
    const named = new Set<string>()
    for (const { file, history } of oldest) {
      const events = findTakenBackEvents(own.history, history).filter(
        (event) => own.regraded.handedIn.includes(event.lab) && !named.has(JSON.stringify(event))
      )
      for (const event of events) named.add(JSON.stringify(event))
      if (events.length > 0) findings.push({ code: 'histories-differ', file, events })
    }
    return [own.file, findings]
  })
}
