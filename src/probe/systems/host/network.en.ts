export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    managementReached: 'controllers that answer on the management network',
    managementSilent: 'controllers that do not answer on the management network',
    clusterReached: 'controllers that answer on the cluster network',
    clusterSilent: 'controllers that do not answer on the cluster network',
    slowest: 'longest round-trip time (ms)',
    timeSource: "the lab host's time source",
    clockOffset: "offset from the lab host's clock (ms)"
  },
  /** Texts for the values of facts. */
  values: {
    answers: 'answers',
    unsynchronised: 'answers, but is not synchronised',
    refused: 'connection refused',
    silent: 'does not answer'
  }
} as const
