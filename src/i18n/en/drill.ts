const meant = (name: string | undefined): string => (name === undefined ? '' : ` Did you mean ${name}?`)

/** Formats milliseconds as seconds, and from two minutes on as minutes. */
const time = (ms: number): string =>
  ms < 120_000
    ? `${(ms / 1000).toFixed(1)} s`
    : `${Math.floor(ms / 60_000)} min ${Math.floor((ms % 60_000) / 1000)} s`.replace(' 0 s', '')

const writes = (things: string) => (p: { acknowledged: number; lost: number | null }) =>
  p.lost === null
    ? `Lost ${things} could not be counted, because the service was not back.`
    : `${p.lost} of ${p.acknowledged} acknowledged ${things} lost.`

export const drill = {
  title: 'Drills',
  steps: {
    'check-health': 'Running the checks that the drill needs',
    'prepare-drill': 'Preparing the controllers',
    'start-client': 'Starting the client that plays the users',
    'place-fault': 'Waiting for the first reports of users',
    'wait-for-client': 'Watching until the client is served for 30 s',
    'count-writes': 'Looking for every acknowledged write',
    'repeat-fault': 'Trying whether the outage comes back'
  },
  time,
  axis: 'seconds',
  operations: {
    row: 'write a row',
    connect: 'connect, write',
    message: 'send a message',
    call: 'call a service',
    api: 'ask the API',
    login: 'log in',
    token: 'check a token'
  },
  sources: {
    machines: 'machines',
    corosync: 'Corosync',
    pacemaker: 'Pacemaker',
    haproxy: 'HAProxy',
    galera: 'Galera',
    rabbitmq: 'RabbitMQ',
    monitoring: 'monitoring'
  },
  you: 'you',
  legend: '= answered  ~ slow  ! some failed  x all failed',
  markLegend: '| noticed  * started or stopped  F fenced  V VIP  A page  $ command',
  unchanged: (seconds: number) => `… ${seconds} s without a change`,
  outage: (ms: number) => `Outage: ${time(ms)}.`,
  soFar: (ms: number) => `Outage so far: ${time(ms)}.`,
  failing: (operations: string) => `Failing or slow now: ${operations}.`,
  served: 'All requests are answered now.',
  rows: writes('rows'),
  messages: writes('messages'),
  paused: (ms: number) => `The lab host itself stood still for ${time(ms)}, which does not count.`,
  noticedFirst: (p: { source: string; ms: number }) => `${p.source} noticed first, after ${time(p.ms)}.`,
  unnoticed: 'No system of the cluster reported it.',
  list: {
    none: 'This course has no drills.',
    locked: (labs: string) => `needs ${labs}`,
    open: 'not tried',
    running: 'running',
    practised: (score: number) => `practice: ${score} of 100`,
    counted: (score: number) => `${score} of 100`,
    brokenOff: 'broken off',
    rule: 'Your first run of a drill is practice. The second has another cause or controller, and counts. A false alarm is an extra run for practice.',
    ruleInExam: 'In the exam, the first run of a drill counts.'
  },
  begin: {
    counts: 'This run counts for your grade, unless it is a false alarm.',
    practice: 'This run is practice.',
    unpassed: (labs: string) =>
      `You have not passed these labs yet: ${labs}. The drill begins only if their checks pass now.`,
    question: 'The controllers are saved now, and rolled back when the drill ends. Begin?',
    notReady: (p: { check: string; lab: string }) =>
      `The cluster is not healthy enough for this drill. This check of the lab ${p.lab} does not pass: ${p.check}.`,
    goThere: (lab: string) => `See why: quorate check ${lab}`,
    budget: (ms: number) => `Outage budget: ${time(ms)}.`,
    next: `Look around in new shells (quorate shell NODE), and watch the client with: quorate drill
Say what you found: quorate drill answer
When the service is back: quorate drill finish. To give up: quorate drill abort`,
    nextOfWork: `Do the work in new shells (quorate shell NODE), and watch the client with: quorate drill
When it is done: quorate drill finish. To give up: quorate drill abort`
  },
  shift: {
    offer: 'For three incidents in which you are not told the drill: quorate drill on-call',
    title: (number: number, of: number) => `On call: incident ${number} of ${of}`,
    rules: 'You get only the report of the users, and it may be a false alarm. A shift is practice.',
    faults: (p: { all: number; unmet: number }) =>
      p.unmet === 0
        ? 'You have met every fault that fits the labs you have passed, so faults repeat.'
        : `Faults that fit the labs you have passed: ${p.all}. New to you: ${p.unmet}.`,
    heading: (left: number) => (left > 0 ? `Your shift so far (${left} more to come)` : 'Your shift is over'),
    incident: (p: { number: number; drill: string | undefined; score: number }) =>
      `Incident ${p.number} (${p.drill ?? 'false alarm'}): ${p.score} points.`,
    diagnosed: (ms: number) => `Right diagnosis after ${time(ms)}.`,
    undiagnosed: 'No right diagnosis.',
    next: 'Take the next incident: quorate drill on-call'
  },
  answer: {
    title: 'Your answer',
    questions: {
      isWrong: 'Is something wrong?',
      system: 'In which system is the weakness that lets users suffer?',
      nodes: 'On which controllers?',
      cause: 'What is the cause?',
      evidence: 'Which of your commands shows it?'
    },
    yes: 'Yes, users suffer',
    no: 'No, all is well',
    allNodes: 'all three',
    other: 'None of these',
    none: 'not answered',
    noCommand: 'You have not run a command in this drill yet. Look around, and answer again.',
    choices: (option: string) => `Choices for ${option}:`,
    changeable: 'You can change your answer until you finish.'
  },
  finish: {
    question: 'Finish the drill? It is judged, and the controllers are rolled back.',
    whileFailing: 'The client is not served at the moment.',
    abortQuestion: 'Give up? Your answers count, a repair does not, and the controllers are rolled back.',
    rollingBack: 'The controllers are being rolled back. You can read the review in the meantime.',
    rolledBack: 'The controllers are as they were before the drill.'
  },
  review: {
    verdicts: {
      repaired: 'Repaired: the service is back, and the cause is gone.',
      mitigated: 'The service is back, but the cause is not gone.',
      'rolled-back': 'Rolled back, not repaired. In real life that loses every write since the snapshot.',
      'not-served': 'Not repaired: the client was not served for 30 s on end.',
      'given-up': 'Given up.',
      'left-alone': 'Right: nothing was wrong, and you left the cluster alone.',
      'false-alarm': 'Nothing was wrong. A false alarm or a needless repair earns no points.',
      done: 'The work is done.',
      'not-done': 'The work is not done on every controller.'
    },
    score: (total: number) => `${total} of 100 points`,
    parts: {
      notice: 'Noticed that something is wrong',
      where: 'Named system and controllers',
      why: 'Named the cause',
      evidence: 'Had evidence',
      work: 'Work done',
      service: 'Service back',
      budget: 'Within the outage budget',
      cause: 'Checks pass, and the outage stays away',
      harm: 'No acknowledged write lost',
      calm: 'Said that all is well, and changed nothing'
    },
    caps: {
      'lost-writes': 'Acknowledged writes were lost, so the drill earns 50 points at most.',
      safeguard: 'A safeguard such as fencing was off at the end, so the drill earns 50 points at most.'
    },
    slower: (ms: number) => `That is more than the usual ${time(ms)}, because this machine is slower.`,
    unpassed: (checks: string) => `Checks that did not pass at the end: ${checks}`,
    againBegins: 'The drill tests the repair: it tries to bring the fault back',
    again: (p: { ms: number; budget: number }) =>
      `When the drill tried to bring the fault back, the outage was ${time(p.ms)}; a repaired cluster has ${time(p.budget)} at most.`,
    right: (answer: string) => `right: ${answer}`,
    first: (answer: string) => `at first: ${answer}`,
    timeline: 'Timeline',
    events: 'What happened when',
    moreEvents: (count: number) => `${count} more are in the recording: --json`,
    errors: 'What the client was told',
    notes: 'Your notes',
    askNotes: 'Write three sentences: what happened, why, and what you would change.',
    notesCommand: 'Save them with: quorate drill review --notes "…"'
  },
  replay: {
    command: (p: { node: string; text: string }) => `You ran on ${p.node}: ${p.text}`,
    hint: (name: string) => `To watch the failure in the picture: quorate drill replay ${name}`,
    end: (name: string) => `The cause, and the right repair: quorate drill review ${name}`
  },
  prove: {
    question: 'Each rehearsal breaks the cluster and rolls it back. Go on?',
    right: 'right',
    wrong: 'wrong',
    unhealthy: (checks: string) => `not passed before or after: ${checks}`
  },
  /** A grade shows this text. */
  noRun: 'No run has counted yet.',
  quoted: (notes: string) => `The learner's notes: ${notes}`,
  ui: {
    beginning: 'Beginning the drill',
    ending: 'Judging the drill',
    loading: 'Reading the drills…',
    confirmKeys: 'Enter yes   Esc no',
    choiceKeys: '↑↓ choose   Enter answer   Esc back',
    notesKeys: 'Enter save   Esc back',
    noReview: 'You have not ended this drill yet, so it has no review.',
    over: 'The drill has ended outside of this window.'
  }
} as const

