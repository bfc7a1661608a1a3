export const en = {
  name: 'Galera',
  alone: 'not clustered',
  size: (p: { from: number; to: number }) => `Galera size ${p.from} → ${p.to}`,
  status: (p: { status: string }) => `Galera is ${p.status}`,
  state: (p: { state: string }) => `Galera is ${p.state}`
} as const
