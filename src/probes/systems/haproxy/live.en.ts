export const en = {
  name: 'HAProxy',
  servers: (p: { count: string }) => `${p.count} up`,
  up: (p: { server: string }) => `HAProxy sees ${p.server} up`,
  down: (p: { server: string }) => `HAProxy sees ${p.server} down`
} as const
