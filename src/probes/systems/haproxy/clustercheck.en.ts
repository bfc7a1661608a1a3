export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    listening: 'a program listens on port 9200',
    bound: 'the health check listens on',
    unit: 'unit of the health check',
    activeState: 'state of the unit',
    enabled: 'the health check starts at boot',
    answer: 'request to the health check',
    status: 'HTTP status of the health check',
    text: 'response of the health check',
    stateless: 'the health check reports no state of Galera',
    interpreter: 'first line of the script',
    errors: 'last messages of the health check'
  },
  negations: {
    enabled: 'the health check does not start at boot'
  },
  /** Texts for the values of facts. */
  values: {
    ok: '200: healthy',
    unavailable: '503: not healthy',
    'other-status': 'another status',
    'not-http': 'the answer is not HTTP',
    silent: 'no answer',
    refused: 'connection refused',
    unreachable: 'no connection',
    management: 'the management address only',
    loopback: 'the loopback address only',
    everywhere: 'every address (0.0.0.0)',
    cluster: 'the cluster network',
    elsewhere: 'another address',
    nothing: 'no address'
  }
} as const
