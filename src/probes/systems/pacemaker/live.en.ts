const members = {
  online: 'online',
  standby: 'standby',
  maintenance: 'maintenance',
  pending: 'joining',
  offline: 'offline',
  unclean: 'UNCLEAN',
  notSetUp: 'not set up',
  apart: 'no cluster'
} as const
type Member = keyof typeof members

export const en = {
  name: 'Pacemaker',
  member: members,
  /** DC: designated coordinator. */
  coordinator: (p: { state: Member }) => `DC ${members[p.state]}`,
  resource: {
    started: 'runs',
    unpromoted: 'unpromoted',
    wanted: 'not started',
    disabled: 'disabled',
    failed: 'failed',
    startFailed: 'start failed'
  },
  coordinates: (p: { name: string }) => `${p.name} coordinates the cluster`,
  noCoordinator: 'the cluster has no coordinator',
  memberBecame: (p: { name: string; state: Member }) => `${p.name}: is ${members[p.state]} in Pacemaker`,
  moved: (p: { name: string; from: string; to: string }) => `${p.name} ${p.from} → ${p.to}`,
  resourceBecame: (p: { name: string; state: 'started' | 'wanted' | 'disabled' | 'failed' | 'gone' }) =>
    ({
      started: `${p.name} started`,
      wanted: `${p.name} is not running`,
      disabled: `${p.name} disabled`,
      failed: `${p.name} failed`,
      gone: `${p.name} removed from the cluster`
    })[p.state]
} as const
