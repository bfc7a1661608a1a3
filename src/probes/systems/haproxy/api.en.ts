import { en as clustercheck } from './clustercheck.en.ts'

export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    listening: 'a program listens on port 8774',
    bound: 'the API listens on',
    unit: 'unit of the API',
    activeState: 'state of the unit',
    enabled: 'the API starts at boot',
    answer: 'request to the API',
    status: 'HTTP status of the API',
    vipAnswer: 'request to the VIP',
    vipStatus: 'HTTP status at the VIP'
  },
  negations: {
    enabled: 'the API does not start at boot'
  },
  values: clustercheck.values
} as const
