import { environmentError, type QuorateError } from '../../base/errors.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { Messages } from '../../i18n/messages.ts'

/** Makes one error of the findings that keep the setup from installing anything. */
export const makeUnfitError = (messages: Messages, blockers: readonly DoctorFinding[]): QuorateError => {
  const texts = blockers.map(({ id, detail = '' }) => messages.doctor.findings[id].error({ detail }))
  return environmentError('machine-unfit', {
    reasons: messages.cli.sentences(texts.map(({ message }) => message)),
    fixes: texts.map(({ fix }) => fix)
  })
}
