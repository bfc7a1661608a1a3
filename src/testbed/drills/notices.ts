import { stripControl } from '../../base/text/control.ts'
import { type LogEntry, limitText, noticeSources } from '../../checks/outages/log.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Log } from '../client/operation.ts'
import { getServicePaths } from '../host-services/paths.ts'
import type { Change, LiveEvent } from '../live/change.ts'
import { describeLiveEvent } from '../live/event-words.ts'
import { LiveCluster } from '../live/live.ts'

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

/** Logs the events of the live view until the signal aborts. */
export const logNotices = async (
  { home, controllers, manifest }: Testbed,
  log: Log,
  signal: AbortSignal
): Promise<void> => {
  const en: Language = { locale: 'en', messages: await loadMessages('en') }
  const zh: Language = { locale: 'zh-CN', messages: await loadMessages('zh-CN') }
  const textOf = (event: LiveEvent, language: Language): string =>
    limitText(stripControl(describeLiveEvent(event, language, String)))
  const live = new LiveCluster({
    controllers,
    slowness: manifest.slowness,
    fencing: getServicePaths(home).fencing,
    pager: home.pager
  })
  const seen = new Set<string>()
  live.subscribe(() => {
    for (const event of live.getState().events) {
      // An event gains controllers as they report the same change.
      const key = JSON.stringify([event.at, event.change])
      const place = placeOf(event.change)
      if (place === undefined || seen.has(key)) continue
      seen.add(key)
      log({ entry: 'notice', at: event.at, ...place, text: { en: textOf(event, en), 'zh-CN': textOf(event, zh) } })
    }
  })
  live.setShown(true)
  await live.run(signal)
}
