import { plainMoment } from '../moment.ts'

const learners = (count: number): string => (count === 1 ? '1 learner' : `${count} learners`)

const newToken = 'Run on the server: lxc config trust add --name quorate (Incus: incus config trust add quorate).'

const makeRoom =
  'Remove graded exams (quorate class remove --exam EXAM), or free disk on that server and run `doctor --fix` there.'

const noScreen = {
  absent: (name: string) => `${name} is not logged in, or works in a shell outside the desk's tmux.`,
  taken: (name: string) => `Somebody else is watching ${name}. Only one person can do that at a time.`,
  silent: (name: string) => `The desk of ${name} has stopped answering.`,
  outdated: (name: string) => `The desk of ${name} has another version of Quorate. Update it: quorate class add`
}

export const classes = {
  steps: {
    'ship-packages': 'Fetching packages for the server',
    'copy-program': 'Copying program and course to the server'
  },
  joined: (server: string) => `The server ${server} trusts this machine.`,
  lowLevel: (server: string) =>
    `The engine of ${server} restores snapshots only in projects that allow low-level settings, so its seats allow them. The gate of each desk still refuses such settings: docs/reference/class-limits.md.`,
  lowBuffers: (server: string, command: string) =>
    `Corosync does not start on the controllers of ${server}, because the kernel's limit for socket buffers is too low. Run this as root on that server: ${command}`,
  preparing: (server: string) => `Preparing ${server}`,
  newcomers: (count: number) => `New in the class: ${count}`,
  buildQuestion: 'Build their seats?',
  course: {
    moreMemory: (p: { needed: number; reserved: number }) =>
      `This course needs ${p.needed} GiB of memory for each learner, but the class has reserved ${p.reserved}. Make sure that the servers have the rest free.`,
    changes: (p: {
      folder: string
      added: readonly string[]
      removed: readonly string[]
      reweighted: readonly string[]
      exams: readonly { id: string; is: 'new' | 'removed' | 'changed' }[]
      hasOtherRules: boolean
    }) =>
      [
        `All learners get the course in ${p.folder}:`,
        p.added.length > 0 && `new labs: ${p.added.join(', ')}`,
        p.removed.length > 0 && `labs that go: ${p.removed.join(', ')}`,
        p.reweighted.length > 0 && `labs with other points: ${p.reweighted.join(', ')}`,
        ...p.exams.map(({ id, is }) => `the exam ${id} ${{ new: 'is new', removed: 'goes', changed: 'changes' }[is]}`),
        p.hasOtherRules && 'deadlines or the rules of grading change'
      ]
        .filter(Boolean)
        .join('\n  '),
    question: 'Change the course?'
  },
  repeated: (p: { names: string; column: string }) =>
    `Listed more than once in the column «${p.column}», and taken for one learner each: ${p.names}. If they are different people, choose a column that tells them apart with --student-column.`,
  ready: (server: string) => `ready on ${server}`,
  opened: 'running',
  closed: 'stopped',
  resized: (p: { before: number; disk: number }) =>
    `Each learner now has ${p.disk} GiB of disk, in place of ${p.before} GiB.`,
  schedule: {
    heading: 'To copy the progress of the learners every five minutes, Quorate changes this on your machine:',
    cron: (line: string) => `Add a line to your crontab: ${line}`,
    timer: (file: string) => `Add and start a user timer of systemd, with its service: ${file}`,
    linger: 'Let your timers run while you are logged out: loginctl enable-linger',
    missing: 'No scheduler copies the progress to this machine. Set that up: quorate class add',
    tooOld: (p: { names: readonly string[]; log: string | undefined }) =>
      `The copy of the progress is too old for ${p.names.length > 5 ? learners(p.names.length) : p.names.join(', ')}. Run: quorate class fetch${p.log ? `  (the scheduler's last errors are in ${p.log})` : ''}`
  },
  fetching: 'Fetching the latest work',
  fetched: 'fetched',
  nothingNew: 'nothing new',
  done: (count: number) => `Done for ${learners(count)}.`,
  failed: (p: { names: string; count: number; of: number; canRepeat: boolean }) =>
    `Failed for ${p.count} of ${learners(p.of)}: ${p.names}. The reasons are above${p.canRepeat ? '; the command can be repeated' : ''}.`,
  nextAdd: 'Add learners: quorate class add --roster FILE',
  nextLogins: 'Write the logins with quorate class list --out logins.csv.',
  nextOpen: (names: readonly string[]) => `Start the seats with: ${['quorate class open', ...names].join(' ')}`,
  nextGradebook: (words: string) => `Make a table of the grades: quorate gradebook ${words}`,
  copyLeft:
    'A copy stays on the server until the next command for the class removes it. Its grade, if one was written, is valid.',
  /** Errors use this placeholder in the commands that they advise. */
  anyLearner: 'LEARNER',
  waitingForSeat: (command: string) => `Waiting for one seat, on which this command is at work: ${command}`,
  feedback: {
    arrived: 'Your instructor has sent you a grade. Read it with m in the UI, or with the command «messages».',
    leftOut: (p: { full: number; unanswered: number }) =>
      `Not listed: ${[p.full > 0 && `${p.full} with full points`, p.unanswered > 0 && `${p.unanswered} not answered`].filter(Boolean).join(', ')}.`,
    onDesk: (p: { lab: string; points: number }) => `${p.points} for ${p.lab}`,
    differs: (points: readonly string[]) =>
      `This grade counts. Your desk shows other points (${points.join(', ')}), because it knows only the checks and experiments that you have run yourself. The grade ran all of them on a copy.`
  },
  sameReason: 'failed for the same reason',
  sent: 'sent',
  sentLater: 'will get it when the desk is opened',
  newPassword: (password: string) => `the new password is ${password}`,
  ownValues: (prefix: string) =>
    `The learners of your class have other addresses (${prefix}.x.x) and values of their own. Tell them not to copy from your screen.`,
  assistant:
    'Add this line to ~/.ssh/authorized_keys on this machine; delete it to end the access. The assistant opens the room with: ssh -t YOU@THIS-MACHINE',
  closing: {
    present: (p: { names: string; minutes: number }) =>
      `Logged in: ${p.names}. They are warned now, and the desks close ${p.minutes} min later.`,
    question: 'Close?',
    warning: (minutes: number) =>
      `Your desk closes in ${minutes} min. Save the files that you are editing; the rest of your work is kept.`
  },
  exam: {
    // The key facts come first, because the UI shows only one row.
    notice: (minutes: number) =>
      `This desk closes in ${minutes} min, for an exam. Save your open files, and log out when you are ready.`,
    noticeGiven: (minutes: number) =>
      `is logged in, and was told; the desk closes in ${minutes} min, or when the learner logs out`,
    deskCloses: 'This desk closes now, for an exam. Your work is kept. Log in again in a few minutes.',
    waitingFor: (command: string) => `Waiting until this command has ended: ${command}`,
    ready: 'ready for the exam',
    notReady: (p: { names: string; exam: string }) =>
      `These learners could not be moved to the seat of the exam, or back to their own seat: ${p.names}. Remove the cause that is named above, press Ctrl-C, and run again: quorate class exam ${p.exam}`,
    watching: (p: { opens: string; closes: string }) =>
      `Learners can begin from ${p.opens} until ${p.closes}. This command collects and grades the exams. The learners get their own desks back when nobody works any more. See the room in another terminal: quorate class`,
    closed: (date: string) =>
      `Nobody can begin after ${date}. Exams that have begun, or that you have reopened, still run and are saved.`,
    begun: (end: string) => `has begun, and has until ${end}`,
    saved: 'the controllers are saved',
    thawedEarly:
      'The controllers could not be saved at the end of the time. The learner could change them until they were saved.',
    unusedMinutes: (minutes: number) =>
      `The learner did not get ${minutes} min of the extra time, because they were entered after the end.`,
    tooLate: (p: { minutes: number; exam: string; learner: string }) =>
      `${p.minutes} min of extra time were entered after the end. To give them now, run: quorate class reopen ${p.exam} ${p.learner} --minutes ${Math.ceil(p.minutes)} --reason TEXT`,
    wasReopened: (p: { at: string; minutes: number; reason: string; begunAt?: string | undefined }) =>
      `It was reopened on ${plainMoment(p.at)} for ${p.minutes} min (${p.reason}).${p.begunAt ? '' : ' The learner has not continued it.'}`,
    notHeld: (id: string) => `The exam ${id} is open, but nobody can begin it until you run: quorate class exam ${id}`,
    interrupted: (id: string) =>
      `The exam goes on, and each desk ends it on time. Nobody gets extra time or their own desk back until you run again: quorate class exam ${id}`,
    hangs: (p: { exam: string; pid: number }) =>
      `class exam (process ${p.pid}) hangs or is suspended, so it collects nothing. Each desk still ends the exam on time. Continue it with fg, or end it and run again: quorate class exam ${p.exam}`,
    onlyOnServer: (id: string) =>
      `Saved exams of ${id} have no grade, so they exist only on their server. Grade them: quorate class exam ${id}`,
    grading: (count: number) => `Grading the exams of ${learners(count)}, so that a lost server loses no grade`,
    copied: (p: { exam: string; file: string }) => `the grade from the end of the exam ${p.exam} is in ${p.file}`,
    restored: 'is back at their own desk',
    notTaken: 'did not take the exam'
  },
  release: {
    done: (names: readonly string[]) =>
      `Released: ${names.join(', ')}. Their own desks come back, with the solutions of all taught labs.`,
    nobody: 'Nobody waits for their own desk.',
    next: (exam: string) => `To move them, run now: quorate class exam ${exam}`
  },
  reopen: {
    fromStart:
      'The seat on which this learner took the exam is gone, so the learner would begin at its starting point. The new end replaces the saved exam: grade that first.',
    question: 'Reopen the exam?',
    told: (p: { exam: string; minutes: number; within: number; isAtExam: boolean }) =>
      `The exam ${p.exam} is opened again for you, for ${p.minutes} min. ${p.isAtExam ? 'Continue' : 'Log out, and log in again'} within ${p.within} min.`,
    done: (p: { name: string; minutes: number; within: number }) =>
      `${p.name} can continue within ${p.within} min, and then has ${p.minutes} min. The gradebook will show your reason.`,
    next: (exam: string) => `To move the learner to the seat of the exam, run now: quorate class exam ${exam}`
  },
  restore: {
    snapshots: (student: string) => `The snapshots of ${student}:`,
    effects: (student: string) => `${student} would be told this before the same rollback:`,
    question: (name: string) => `Roll the learner back to ${name}?`,
    told: (name: string) =>
      `Your instructor is rolling your controllers back to the snapshot ${name}. Their present state is saved first. U in the UI, or the command «undo», brings it back.`,
    done: (p: { student: string; name: string }) => `${p.student} is back at ${p.name}, has been told, and can undo it.`
  },
  shell: {
    copying: 'Making a copy of the three controllers, and starting it',
    told: 'Your instructor is looking at a copy of your controllers. Your own stay as they are.',
    ready: (node: string) =>
      `This is a copy of ${node}; ssh reaches the other two. Nothing here changes the learner's work. To end, type exit.`,
    removing: 'Removing the copy'
  },
  list: {
    columns: ['learner', 'name', 'login', 'age of the copy'] as readonly string[],
    copy: (p: { age: string; isTooOld: boolean; isFinal: boolean }) =>
      `${p.age}${p.isTooOld ? ', TOO OLD' : p.isFinal ? ', closed since' : ''}`,
    unfinished: 'not finished',
    passwords:
      'With passwords and links: quorate class list --out logins.csv, or to print: quorate class list --slips logins.html',
    written: (file: string) => `Written, with passwords: ${file}. Give each learner only their own line.`
  },
  recover: {
    nobody: 'All servers answer. To replace a desk, name its learner: quorate class recover LEARNER',
    plan: (p: { name: string; isLost: boolean; at: string | undefined }) =>
      `${p.name} gets ${p.isLost ? 'a seat on another machine' : 'a new desk'}, with ${p.at === undefined ? 'no earlier work' : `the progress of ${p.at}`}.`,
    question: 'Other files in these desks are lost, such as notes and ssh keys that learners have added. Go on?',
    kept: 'has a new desk, and the same controllers',
    moved: (p: { lab: string | undefined; server: string }) =>
      `is on ${p.server}, with new controllers on which the passed tasks are redone${p.lab ? `, and continues in the lab ${p.lab}` : ''}`,
    next: 'Passwords and host keys stay. New addresses are in: quorate class list --out logins.csv'
  },
  remove: {
    exam: (exam: string) =>
      `The exam ${exam} can then not be graded again, reopened where it ended, or opened in a shell. Its submissions stay. Remove its saved controllers?`,
    examRemoved: 'the saved exam is removed',
    unfetched: (names: string) => `The latest work could not be fetched from: ${names}`,
    ungraded: (names: string) =>
      `Work that is not graded yet, and cannot be graded without its controllers (quorate class grade): ${names}`,
    ungradedExam: (p: { name: string; exam: string }) =>
      `The exam ${p.exam} of ${p.name} has no grade yet, and will be deleted. To grade it first: quorate class grade --lab ${p.exam} --out DIR`,
    all: (count: number) => `Remove the class, with the desks and controllers of ${learners(count)}?`,
    some: (names: readonly string[]) => `Remove the desks and controllers of ${names.join(', ')}?`,
    removed: 'removed',
    forgotten: (servers: string) => `Parts of the class stay on: ${servers}`,
    archived: (file: string) => `The class is removed. Its list is kept in ${file}, and the fetched work beside it.`
  },
  room: {
    title: (p: { learners: number; running: number; hands: number }) =>
      `Class: ${learners(p.learners)}, desks running: ${p.running}, hands up: ${p.hands}`,
    columns: [
      'learner',
      'lab/task',
      'points',
      'last green',
      'red since',
      'hints',
      'idle',
      'copy',
      'now'
    ] as readonly string[],
    desks: {
      stopped: 'stopped',
      absent: 'desk is gone',
      damaged: 'desk is damaged',
      silent: 'desk is silent',
      unreachable: 'server is silent'
    },
    minutes: (count: number) =>
      count < 120 ? `${count} min` : count < 2880 ? `${Math.floor(count / 60)} h` : `${Math.floor(count / 1440)} d`,
    hand: (since: string) => `HAND ${since}`,
    drill: (name: string) => `drill ${name}`,
    exam: (left: string) => `exam: ${left} left`,
    notBegun: 'exam: NOT begun',
    examOpens: (p: { id: string; left: string }) => `The exam ${p.id} opens in ${p.left}.`,
    examState: (p: {
      id: string
      left: string | undefined
      working: number
      uncollected: number
      handedIn: number
      notBegun: number
    }) =>
      `Exam ${p.id}, ${p.left ? `closes in ${p.left}` : 'closed'}: ${p.working} working, ${p.uncollected > 0 ? `${p.uncollected} ended but not collected, ` : ''}${p.handedIn} handed in, ${p.notBegun} not begun`,
    offline: 'offline',
    logins: (count: number) => `${count} logins`,
    solved: 'solved',
    bySolve: (tasks: string) => `Done by the reference solution, for no points: ${tasks}.`,
    total: (p: { reached: number; possible: number }) => `Whole course: ${p.reached} of ${p.possible} points.`,
    unchecked: 'Has run no check lately; Enter runs them now.',
    failed: (command: string) => `failed: ${command}`,
    failedOn: (p: { node: string; ago: string; command: string }) => `Failed on ${p.node}, ${p.ago} ago: ${p.command}`,
    diskFills: (p: { server: string; free: number; size: number }) =>
      `The disk of ${p.server} is filling up: ${p.free.toFixed(1)} of ${Math.round(p.size)} GiB are free. ${makeRoom}`,
    handedIn: {
      ended: (p: { exam: string }) => `${p.exam} has ended, not collected`,
      saving: (p: { exam: string }) => `${p.exam} is being saved`,
      saved: (p: { exam: string }) => `${p.exam} is handed in`,
      unsaved: (p: { exam: string; why?: string | undefined }) => `${p.exam} is NOT saved: ${p.why}`,
      lost: (p: { exam: string }) => `${p.exam} has no result: no controllers at its end`
    },
    ungraded: (why: string) => `not graded: ${why}`,
    draft: (to: string | undefined) => `To ${to ?? 'all'} (Enter sends, Esc cancels): `,
    sent: 'Sent.',
    passed: 'passed',
    asking: 'Asking…',
    looking: (name: string) => `The lab of ${name}, read-only. The learner is told that you look.`,
    keys: '↑↓ choose  Enter checks  w watch  r reply  a say to all  h lower hand  q quit',
    keysInLab: '↑↓ scroll  w watch  r reply  h lower hand  q back'
  },
  watch: {
    instructor: 'Your instructor',
    assistant: (name: string | undefined) => (name === undefined ? 'An assistant' : `The assistant ${name}`),
    /**
     * These notices stand in the last row of the learner's screen. The key comes early, because a narrow window cuts
     * the row.
     */
    notices: (who: string) => ({
      off: `${who} is watching this screen.`,
      asked: `${who} is watching. Ctrl-G lets them type.`,
      allowed: `${who} can type here. Ctrl-G ends that.`
    }),
    modes: {
      off: (name: string) => `${name}, read-only  Ctrl-G ask to type  q leave`,
      asked: (name: string) => `Waiting for ${name} to agree  Ctrl-G cancel  q leave`,
      allowed: (name: string) => `You are typing on the desk of ${name}  Ctrl-G stop`,
      ended: (name: string) => `${name} has ended your typing  Ctrl-G go on watching`
    },
    loggedOut: (name: string) => `${name} is not logged in, and has left this screen  q leave`,
    cut: (p: { columns: number; rows: number }) => `←↑↓→ see all ${p.columns}x${p.rows}`,
    noScreen
  },
  desk: {
    welcome:
      'This is your desk. Begin with: quorate. Raise your hand with: quorate ask\nYour instructor can read the commands that you type here and on your controllers.\nThe last row tells you when somebody watches this screen.\nIf this desk breaks, ask your instructor for a new one.',
    openElsewhere:
      'Your desk is open in another window. Press Enter to move it here. For a second shell, type s and press Enter.',
    examOnly:
      'During an exam, this desk runs no commands and copies no files. Log in with a terminal, and without a command.',
    examLanguage: 'This is your desk for the exam. Press Enter to go on in English.',
    examWait: 'Your desk for the exam is being prepared. Please wait.',
    examElsewhere:
      'Your exam is open in another window. Press Enter to move it here. For a shell on a controller, type 1, 2 or 3, and press Enter.',
    unread: 'Your instructor has sent you a message. Read it with: quorate messages',
    message: (text: string) => `From your instructor: ${text}`,
    newMessage: 'New message: press m',
    noMessages: 'There are no messages from an instructor.',
    historyRead: 'Your instructor has read the last commands that you typed on your desk and your controllers.',
    raised: 'Your hand is up: your instructor sees it in the list of the class. Lower it with: quorate ask --done',
    lowered: 'Your hand is down.',
    ask: {
      title: 'Ask your instructor',
      intro: 'Your instructor sees your question in the list of the class. You can leave it empty.',
      isUp: (question: string) => `Your hand is up. A new question keeps your place in the queue.\n${question}`,
      prompt: 'Question:',
      keys: 'Enter raise your hand  Esc cancel',
      keysWhenUp: 'Enter send  Ctrl-D lower your hand  Esc cancel'
    },
    handUp: 'Your hand is up',
    watched: 'Your instructor is looking at your lab'
  }
} as const

export const classErrors = {
  'class-absent': (_: object) => ({
    message: 'This home has no class.',
    fix: 'Run: quorate class create --server TOKEN --roster FILE'
  }),
  'class-exists': (_: object) => ({
    message: 'This home has a class already, with other settings.',
    fix: 'Add learners with quorate class add, or use another QUORATE_HOME for another class.'
  }),
  'class-no-server': (_: object) => ({
    message: 'The class has no server.',
    fix: `${newToken} Repeat the command with --server and the token that it prints.`
  }),
  'class-token': (_: object) => ({
    message: 'The value of --server is not a whole token of a server.',
    fix: `${newToken} Pass the long line that it prints. Names of learners go before --server.`
  }),
  'class-token-refused': (p: { server: string }) => ({
    message: `The server ${p.server} refuses the token: it was used already, or has expired.`,
    fix: `${newToken} Repeat the command with the new token.`
  }),
  'class-server-silent': (p: { server: string; detail: string }) => ({
    message: `The server ${p.server} does not answer (${p.detail}).`,
    fix: 'Repeat the command when it is back. If it stays away, move its learners: quorate class recover'
  }),
  'class-server-other': (p: { server: string }) => ({
    message: `The server ${p.server} shows another certificate than the one that was pinned. Nothing was sent to it.`,
    fix: 'If it was installed anew, add it with a new token (quorate class add --server TOKEN), then run: quorate class recover'
  }),
  'class-server-distrusts': (p: { server: string }) => ({
    message: `The server ${p.server} does not give this machine full rights: its certificate was revoked, or is restricted.`,
    fix: `${newToken} Then run here: quorate class add --server TOKEN`
  }),
  'class-server-refused': (p: { server: string; detail: string }) => ({
    message: `The server ${p.server} refused: ${p.detail.replace(/\.?$/, '.')}`,
    fix: 'Put that right on the server, and repeat the command.'
  }),
  'class-architecture': (p: { server: string; has: string; own: string }) => ({
    message: `The server ${p.server} has ${p.has} processors, and this machine ${p.own}. Desks get the program of this machine.`,
    fix: 'Run the command on a machine of the same kind, for example on the server itself.'
  }),
  'class-full': (p: {
    count: number
    memory: number
    disk: number
    fits: number | undefined
    machines: readonly { name: string; left: number; lacks: 'memory' | 'disk' }[]
  }) => ({
    message: `The servers have no space for ${learners(p.count)} with ${p.memory} GiB of memory and ${p.disk} GiB of disk each. ${p.machines
      .map(({ name, left, lacks }) => `${name} has ${lacks} for ${left} more.`)
      .join(' ')}`,
    fix: [
      'Nobody was added.',
      p.machines.some(({ lacks }) => lacks === 'disk') &&
        'Where disk is short, run `doctor --fix` on that server: it grows the storage pool as far as the disk allows.',
      'Repeat this command with one more --server, or with fewer learners.',
      p.fits &&
        `All would fit with class create --memory ${p.fits}, but the server may then run short when all work at once.`
    ]
      .filter(Boolean)
      .join(' ')
  }),
  'class-kernel-limits': (p: { server: string; count: number; limits: string; command: string }) => ({
    message: `The kernel of ${p.server} has limits that are too low for ${learners(p.count)} (${p.limits}): controllers would not boot properly when all run.`,
    fix: `Run this as root on that server, then repeat the command: ${p.command}`
  }),
  'class-number': (p: { name: string; least: number; most: number }) => ({
    message: `${p.name} takes a number from ${p.least} to ${p.most}.`,
    fix: 'Write it without a unit, or leave the option out.'
  }),
  'class-student': (p: { name: string }) => ({
    message: `${p.name} cannot identify a learner.`,
    fix: 'Use a number or a login of 1 to 100 characters, without control characters.'
  }),
  'class-twice': (p: { name: string }) => ({
    message: `${p.name} is named twice.`,
    fix: 'Nobody was added. Name each learner once; two people need two different numbers or logins.'
  }),
  'class-learner-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `The class has no learner ${p.name}.${p.nearest === undefined ? '' : ` Did you mean ${p.nearest}?`}`,
    fix: 'See its learners: quorate class list'
  }),
  'class-name-shared': (p: { name: string; ids: string }) => ({
    message: `Several learners are called ${p.name}.`,
    fix: `Name one of: ${p.ids}`
  }),
  'class-seat-unfinished': (_: object) => ({
    message: 'This seat is not finished: building it was interrupted.',
    fix: 'Run: quorate class add'
  }),
  'class-desk-gone': (_: object) => ({
    message: 'The desk is gone.',
    fix: 'Make a new one with the work that was fetched last: quorate class recover LEARNER'
  }),
  'class-desk-stopped': (p: { name: string }) => ({
    message: `The desk of ${p.name} does not run.`,
    fix: `Start it: quorate class open ${p.name}`
  }),
  'class-desk-outdated': (_: object) => ({
    message: 'The desk has another version of Quorate than this machine.',
    fix: 'Update the desks: quorate class add'
  }),
  'class-no-screen': (p: { name: string; why: keyof typeof noScreen }) => ({
    message: noScreen[p.why](p.name),
    fix: `Try again later, or read the learner's last commands: quorate class history ${p.name}`
  }),
  'class-script-failed': (p: { name: string; why: 'failed' | 'too-long' | 'too-much'; detail: string }) => ({
    message: `A command in ${p.name} ${{ failed: `failed: ${p.detail.replace(/\.?$/, '.')}`, 'too-long': 'did not end in time.', 'too-much': 'printed far more than it should.' }[p.why]}`,
    fix: 'Repeat the command. If the learner has damaged the desk, replace it: quorate class recover LEARNER'
  }),
  'class-journal-lost': (_: object) => ({
    message:
      'The journal in the desk does not go on from the one that was fetched: it was deleted or edited. The fetched one is kept.',
    fix: 'Put it back: quorate class recover LEARNER'
  }),
  'class-no-lab': (_: object) => ({
    message: 'This learner has no controllers.',
    fix: 'Make them: quorate class open LEARNER'
  }),
  'class-grading': (p: { pid: number; name: string | undefined }) => ({
    message: `Another command is grading ${p.name ?? 'this class'} (process ${p.pid}).`,
    fix: 'Wait until it is done, or stop it with Ctrl-C. The results that it has written are kept.'
  }),
  'class-lab-busy': (_: object) => ({
    message: 'A command or a drill is at work on these controllers, or its desk does not answer.',
    fix: 'Repeat the command later, or after: quorate class close LEARNER'
  }),
  'class-remains': (p: { servers: string }) => ({
    message: `Parts of the class are still on: ${p.servers}.`,
    fix: 'Repeat the command when they answer. If they are gone for good: quorate class remove --forget'
  }),
  'class-no-node': (_: object) => ({
    message: 'Desks need a Node of their own, and npm could not fetch it.',
    fix: 'Check that npm reaches its registry, then repeat the command.'
  }),
  'class-restore-refused': (p: { node: string; detail: string }) => ({
    message: `The engine refused to restore ${p.node}: ${p.detail}`,
    fix: p.detail.includes('is forbidden')
      ? 'The engine has been updated. Your instructor mends that with `class add`; then repeat the command. Nothing is lost.'
      : 'Repeat the command. If it fails again, make new controllers: quorate destroy, quorate up, and quorate goto LAB --needed.'
  }),
  'desk-damaged': (_: object) => ({
    message: 'This desk is damaged: files of Quorate have been deleted.',
    fix: 'Ask your instructor to recover it. Your controllers and your fetched progress are kept.'
  }),
  'class-ssh-key': (p: { owner: string }) => ({
    message: `The ssh key of ${p.owner} is not a public key.`,
    fix: 'Use the one line of a file such as ~/.ssh/id_ed25519.pub. It begins with ssh-ed25519 or ssh-rsa.'
  }),
  'class-message': (p: { most: number }) => ({
    message: `A message has 1 to ${p.most} characters.`,
    fix: 'Write the text before --to, because all words after --to are learners: quorate class say Five minutes left --to s1 s2'
  }),
  'class-assist': (_: object) => ({
    message: 'An assistant cannot run this command.',
    fix: 'Give none to see the room, or one of: watch LEARNER, look LEARNER, history LEARNER, restore LEARNER [SNAPSHOT], reply LEARNER TEXT, say TEXT, grade [LAB…], gradebook [LAB…]'
  }),
  'class-adjustment-student': (p: { path: string; line: number; student: string }) => ({
    message: `${p.path}, line ${p.line}: the key «student» names ${p.student}, who is not in the class.`,
    fix: 'Correct or remove that line. See the learners: quorate class list'
  }),
  'class-exam-lost': (p: { exam: string }) => ({
    message: `The learner has removed the controllers of the exam ${p.exam}, so there is nothing to grade.`,
    fix: 'Give the grade by hand, with credit in the adjustments.'
  }),
  'pool-not-grown': (p: { detail: string }) => ({
    message: `The storage pool could not be grown: ${p.detail}`,
    fix: 'Its contents are unchanged. Remove that cause, and run again: quorate doctor --fix'
  }),
  'class-exam-no-room': (p: {
    each: number
    machines: readonly { server: string; free: number; needed: number }[]
  }) => ({
    message: `The exam has not begun, because there is no space to save it with ${p.each} GiB for each learner. ${p.machines.map(({ server, free, needed }) => `${server} has ${free.toFixed(1)} GiB free, and needs ${needed.toFixed(1)}.`).join(' ')}`,
    fix: `${makeRoom} An exam with few services needs less; give its size with --disk.`
  }),
  'class-exam-removed': (p: { exam: string }) => ({
    message: `The saved controllers of the exam ${p.exam} were removed after it was graded.`,
    fix: 'Its submission still has the evidence: quorate regrade --verbose FILE'
  }),
  'class-exam-ungraded': (p: { exam: string }) => ({
    message: `The exam ${p.exam} of this learner has no grade yet, so it is kept.`,
    fix: `Grade it first: quorate class grade --lab ${p.exam} --out DIR`
  }),
  'class-exam-dropped': (p: { exam: string; name: string }) => ({
    message: `This course lacks the exam ${p.exam}, which ${p.name} has taken, and which has no grade yet.`,
    fix: `Keep the exam in course.yaml under this id until you have run: quorate class grade --lab ${p.exam} --out DIR`
  }),
  'class-exam-not-begun': (p: { exam: string; known: string }) => ({
    message: `No exam ${p.exam} was begun by the learners of this command.`,
    fix: p.known ? `Name one of: ${p.known}` : 'They have begun no exam at all. Check their names: quorate class list'
  }),
  'class-exam-not-ended': (p: { exam: string; name: string }) => ({
    message: `Nobody was released, because ${p.name} has no ended and collected exam ${p.exam}.`,
    fix: 'Repeat the command when the room shows that the exam is handed in. For a learner who does not take the exam, add an entry with excused to class/adjustments.yaml.'
  }),
  'class-no-exam-held': (_: object) => ({
    message: 'The class is in no exam, so all learners have their own desks.',
    fix: 'To start stopped desks, run: quorate class open'
  }),
  'class-no-scheduler': (_: object) => ({
    message:
      'This machine runs neither cron nor a user manager of systemd, so the progress is copied only while the room is open, and by your commands.',
    fix: 'Install and start cron (sudo apt install cron), and then run: quorate class add'
  }),
  'class-schedule-failed': (p: { command: string; detail: string }) => ({
    message: `The periodic fetch of the class could not be changed, because «${p.command}» failed: ${p.detail}`,
    fix: 'Remove that cause, or install cron (sudo apt install cron). Then repeat your command.'
  }),
  'class-disk-no-room': (p: {
    disk: number
    now: number
    machines: readonly { server: string; missing: number }[]
  }) => ({
    message: `Each learner keeps ${p.now} GiB of disk, because the servers have no space for ${p.disk} GiB. ${p.machines.map(({ server, missing }) => `${server} lacks ${missing.toFixed(1)} GiB.`).join(' ')}`,
    fix: 'Free or add disk on that server, and run `doctor --fix` there, which grows the storage pool. Then repeat the command.'
  }),
  'class-exam-running': (p: { exam: string }) => ({
    message: `The exam ${p.exam} of this learner has not ended.`,
    fix: 'To give more time, add an entry with extraMinutes to class/adjustments.yaml.'
  }),
  'class-attempt-damaged': (p: { path: string; exam: string }) => ({
    message: `The record of this learner's exam ${p.exam} cannot be read: ${p.path}.`,
    fix: `Restore the file from a backup. If the learner is still in that exam, you can delete it instead: quorate class exam ${p.exam} then takes the start from the learner's journal.`
  }),
  'class-snapshot-unknown': (p: { name: string; detail: string }) => ({
    message: `Nothing was rolled back. ${p.detail}`,
    fix: `List the learner's snapshots: quorate class restore ${p.name}`
  }),
  'class-restore-failed': (p: { name: string; detail: string }) => ({
    message: `The desk of ${p.name} did not complete the rollback. ${p.detail}`.trim(),
    fix: `See the snapshots with quorate class restore ${p.name}. If you have updated Quorate, first run: quorate class add`
  }),
  'class-exam-too-old': (p: { exam: string; name: string }) => ({
    message: `Only the earlier version of Quorate that began the exam ${p.exam} of ${p.name} can end and save it.`,
    fix: `Install that version again, and update only after this command has ended: quorate class exam ${p.exam}`
  }),
  'class-exam-unsaved': (p: { exam: string; trouble?: string | undefined }) => ({
    message: `The exam ${p.exam} of this learner is not saved yet.${p.trouble ? ` ${p.trouble}` : ''}`,
    fix: `The controllers of the exam are kept. Run: quorate class exam ${p.exam}`
  }),
  'desk-absent': (_: object) => ({
    message: 'This is not the desk of a class, so no instructor would see your hand.',
    fix: 'Get a hint: quorate hint LAB'
  }),
  'desk-option': (p: { option: string }) => ({
    message: `${p.option} cannot be used in a desk: your instructor has set this up for the class.`,
    fix: 'Leave it out. For help, run: quorate ask'
  })
} as const
