const sources = {
  'time-source': 'lab host',
  controller: 'controller',
  'own-clock': 'own clock',
  stranger: 'stranger',
  none: 'no source',
  unsynchronised: 'not synced'
} as const

export const en = {
  name: 'chrony',
  source: sources,
  follows: (p: { state: keyof typeof sources }) => `time source: ${sources[p.state]}`,
  followsController: (p: { name: string }) => `time source: ${p.name}`
} as const
