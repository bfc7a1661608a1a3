import { stripControl } from '../../base/text/control.ts'
import { type LogEntry, limitText, noticeSources } from '../../checks/outages/log.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Log } from '../client/operation.ts'
import type { Change, LiveEvent } from '../live/change.ts'
import { describeLiveEvent } from '../live/event-words.ts'
import type { LiveState } from '../live/live-state.ts'
import type { Languages } from './chronicle.ts'

type Notice = Extract<LogEntry, { entry: 'notice' }>

/** Returns the row and sign of a change. A late answer is no notice, because it happens on every busy host. */
const placeOf = (change: Change): Pick<Notice, 'source' | 'kind'> | undefined => {
  switch (change.kind) {
    case 'report':
      return { source: noticeSources.find((source) => source === change.system) ?? 'machines', kind: 'noticed' }
    case 'fenced':
    case 'vip':
      return { source: 'pacemaker', kind: change.kind }
    case 'page':
      return { source: 'monitoring', kind: 'page' }
    case 'services':
    case 'booted':
    case 'link':
      return { source: 'machines', kind: 'changed' }
    case 'power':
      return change.state === 'running' ? undefined : { source: 'machines', kind: 'changed' }
    case 'answers':
    case 'daemon':
    case 'saving':
    case 'damage':
    case 'lab-row':
      return undefined
  }
}

/** Makes a function that logs each event of the live view once. */
export const createNoticeLog = (log: Log, languages: Languages): ((liveState: LiveState) => void) => {
  const textOf = (event: LiveEvent, language: Language): string =>
    limitText(stripControl(describeLiveEvent(event, language, String)))
  const seen = new Set<string>()
  return ({ events }) => {
    for (const event of events) {
      // An event gains controllers as they report the same change.
      const key = JSON.stringify([event.at, event.change])
      const place = placeOf(event.change)
      if (place === undefined || seen.has(key)) continue
      seen.add(key)
      const text = { en: textOf(event, languages.en), 'zh-CN': textOf(event, languages['zh-CN']) }
      log({ entry: 'notice', at: event.at, ...place, text })
    }
  }
}
