const sources = {
  'time-source': 'lab host',
  controller: 'controller',
  'own-clock': 'own clock',
  stranger: 'stranger',
  none: 'no source',
  unsynchronised: 'not synced'
} as const

export const en = {
  name: 'Time',
  source: sources,
  follows: (p: { state: keyof typeof sources }) => `time: ${sources[p.state]}`,
  followsController: (p: { name: string }) => `time: ${p.name}`
} as const
