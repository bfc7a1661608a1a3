export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    managementSilent: 'controllers that do not answer on the management network',
    clusterSilent: 'controllers that do not answer on the cluster network',
    slowest: 'longest round-trip time (ms)'
  }
} as const