const nameOf = { drill: 'drill', fault: 'fault', system: 'system', cause: 'cause', repair: 'repair' } as const

export const drillErrors = {
  'drill-name-unknown': (p: { of: keyof typeof nameOf; id: string; nearest: string | undefined; known: string }) => ({
    message: `There is no ${nameOf[p.of]} «${p.id}».${meant(p.nearest)}`,
    fix: p.known === '' ? 'This course has none.' : `There are: ${p.known}.`
  }),
  'drill-running': (p: { name: string }) => ({
    message: `The drill ${p.name} is running. Until it ends there are no checks, solutions or new snapshots, and no other drill.`,
    fix: 'End it first: quorate drill finish, or quorate drill abort'
  }),
  'shift-locked': (p: { lab: string | undefined }) =>
    p.lab === undefined
      ? {
          message: 'A shift needs drills with faults, and this course has none.',
          fix: 'See its drills: quorate drill list'
        }
      : {
          message:
            'A shift takes its incidents from drills whose labs you have passed, and there is no such drill yet.',
          fix: `See which labs each drill needs: quorate drill list. If you have set one up, check it: quorate check ${p.lab}`
        },
  'drill-absent': (_: Record<string, never>) => ({
    message: 'No drill is running.',
    fix: 'Choose one: quorate drill list'
  }),
  'drill-broken-off': (p: { drill: string }) => ({
    message: `The drill ${p.drill} was broken off before it was judged, as happens after two hours, or when the controllers or this machine are stopped. The run does not count, and the controllers are rolled back before their next use.`,
    fix: `Begin it again: quorate drill ${p.drill}`
  }),
  'drill-unanswered': (_: Record<string, never>) => ({
    message: 'You have not said yet whether something is wrong.',
    fix: 'Answer first: quorate drill answer'
  }),
  'drill-system-first': (_: Record<string, never>) => ({
    message: 'Causes belong to a system, and you have named none.',
    fix: 'Add --system. The choices: quorate drill answer'
  }),
  'drill-evidence': (p: { text: string }) => ({
    message: `None of the commands that you have run in this drill contains «${p.text}».`,
    fix: 'Run the command in a shell that was opened during the drill, or with quorate exec, and answer again.'
  }),
  'drill-client-unserved': (p: { operation: string; detail: string | undefined }) => ({
    message: `The client is not served even without a fault (${p.operation}: ${p.detail ?? 'answers take over a second'}). Nothing was measured, and the controllers are rolled back.`,
    fix: 'The lab host has to reach the VIP and the brokers: look at the packet filters of the controllers. On a busy machine, end other programs.'
  }),
  'drill-overloaded': (p: { drill: string }) => ({
    message:
      'This machine was overloaded during the drill, so the outage could not be measured. The run does not count, and the controllers are rolled back.',
    fix: `End other programs, and begin it again: quorate drill ${p.drill}`
  }),
  'drill-client-ended': (p: { log: string }) => ({
    message: 'The client of the drill has ended unexpectedly, so there is no result.',
    fix: `Its output is in ${p.log}. Begin the drill again.`
  }),
  'drill-no-symptom': (p: { drill: string }) => ({
    message:
      'The fault that was drawn had no effect on the client in your cluster. The run does not count, and the controllers are rolled back.',
    fix: `Take the next cause: quorate drill ${p.drill}`
  }),
  'drill-step-failed': (p: { node: string; exitCode: number | undefined; detail: string }) => ({
    message: `A step of the drill ${p.exitCode === undefined ? 'did not end' : `failed with exit code ${p.exitCode}`} on ${p.node}${p.detail === '' ? '' : ` (${p.detail})`}. The run does not count, and the controllers are rolled back.`,
    fix: 'The drill may not fit your setup. Try it again, or take another one: quorate drill list'
  }),
  'drill-no-target': (_: Record<string, never>) => ({
    message:
      'No controller has the role that the fault needs, such as holding the VIP. The controllers are rolled back.',
    fix: 'See what is missing: quorate check haproxy'
  }),
  'option-number': (p: { name: string; least: number; most: number }) => ({
    message: `${p.name} takes a number from ${p.least} to ${p.most}.`,
    fix: 'Correct it, or leave it out.'
  }),
  'exam-no-practice': (p: { drill: string }) => ({
    message: `The drill ${p.drill} is part of the exam, in which there are no practice runs.`,
    fix: 'Begin it without --seed.'
  }),
  'recording-absent': (p: { name: string | undefined }) => ({
    message:
      p.name === undefined
        ? 'You have not ended a drill yet.'
        : `There is no recording of «${p.name}», and no such file.`,
    fix: 'See your drills: quorate drill list'
  }),
  'recording-wrong': (p: { file: string }) => ({
    message: `${p.file} is not a recording of a drill of this course.`,
    fix: 'Name a file from the folder drills/recordings of a home, and its course with --course.'
  })
}
