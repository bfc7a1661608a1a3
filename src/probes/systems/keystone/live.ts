import { defineLive } from '../../live/live-system.ts'

const words = { name: 'Keystone' } as const

/** This row shows only the processes. The row of HAProxy shows whether they answer. */
export const keystoneLive = defineLive({
  words: { en: words, 'zh-CN': words },
  row: 9,
  rank: 7,
  units: ['keystone'],
  processes: ['uwsgi_python3', 'uwsgi_python311', 'uwsgi_python313'],
  argument: '/etc/keystone/keystone-uwsgi.ini',
  queries: {}
})
