import { defineLive } from '../../live/live-system.ts'

const words = { name: 'Placement' } as const

/** This row shows only the processes. The row of HAProxy shows whether they answer. */
export const placementLive = defineLive({
  words: { en: words, 'zh-CN': words },
  row: 10,
  rank: 12,
  units: ['placement-api'],
  processes: ['uwsgi_python3', 'uwsgi_python311', 'uwsgi_python313'],
  argument: '/etc/placement/placement-api-uwsgi.ini',
  queries: {}
})
