export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    holds: 'this controller has the VIP',
    network: 'network card of the VIP',
    answers: 'a database answers at the VIP',
    answer: 'connection to port 3306 of the VIP',
    loginError: 'error of the database',
    owners: 'configured to hold the VIP',
    balancerCloned: 'the resource for HAProxy is a clone',
    colocation: 'colocation of the VIP and HAProxy',
    tracked: 'tracked by keepalived',
    remarks: 'what Pacemaker and keepalived say',
    followsHaproxy: 'the VIP is only placed where HAProxy runs'
  },
  negations: {
    answers: 'no database answers at the VIP',
    followsHaproxy: 'the VIP may be placed where HAProxy does not run',
    holds: 'this controller does not have the VIP'
  },
  /** Texts for the values of facts. */
  values: {
    management: 'the management network',
    cluster: 'the cluster network',
    loopback: 'the loopback interface',
    elsewhere: 'another network card',
    nowhere: 'none',
    greeted: 'greeting of a database',
    'turned-away': 'the database rejects the client',
    closed: 'closed without an answer',
    silent: 'no answer',
    refused: 'connection refused',
    'timed-out': 'timed out',
    unreachable: 'no machine has the address',
    other: 'the answer is not from a database',
    pacemaker: 'Pacemaker',
    keepalived: 'keepalived',
    together: 'the VIP is only placed where HAProxy runs',
    advisory: 'together if possible',
    reversed: 'HAProxy only runs where the VIP is',
    apart: 'never together',
    none: 'none'
  }
} as const
