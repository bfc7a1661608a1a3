export const check = {
  yes: 'yes',
  no: 'no',
  /** For a fact without a value. */
  nothing: 'nothing',
  /** For an empty list. */
  emptyList: 'none',
  list: (items: readonly string[]) => items.join(', '),
  /** The controllers of a diagnosis. Its sentence is written for one, and stays right for several. */
  concerned: ([first, ...others]: readonly string[]) =>
    others.length === 0 ? `${first}` : `${first} (and ${others.join(', ')})`,
  matchers: {
    gte: (p: { limit: number }) => `at least ${p.limit}`,
    lte: (p: { limit: number }) => `at most ${p.limit}`,
    oneOf: (p: { values: readonly string[] }) => `one of ${p.values.join(', ')}`,
    matches: (p: { pattern: string }) => `text that matches /${p.pattern}/`,
    includes: (p: { value: string }) => `with ${p.value} in it`,
    not: (p: { of: string }) => `not ${p.of}`,
    same: 'the same on all controllers',
    distinct: 'different on each controller'
  },
  /** A fact with its value. */
  fact: (p: { fact: string; value: string }) => `${p.fact}: ${p.value}`,
  statements: (statements: readonly string[]) => statements.join('; '),
  scopes: {
    any: (p: { of: string }) => `on at least one controller: ${p.of}`,
    'exactly-one': (p: { of: string }) => `on exactly one controller: ${p.of}`
  },
  /** A value and the controllers that have it. */
  seen: (p: { value: string; nodes: readonly string[] }) => `${p.value} (${p.nodes.join(', ')})`,
  /** For a check that passes only now and then. */
  tally: (p: { failed: number; runs: number }) => `it failed in ${p.failed} of ${p.runs} tries`,
  /** Why a check may still pass by itself. */
  progress: {
    start: (p: { system: string; nodes: string }) => `${p.system} is starting on ${p.nodes}`,
    'state-transfer': (p: { system: string; nodes: string }) => `${p.system} is in a state transfer on ${p.nodes}`,
    election: (p: { system: string; nodes: string }) => `${p.system} is electing a coordinator on ${p.nodes}`,
    measurement: (p: { system: string; nodes: string }) => `${p.system} is measuring its sources on ${p.nodes}`,
    change: () => 'a service has changed a moment ago',
    'time-left': (seconds: number) => `After a change, this can take up to ${seconds} s.`,
    waiting: (p: { reasons: string; seconds: number }) => `Waiting for at most ${p.seconds} s: ${p.reasons}.`,
    still: (reasons: string) => `Still starting: ${reasons}.`,
    longer: (labs: string) => `To wait longer: quorate check ${labs} --watch`
  },
  nearMiss: {
    case: (p: { found: string; wanted: string }) =>
      `"${p.found}" differs from "${p.wanted}" only in upper and lower case.`,
    'stray-character': (p: { found: string; wanted: string }) =>
      `"${p.found}" differs from "${p.wanted}" only in punctuation or spaces.`
  },
  /** For experiments that failed. */
  experiment: {
    /** A script that printed nothing, or did not answer in time. */
    silent: 'nothing was printed',
    unanswered: (p: { value: string }) => `no answer in time: ${p.value}`,
    printed: (p: { node: string; value: string }) => `on ${p.node}: ${p.value}`,
    nobody: 'no controller was found for this step',
    undone: 'the cluster comes back after the fault is taken away',
    notBack: 'it did not come back',
    measured: (p: { outageMs: number; acknowledged: number; lost: number }) =>
      `The client had an outage of ${(p.outageMs / 1000).toFixed(1)} s, and lost ${p.lost} of ${p.acknowledged} writes`,
    begins: (p: { at: number; of: number; check: string }) => `Experiment ${p.at} of ${p.of}: ${p.check}`,
    step: (p: { at: number; of: number; says: string }) => `step ${p.at} of ${p.of}: ${p.says}`,
    withVictim: (p: { text: string; victim?: string }) =>
      p.text.replace(/\b(the) victim\b/gi, p.victim ?? '$1 chosen controller'),
    round: (labs: string) => `Each controller reboots once, for: ${labs}`,
    reboots: (node: string) => `Rebooting ${node}`,
    awaitsRound: (check: string) => `${check} has passed so far. Its reboots come later.`,
    secondTry: (check: string) => `${check} has not passed. It gets one more try, alone.`,
    repeated: (p: { check: string; why: string }) => `${p.check} is repeated at no cost, because ${p.why}.`,
    troubles: {
      services: "Quorate's own services (BMC, pager, time source) failed",
      engine: 'the engine did not answer',
      sleep: 'this machine was asleep or paused',
      overload: 'other programs overloaded this machine'
    },
    stepsPassed: (p: { passed: number; of: number }) => `${p.passed} of ${p.of} steps passed`,
    untested: (p: { promise: string; until: string }) => `not tested until «${p.until}» has passed: ${p.promise}`,
    running: (p: { check: string; says: string }) => `${p.check}: ${p.says}`
  },
  /** For a script that has to end with the exit code 0. */
  script: {
    unnamed: 'the script of this check',
    succeeds: 'succeeds',
    fails: (said: string) => `fails with «${said}»`,
    failsSilently: (exitCode: string) => `fails without a message (exit code ${exitCode})`
  },
  absent: 'not there yet',
  /** Why a fact is unknown. */
  unknown: {
    'machine-stopped': 'could not look: the machine is switched off',
    'machine-frozen': 'could not look: the machine is frozen',
    'machine-absent': 'could not look: there is no such machine',
    'time-out': 'could not look: no answer in time',
    'no-answer': 'could not look: no connection to the machine',
    'not-understood': 'could not look: the answer was not understood'
  },
  outcomes: { pass: 'passed', fail: 'FAILED', 'not-yet': 'not yet', blocked: 'waiting', error: 'ERROR' },
  /** Title above what a system itself says about a failure. */
  ownWords: 'In its own words',
  /** Where the setup of a controller differs. `+` stands before lines that only it has, `-` before those that it lacks. */
  differences: {
    title: 'Differences that may be the cause',
    others: (p: { node: string; place: string }) => `${p.node} differs from the two others in ${p.place}`,
    earlier: (p: { node: string; place: string; since: string }) =>
      `Changed on ${p.node} since this check passed last (${p.since}), in ${p.place}`,
    start: (p: { node: string; place: string; since: string }) =>
      `Changed on ${p.node} since this check first ran (${p.since}), in ${p.place}`,
    right: (node: string) => `On ${node}, unlike in the setups that are known to be right:`,
    settings: (p: { node: string; place: string }) =>
      `On ${p.node}, in ${p.place}, unlike in the setups that are known to be right:`,
    notSet: (name: string) => `${name} (missing)`,
    places: {
      firewall: 'the rules of its firewall',
      units: 'the units that start at boot',
      sockets: 'the ports that programs listen on',
      packages: 'its installed packages',
      network: 'its network interfaces and routes',
      grants: 'the accounts and grants of the database',
      broker: 'the users, permissions and policies of the broker',
      identity: 'the endpoints, users and roles of Keystone',
      arp: 'its static ARP entries',
      kernel: 'the settings of the running kernel',
      frozen: 'the processes that a signal has stopped',
      cookie: 'its Erlang cookie',
      authkey: 'the key of Corosync',
      limits: 'the limits of the running broker',
      timers: 'the timers that run'
    }
  },
  files: {
    unreadable: (p: { node: string; path: string; unit: string }) =>
      `${p.path} on ${p.node} cannot be read by ${p.unit}:`,
    unwritable: (p: { node: string; path: string; unit: string }) =>
      `${p.unit} on ${p.node} cannot write to ${p.path}:`,
    untried: (p: { node: string; path: string; unit: string }) =>
      `${p.path} on ${p.node} has changed since ${p.unit} failed. Start the unit again.`,
    newer: (p: { node: string; path: string; unit: string }) =>
      `${p.path} on ${p.node} has changed since systemd last started or reloaded ${p.unit}.`,
    ignored: (p: { node: string; path: string; pattern: string }) =>
      `${p.path} on ${p.node} is not read, because its name does not match ${p.pattern}.`
  },
  options: {
    title: 'In your files',
    set: (p: { node: string; file: string }) => `${p.file} on ${p.node}:`,
    absent: (p: { node: string; file: string; name: string }) =>
      `${p.name} is not set on ${p.node}. This is the nearest line, in ${p.file}:`
  },
  report: {
    points: (p: { points: number; possible: number }) => `${p.points}/${p.possible}`,
    expected: 'expected',
    observed: 'observed',
    why: 'why',
    cause: 'cause',
    look: 'look',
    says: 'says',
    /** A system's own message about a failure. */
    saidBy: (p: { node: string; command: string }) => `${p.command} on ${p.node}:`,
    saidOn: (node: string) => `On ${node}:`,
    /** Above output whose command the learner cannot paste. */
    readOn: (node: string) => `Read on ${node}:`,
    differs: 'differs',
    file: 'file',
    /** For a check that passes while its service logs errors. */
    keepsLogging: 'It passes, but the service keeps logging errors.',
    waitsFor: (p: { check: string }) => `waits for: ${p.check}`,
    notYet: 'You have not reached this yet.',
    summary: (p: { points: number; possible: number; counts: readonly string[] }) =>
      `${p.points} of ${p.possible} points: ${p.counts.join(', ')}`,
    left: {
      experiments: (p: { points: number; lab: string }) =>
        `Experiments give ${p.points} more: quorate check ${p.lab} --behaviour`,
      questions: (p: { points: number; lab: string }) => `Questions give ${p.points} more: quorate quiz ${p.lab}`
    },
    counts: {
      pass: (n: number) => `${n} passed`,
      fail: (n: number) => `${n} failed`,
      'not-yet': (n: number) => `${n} not yet`,
      blocked: (n: number) => `${n} waiting`,
      error: (n: number) => `${n} could not be checked`
    }
  }
} as const

export const checkErrors = {} as const
