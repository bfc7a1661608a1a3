type FileOfUnit = Readonly<Record<'on' | 'path' | 'unit' | 'pattern', string>> & { readonly resource?: string }

export const check = {
  yes: 'yes',
  no: 'no',
  /** This word stands for a fact without a value. */
  nothing: 'nothing',
  /** This word stands for an empty list. */
  emptyList: 'none',
  list: (items: readonly string[]) => items.join(', '),
  /**
   * Names the controllers of a diagnosis. The diagnosis is written for one controller, and has to stay right for
   * several.
   */
  concerned: ([first, ...others]: readonly string[]) =>
    others.length === 0 ? `${first}` : `${first} (and ${others.join(', ')})`,
  allNodes: 'all three controllers',
  /** This text follows the thing that is on these controllers. */
  on: (nodes: string) => ` on ${nodes}`,
  /**
   * Shortens the list of all three controllers in a diagnosis. A subject stays singular, because its verb is singular.
   */
  withAllNodes: (p: { text: string; nodes: string }) =>
    p.text
      .split(p.nodes)
      .reduce((before, after) =>
        /\b[Oo]n $/.test(before) && !before.includes('all three controllers')
          ? `${before}all three controllers${after}`
          : `${before}${/(?:^|\. )$/.test(before) ? 'Each' : 'each'} controller${after}`
      ),
  matchers: {
    gte: (p: { limit: number }) => `at least ${p.limit}`,
    lte: (p: { limit: number }) => `at most ${p.limit}`,
    oneOf: (p: { values: readonly string[] }) => `one of ${p.values.join(', ')}`,
    matches: (p: { pattern: string }) => `text that matches /${p.pattern}/`,
    includes: (p: { value: string }) => `with ${p.value} in it`,
    lacks: (p: { value: string }) => `without ${p.value}`,
    not: (p: { of: string }) => `not ${p.of}`,
    same: 'the same on all controllers',
    distinct: 'different on each controller'
  },
  fact: (p: { fact: string; value: string }) => `${p.fact}: ${p.value}`,
  statements: (statements: readonly string[]) => statements.join('; '),
  scopes: {
    any: (p: { of: string }) => `on at least one controller: ${p.of}`,
    'exactly-one': (p: { of: string }) => `on exactly one controller: ${p.of}`
  },
  /** Names a value, with the controllers that have the value. */
  seen: (p: { value: string; nodes: readonly string[] }) => `${p.value} (${p.nodes.join(', ')})`,
  /** This text is for a check that passes only now and then. */
  tally: (p: { failed: number; runs: number }) => `it failed in ${p.failed} of ${p.runs} tries`,
  /** These texts say why a check may still pass by itself. */
  progress: {
    start: (p: { system: string; nodes: string }) => `${p.system} is starting on ${p.nodes}`,
    'state-transfer': (p: { system: string; nodes: string }) => `${p.system} is in a state transfer on ${p.nodes}`,
    election: (p: { system: string; nodes: string }) => `${p.system} is electing a coordinator on ${p.nodes}`,
    measurement: (p: { system: string; nodes: string }) => `${p.system} is measuring its sources on ${p.nodes}`,
    change: () => 'a service has changed a moment ago',
    'time-left': (seconds: number) => `After a change, this can take up to ${seconds} s.`,
    waiting: (p: { reasons: string; seconds: number }) => `Waiting for at most ${p.seconds} s: ${p.reasons}.`,
    still: (reasons: string) => `It may still pass: ${reasons}.`,
    longer: (labs: string) => `To wait longer: quorate check ${labs} --watch`
  },
  nearMiss: {
    case: (p: { found: string; wanted: string }) =>
      `"${p.found}" differs from "${p.wanted}" only in upper and lower case.`,
    'stray-character': (p: { found: string; wanted: string }) =>
      `"${p.found}" differs from "${p.wanted}" only in punctuation or spaces.`
  },
  /** These texts describe a failed experiment. */
  experiment: {
    /** These two texts are for a script that has printed nothing, or has not answered in time. */
    silent: 'nothing was printed',
    unanswered: (p: { value: string }) => `no answer in time: ${p.value}`,
    printed: (p: { node: string; value: string }) => `on ${p.node}: ${p.value}`,
    /** This text introduces the output of a step on the controllers. */
    notPassed: (printed: string) => `The step did not pass ${printed}`,
    nobody: 'no controller was found for this step',
    undone: 'the cluster comes back after the fault is taken away',
    notBack: 'it did not come back',
    fencing: 'during the experiment',
    /** The controller of the client follows in brackets. */
    fenced: (p: { target: string; time: string; client: string; reason: string | undefined }) =>
      `${p.target} was fenced at ${p.time}${p.reason === undefined ? '' : ` because «${p.reason}»`}, at the request of ${p.client}`,
    measured: (p: { outageMs: number; acknowledged: number; lost: number }) =>
      `The client had an outage of ${(p.outageMs / 1000).toFixed(1)} s, and lost ${p.lost} of ${p.acknowledged} writes`,
    begins: (p: { at: number; of: number; check: string }) => `Experiment ${p.at} of ${p.of}: ${p.check}`,
    step: (p: { at: number; of: number; says: string }) => `step ${p.at} of ${p.of}: ${p.says}`,
    withVictim: (p: { text: string; victim?: string }) =>
      p.text.replace(/(?<!drawn as )\b(the) victim\b/gi, p.victim ?? '$1 chosen controller'),
    round: (labs: string) => `Each controller reboots once, for: ${labs}`,
    reboots: (node: string) => `Rebooting ${node}`,
    awaitsRound: (check: string) => `${check} has passed so far. Its reboots come later.`,
    secondTry: (check: string) => `${check} has not passed. It gets one more try, alone.`,
    repeated: (p: { check: string; why: string }) => `${p.check} is repeated at no cost, because ${p.why}.`,
    troubles: {
      services: "Quorate's own services (BMC, power strip, pager, time source, backup store) failed",
      engine: 'the engine did not answer',
      sleep: 'this machine was asleep or paused',
      overload: 'other programs overloaded this machine',
      'time-port': 'the time source cannot listen on UDP port 1123 of the lab host',
      'bmc-port': 'the virtual BMC cannot listen on port 8443 of the lab host',
      'pager-port': 'the pager cannot listen on port 8911 of the lab host',
      'store-port': 'the backup store cannot listen on port 8912 of the lab host',
      'strip-port': 'the power strip cannot listen on port 8913 of the lab host'
    },
    afterOtherLab: 'it ran only after a rollback that another lab had made necessary',
    lastFailure: (p: { why: string; step: string; printed: string }) =>
      `${p.why}. In the last try, the step «${p.step}» did not pass ${p.printed}`,
    stepsPassed: (p: { passed: number; of: number }) => `${p.passed} of ${p.of} steps passed`,
    untested: (p: { promise: string; until: string }) => `not tested until «${p.until}» has passed: ${p.promise}`,
    running: (p: { check: string; says: string }) => `${p.check}: ${p.says}`
  },
  /** These texts are for a check that looks for one line. */
  lines: {
    one: (line: string) => `the line «${line}»`,
    without: (line: string) => `no line «${line}»`,
    none: 'no similar line'
  },
  /** These texts are for a script that has to end with the exit code 0. */
  script: {
    unnamed: 'the script of this check',
    succeeds: 'succeeds',
    fails: (said: string) => `fails with «${said}»`,
    failsSilently: (exitCode: string) => `fails without a message (exit code ${exitCode})`
  },
  absent: 'not there yet',
  /** These texts say why a fact is unknown. */
  unknown: {
    'machine-stopped': 'could not look: the machine is switched off',
    'machine-frozen': 'could not look: the machine is frozen',
    'machine-absent': 'could not look: there is no such machine',
    'time-out': 'could not look: no answer in time',
    'no-answer': 'could not look: no connection to the machine',
    'not-understood': 'could not look: the answer was not understood'
  },
  tooLarge: (p: { file: string; kilobytes: number }) =>
    `could not look: ${p.file} is over the limit of ${p.kilobytes} kB; delete its comments`,
  outcomes: { pass: 'passed', fail: 'FAILED', 'not-yet': 'not yet', blocked: 'waiting', error: 'ERROR' },
  shell: {
    /** A command without a page was typed by hand. */
    refused: (p: { node: string; page: number | undefined }) =>
      `Your command failed on ${p.node}${p.page === undefined ? '' : `, in a block of page ${p.page}`}:`,
    missing: (p: { node: string; page: number | undefined; ranOn: string }) =>
      `This block of page ${p.page} was ${p.ranOn ? `run on ${p.ranOn}, but not` : 'left out'} on ${p.node}:`
  },
  taskStates: {
    'not-begun': 'not begun',
    'under-way': 'under way',
    'experiments-left': 'passed, experiments left',
    passed: 'passed',
    failed: 'FAILED'
  },
  differences: {
    others: (p: { node: string; place: string }) => `${p.node} differs from the two others in ${p.place}:`,
    lacksFile: (p: { node: string; place: string }) => `${p.node} lacks ${p.place}, which the two others have.`,
    extraFile: (p: { node: string; place: string }) => `Only ${p.node} has ${p.place}.`,
    earlier: (p: { on: string; place: string; since: string }) =>
      `Changed in ${p.place}${p.on} since this check last passed (${p.since}):`,
    start: (p: { on: string; place: string; since: string }) =>
      `Changed in ${p.place}${p.on} since this check first ran (${p.since}):`,
    settings: (p: { on: string; place: string }) => `In ${p.place}${p.on}, this differs from a working setup:`,
    additions: (p: { on: string; place: string }) => `This was added to ${p.place}${p.on}. It may be harmless:`,
    places: {
      cib: "Pacemaker's configuration",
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
    mode: (p: { mode: string; owner: string }) => `(mode ${p.mode}, owner ${p.owner})`,
    unreadable: (p: FileOfUnit) => `${p.path}${p.on} cannot be read by ${p.unit}:`,
    unwritable: (p: FileOfUnit) => `${p.unit}${p.on} cannot write to ${p.path}:`,
    untried: (p: FileOfUnit) =>
      `${p.path}${p.on} has changed since ${p.unit} failed. ${p.resource ? `To let Pacemaker start it again: crm resource cleanup ${p.resource}` : 'Start the unit again.'}`,
    newer: (p: FileOfUnit) => `${p.path}${p.on} has changed since systemd last started or reloaded ${p.unit}.`,
    ignored: (p: FileOfUnit) => `${p.path}${p.on} is not read, because its name does not match ${p.pattern}.`,
    misplaced: (p: FileOfUnit) =>
      `${p.path}${p.on} is not read. On Debian, ${p.unit} reads ${p.pattern.replaceAll(' ', ', ')}.`
  },
  options: {
    set: (p: { on: string; file: string }) => `${p.file}${p.on}:`,
    absent: (p: { on: string; file: string; name: string }) =>
      `${p.name} is not set${p.on}. This is the nearest line, in ${p.file}:`
  },
  report: {
    points: (p: { points: number; possible: number }) => `${p.points}/${p.possible}`,
    found: 'found',
    needed: 'needed',
    note: 'note',
    why: 'why',
    look: 'look',
    missing: 'missing',
    before: 'before',
    details: 'Details',
    moreLines: (count: number) => (count === 1 ? '(and 1 more line)' : `(and ${count} more lines)`),
    /** A screen reader gets this in place of the mark under a word. */
    marked: (word: string) => `(look at: ${word})`,
    reported: (on: string) => `The system reports${on}:`,
    read: (on: string) => `The check has read${on}:`,
    /** This text is for a check that passes while its service logs errors. */
    keepsLogging: 'It passes, but the service keeps logging errors.',
    waiting: (count: number) => (count === 1 ? '1 check waits for this one.' : `${count} checks wait for this one.`),
    noCause: 'Quorate has found no cause.',
    notYet: 'You have not reached this yet.',
    summary: (p: { points: number; possible: number; counts: readonly string[] }) =>
      `${p.points} of ${p.possible} points: ${p.counts.join(', ')}`,
    left: {
      experiments: (p: { points: number; lab: string }) =>
        `Experiments give ${p.points} more: quorate check ${p.lab} --experiments`,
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
