import type { Messages } from '../../i18n/messages.ts'
import type { TestbedNotice } from './notices.ts'

export const describeNotice = (notice: TestbedNotice, messages: Messages): string => {
  if (notice.kind === 'restarted') return messages.lab.restarted({ ...notice, failed: notice.failed.join(', ') })
  if (notice.kind === 'not-back') return messages.lab.notBack(notice.failed.join(', '))
  if (notice.kind === 'not-prepared') return messages.lab.notPrepared(notice.nodes.join(', '))
  if (notice.kind === 'damage') return messages.accidents.damage(notice.damage)
  const { message, fix } = messages.doctor.findings[notice.finding.id].warn({ detail: notice.finding.detail ?? '' })
  return messages.cli.sentences([message, fix])
}
