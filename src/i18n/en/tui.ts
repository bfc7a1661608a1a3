export const tui = {
  loading: 'Loading…',
  tooSmall: (p: { columns: number; rows: number; leastColumns: number; leastRows: number }) =>
    `This window has ${p.columns}x${p.rows} cells, Quorate needs ${p.leastColumns}x${p.leastRows}. Make it larger, or press q to quit.`,
  asciiOnly: 'This terminal shows ASCII only, so it cannot show Chinese.',
  /** These texts are for the page of the course. */
  home: {
    goOn: 'Go on',
    begin: 'Begin',
    locked: 'Locked',
    page: (p: { lab: string; page: number; of: number; heading: string }) =>
      `${p.lab}, page ${p.page} of ${p.of}: ${p.heading}`,
    noMachines: 'You have no controllers yet. Press u to set them up; until then you can read and answer questions.',
    stopped: 'Your controllers are switched off. Press u to start them.',
    drill: 'A drill is running, and its outage is still counted. Press d to go back to it.',
    snapshots: 'Snapshots: '
  },
  course: {
    quoted: (lab: string) => `«${lab}»`,
    production: 'From here to production: press A',
    locked: (needs: string) =>
      `Locked until you have passed: ${needs}. To skip ahead with reference solutions, press R.`
  },
  lab: {
    looking: 'Checking the controllers…',
    outdated: (seconds: number) => `The results are ${seconds} s old. Checking again…`,
    keeping: 'Saving the state that this lab starts from…',
    owesExperiments: (count: number) => `To pass this lab, run its experiments with e. Still to run: ${count}.`,
    recording: (lab: string) => `Passed. Saving the controllers as they are now: snapshot ${lab}/done…`,
    complete: (p: { points: number; possible: number }) =>
      `Everything is done: ${p.points} of ${p.possible} points. Press w to see what you have built.`,
    passed: (p: { points: number; possible: number; isAnswered: boolean; isTried: boolean }) =>
      `Passed: ${p.points} of ${p.possible} points.${p.isTried ? '' : ' Experiments are left: press e.'}${p.isAnswered ? '' : ' Questions are left: press a.'}`,
    /** This text is for a lab of questions that has not been passed yet. */
    questions: (p: { right: number; of: number }) =>
      `${p.right} of ${p.of} questions answered correctly. Press a for those of this part.`,
    unread: (p: { rows: number; page: number }) =>
      `Page ${p.page} has ${p.rows} more ${p.rows === 1 ? 'row' : 'rows'}. The left arrow goes back, and PgDn scrolls.`,
    position: (first: number, last: number, of: number) => `${first}-${last} of ${of}`
  },
  check: {
    wrongOn: (p: { nodes: string; value: string }) => `Wrong on ${p.nodes}: ${p.value}`,
    notLooked: 'Not checked yet.',
    experiment: 'An experiment: it disturbs the cluster, then restores it. Press e to run it.',
    underWay: 'Running. Press e to stop it and restore the cluster.',
    /** The chosen experiment needs another experiment, which runs first. */
    before: (title: string) => `First, because it needs this: ${title}`,
    passedAt: (time: string) => `passed, last on ${time}`,
    lastRun: 'This is the result of the last run. After a change, run the experiment again.',
    repeated: (p: { text: string; count: number }) => `${p.text} (${p.count} times)`,
    steps: 'What it does',
    why: 'Why it matters',
    waitsFor: (title: string) => `Another check has to pass first: ${title}`
  },
  /** These words for keys in the last row say more than the usual words do. */
  foot: {
    stop: 'stop the experiment',
    run: (count: number) => (count === 1 ? 'run the experiment' : `run the ${count} remaining experiments`),
    runAgain: 'run it again',
    nextCheck: 'next check',
    why: 'what was found',
    typeInTurn: 'type it on each',
    runOnHost: 'run it on the lab host',
    readOn: 'read on',
    typeOn: (node: string) => `type it on ${node}`,
    nextNode: (node: string) => `When it has run here: Ctrl-], then T types it on ${node}.`,
    toBlock: 'go to that block',
    toShell: (node: string) => `shell on ${node}`,
    nextCode: 'next block',
    questions: 'questions',
    goOn: 'go on',
    whyRed: 'why is it red?',
    whatIsLeft: 'what is missing?',
    page: 'turn the page',
    /** This text shows when every check of the present task passes. */
    done: (next: string) => `task done, go on: ${next}`,
    nextHint: 'next hint',
    nextLab: 'next lab',
    beforeSearch: 'back to where you were',
    lesson: 'back'
  },
  search: {
    title: 'Search',
    about: 'Type a word. All pages of this lesson are searched, and the definitions in the other lessons.',
    none: 'This lesson does not have this text, and no other lesson defines it.',
    page: (page: number) => `page ${page}`,
    where: (p: { lab: string; page: number; heading: string; isDefinition: boolean }) =>
      `${p.isDefinition ? 'Defined in ' : ''}${p.lab}, page ${p.page}: ${p.heading}`,
    keys: 'Up and Down choose, Enter goes there, Esc closes.',
    keysToRead: 'From another lesson. Up and Down choose, Enter or Esc closes.'
  },
  /** These texts are for the page at the end of a lab. */
  end: {
    done: (lab: string) => `${lab}: done.`,
    soFar: (lab: string) => `${lab}: so far`,
    left: 'Still to do',
    checks: (count: number) => `${count} ${count === 1 ? 'check' : 'checks'}`,
    experiments: (count: number) => `${count} ${count === 1 ? 'experiment' : 'experiments'} (e)`,
    questions: (count: number) => `${count} ${count === 1 ? 'question' : 'questions'} (a)`,
    built: 'What you have built',
    survived: 'What it has survived',
    at: (p: { title: string; time: string }) => `${p.title} (${p.time})`,
    next: (p: { lab: string; minutes: number }) => `Next: ${p.lab}, ${p.minutes} min. Enter opens it.`,
    optional: 'Before it, the list of labs has these optional ones:',
    last: 'There is no next lab now. Press q twice for the list of labs.'
  },
  hints: {
    title: (task: string) => `Hints: ${task}`,
    rung: (rung: number, of: number) => `Hint ${rung} of ${of}`,
    next: 'Press h for the next hint.',
    confirm: 'Press y to get it.',
    last: 'There are no more hints for this task.',
    noTask: 'This part of the lesson has no task, and no hints.'
  },
  experiment: {
    none: 'This lab has no experiment.',
    looking: 'checking that everything it needs is there',
    position: (p: { at: number; of: number; elapsed: string }) => `Step ${p.at} of ${p.of}, time ${p.elapsed}`,
    underWay: (says: string) => `Experiment running: ${says}`,
    stopping: 'Stopping the experiment and restoring the cluster…',
    first: 'An experiment is running. Press e to stop it and restore the cluster.'
  },
  questions: {
    none: 'This lab has no questions.',
    ofLab: 'This part of the lesson has no questions of its own. These are the questions of the whole lab.'
  },
  quiz: {
    /** This text has the number and the points of the present question. */
    place: (p: { at: number; of: number; points: number }) =>
      `Question ${p.at} of ${p.of} · ${p.points} ${p.points === 1 ? 'point' : 'points'}`,
    title: (lab: string) => `${lab} · Questions`,
    choose: 'Space marks a choice, Enter answers. One choice is right.',
    /** The text must not say how many choices are right. */
    chooseSeveral: 'Several choices can be right. Space adds or removes a mark, Enter answers.',
    confirmSeveral: (answer: string) => `You have marked several choices: ${answer}. Press y to give them all, or Esc.`,
    needsMark: 'Nothing is marked. Mark a choice with Space or its letter first.',
    confirm: (answer: string) => `Your answer is ${answer}. Press y to give it, or Esc to change it.`,
    next: 'Enter goes on.',
    last: 'Enter returns to the lesson.',
    count: (right: number, of: number) => `${right}/${of} right`,
    passed: 'You have passed the lab with this answer.'
  },
  shell: {
    closed: 'Press 1, 2 or 3 for a login shell on that controller.',
    opening: (node: string) => `Opening a shell on ${node}…`,
    intro: (node: string) => `Login shell on ${node}. exit or Ctrl-D returns to Quorate.`,
    leave: (node: string) => `Keys go to ${node}. Ctrl-] leaves`,
    /** This text shows while the screen is scrolled back. */
    back: (lines: number) => `${lines} ${lines === 1 ? 'line' : 'lines'} back`,
    ended: (exitCode: number) =>
      exitCode === 0
        ? 'The shell has ended. Enter opens it again.'
        : `The shell ended with code ${exitCode}. Enter opens it again.`,
    failed: (why: string) => `${why} Enter tries again.`
  },
  paste: {
    title: (lines: number, node: string) =>
      `Paste ${lines} ${lines === 1 ? 'line' : 'lines'} into the shell on ${node}?`,
    cutOff: 'Only a part of the text has arrived.',
    hasGap: 'The text still has a gap (____) that you have to fill in.',
    keys: 'Enter pastes it, Esc cancels.'
  },
  palette: {
    title: 'Actions',
    prompt: 'Part of the name:',
    none: 'No action has this in its name.',
    close: 'Enter runs it, Esc closes.'
  },
  cannotSuspend:
    'Quorate is working on the controllers, and would block other commands. Press Ctrl-Z again when it is done.',
  stillRunning: (nodes: string) => `A program is still running on ${nodes}. Press the key again to quit and end it.`,
  snapshots: {
    title: 'Snapshots',
    now: {
      saved: (p: { name: string; ago: string }) => `now, based on ${p.name} (saved ${p.ago})`,
      restored: (p: { name: string; ago: string }) => `now, based on ${p.name} (restored ${p.ago})`,
      unknown: 'now'
    },
    /** These texts name the role of a snapshot. A lab is named by its title. */
    roles: {
      untouched: 'newly created controllers',
      start: (lab: string) => `start of: ${lab}`,
      best: (lab: string) => `best result: ${lab}`,
      done: (lab: string) => `passed: ${lab}`,
      learner: (lab: string | undefined) => (lab === undefined ? 'yours' : `yours, in: ${lab}`)
    },
    left: 'An earlier snapshot was restored since then: the present state is not based on this one.',
    running: (nodes: string) => `A program is running on ${nodes}. Restoring ends it.`,
    saving: 'Save a snapshot of all three controllers',
    name: 'Name:',
    saveKeys: 'Enter saves, Esc goes back.',
    deleteKeys: 'Enter deletes it, Esc goes back.',
    working: {
      save: (name: string) => `Saving ${name}`,
      restore: (name: string) => `Restoring ${name}`,
      delete: (name: string) => `Deleting ${name}`
    }
  },
  setup: {
    title: 'Three controllers',
    intro: 'Quorate works on three real controllers on this machine. Lessons and questions can be read without them.',
    looking: (seconds: number) => `Examining this machine…${seconds > 0 ? ` ${seconds} s` : ''}`,
    has: 'This machine',
    engine: (p: { name: string; kind: string }) => `${p.name} runs the controllers, as ${p.kind}.`,
    doing: 'What Quorate will do',
    byQuorate: 'Quorate does this, see above.',
    plan: {
      root: 'Ask once for your password (sudo), for the steps that need root. You become a member of the group of the engine, whose members can do what root can.',
      packages: (p: { names: string; download: string; disk: string }) =>
        `Install packages: ${p.names}. Up to ${p.download} to fetch, ${p.disk} on disk.`,
      controllers: (p: { disk: string }) =>
        `Create and start three controllers: small at first, up to ${p.disk} on disk once everything for the course is installed.`,
      start: 'Start the three controllers.'
    },
    nothing: 'Nothing is left to do: the three controllers are running.',
    blocked: 'You have to fix this first, Quorate cannot. Then press Enter to examine the machine again.',
    working: 'Setting up the three controllers',
    keys: {
      ready: 'Enter continues.',
      install: 'Enter does all this. q continues without controllers.',
      start: 'Enter starts them. q continues without controllers.',
      blocked: 'Enter examines again. q continues without controllers.',
      looking: 'q continues without controllers.',
      failed: 'Enter tries again. q continues without controllers.'
    },
    done: 'The three controllers are running.'
  },
  /** These texts show during long operations. */
  work: {
    beginning: (seconds: number) => `Connecting to the engine…${seconds > 0 ? ` ${seconds} s` : ''}`,
    stopping: 'Stopping. Unfinished steps are cleaned up first.',
    keys: 'Ctrl-C interrupts.',
    stoppingKeys: 'Ctrl-C again quits Quorate at once.',
    again: 'Enter tries again, Esc goes back.',
    /** These texts explain the steps whose names say too little. */
    doing: {
      'install-packages': 'The package manager of this machine downloads and installs what the engine needs.',
      'start-daemon': 'The engine is the daemon that runs the controllers. It needs a few seconds to answer.',
      'create-pool': 'The disks of the controllers are in a pool of their own: a file that grows with what is written.',
      'bootstrap-image': 'A Debian system is built from packages of the mirror. Every controller starts with it.',
      'collect-archive':
        'All packages that the labs install are downloaded once, so that controllers need no internet connection.',
      'import-image': 'The engine stores the image.',
      'prepare-template': 'One controller is started once and kept as the template that all three are copied from.',
      'create-networks': 'Two networks: management, for the API and the virtual IP, and cluster, for replication.',
      'wait-for-controllers': 'The three machines boot, and get their addresses in both networks.',
      freeze: 'All three are frozen for a moment, so that their disks are saved at the same instant.',
      'restore-snapshot': 'The disks of all three return to their saved state.',
      'verify-identity': 'The machine id of each controller has to be that of the snapshot.',
      'wait-for-services':
        'Services that ran when it was saved have to run again, and clusters have to form again. That takes a while.'
    }
  },
  /** These fixes for errors name a key of the UI, in place of the command that the usual fix names. */
  fixes: {
    'exam-running': 'Press ? for the keys of the exam.',
    'exam-no-help': 'Press ? for the keys of the exam.',
    'drill-running': 'Press d to return to it.',
    'drill-unanswered': 'Press a to answer.',
    'lab-absent': 'Press u, in a lab or in the list of labs, to set up three controllers.',
    'controllers-not-running': 'Press u, in a lab or in the list of labs, to start them.',
    'engine-not-running': 'Press u, in a lab or in the list of labs, to see what this machine lacks and to fix it.',
    'engine-lost':
      'Press u, in a lab or in the list of labs, to start it again. The interrupted command is finished or undone then.',
    'engine-full': 'Delete snapshots that you no longer need: press s to see them, and d to delete the chosen one.',
    'controllers-not-up': 'To roll the controllers back, press s, then Enter on a snapshot.',
    'controller-silent':
      'Press 1, 2 or 3 to look inside in a shell. To roll the controllers back, press s, then Enter on a snapshot.',
    'services-not-back': 'Look at one of them in a shell: systemctl status SERVICE',
    'lab-ungraded': 'To hand in the labs that count, press H in the list of labs.',
    'nothing-to-undo': 'To see the states that you can restore, press Esc, then s.',
    'snapshot-exists': 'Choose another name.',
    'script-failed': 'Look at the controller in its shell, or roll back: press s, then Enter on a snapshot.'
  },
  panes: { lesson: 'Lesson', tasks: 'Tasks', cluster: 'Cluster', shell: 'Shell' },
  pageOf: (page: number, of: number) => `page ${page}/${of}`,
  /** These titles are for the other pages that the pane of the lesson can show. */
  pages: { check: 'Check', hints: 'Hints', end: 'What you have built' },
  /** A screen reader gets these words in place of signs, colours and lines. */
  spoken: {
    list: (parts: readonly string[]) => parts.join(', '),
    row: (title: string, text: string) => `${title}: ${text}`,
    chosen: (text: string) => `${text} (chosen)`,
    marked: (text: string) => `${text} (marked)`,
    task: (title: string) => `Task: ${title}`,
    /** This text marks the task at which the lesson is open. */
    inHand: 'in hand',
    unknown: 'not checked yet',
    all: (text: string) => `${text} on all three`,
    bad: (text: string) => `${text} (wrong)`,
    warning: (text: string) => `${text} (attention)`,
    steps: { done: 'done', now: 'running', later: 'still to come', failed: 'failed' },
    findings: { ok: 'All right', warn: 'Attention', error: 'To be fixed' },
    /** An earlier snapshot was restored since this one was saved. */
    left: 'the present state is not based on it',
    heading: 'Heading: ',
    quote: 'Note:',
    code: (machines: readonly string[]) => (machines.length === 0 ? 'Code:' : `Code on ${machines.join(', ')}:`),
    drawing: 'A drawing made of characters:',
    end: 'End.'
  },
  code: {
    none: 'This part of the lesson has no code to type or copy.',
    /** This caption stands above a block that is typed on each controller. */
    each: 'each controller',
    /** This caption stands above a block for the machine that Quorate runs on. */
    host: 'lab host: in another terminal, or Ctrl-Z here and later fg',
    /** These texts are for a block of the lab host that has only commands of Quorate. */
    onHost: {
      place: 'lab host',
      title: 'On the lab host:',
      keys: 'Enter runs this. Any other key returns to the lesson.',
      back: 'Enter returns to the lesson.'
    },
    busy: (p: { node: string; key: number }) =>
      `Nothing was typed: a program is still running in the shell on ${p.node}. Press ${p.key} to see it.`,
    hasInput: (p: { node: string; key: number }) =>
      `Nothing was typed: the shell on ${p.node} has a command that has not run. Press ${p.key}, then Enter to run it or Ctrl-C to discard it.`,
    notForShell: 'This block is not for the shell of a controller. y copies it, c chooses the next one.',
    whichNode: 'On which controller? The text above the block says how to choose.',
    nodeKeys: '1, 2 or 3 types it there, Esc cancels.',
    gapKeys: (p: { at: number; of: number; node: string }) =>
      `Fill in gap ${p.at} of ${p.of} for ${p.node}. Enter goes on, Esc cancels.`,
    emptyGap: 'The gap is still empty. For hints, press Esc and then h.',
    stops: 'Enter runs it. stop_on_error ends the block at its first failing command.',
    /** This caption stands above the block, and has the numbers of the controllers. */
    typedOn: (numbers: readonly number[]) => `(typed on ${numbers.join(', ')})`,
    failedOn: (numbers: readonly number[]) => `failed on ${numbers.join(', ')}`,
    again: (node: string, missing?: string) =>
      `This block was already typed on ${node}. Another t types it again, ${missing ? `T types it on ${missing}` : 'c chooses the next one'}.`,
    skipped: (nodes: string) => `The block before was not typed on ${nodes}. C goes back to it, and T types it there.`,
    copied: 'Sent to the clipboard. If your terminal ignores that, press Y.',
    copiedWithGap: 'Sent to the clipboard, with gaps (____). If your terminal ignores that, press Y.',
    select: 'Select the text with the mouse, and copy it. Enter returns to Quorate.',
    /** The shell prints this text above the failed command. */
    stopped: 'This command failed, so the block stopped here:',
    typedOnAll: 'This block was typed wherever the lesson says. Press c for the next block, or t to type it again.',
    severalLines:
      'Several lines are typed only at the prompt of a shell: the program that is running would take each line at once.'
  },
  keys: {
    title: 'Keys',
    first: 'Keys for your first lab',
    others: 'More keys',
    close: 'Any key closes this page.',
    /** This legend stands below the keys of a lab. */
    taskSigns: 'Tasks: ○ not begun  ◐ under way  ◕ experiments left  ✔ passed  ✖ failed',
    signs: 'In the cluster, * marks what has just changed.',
    more: (below: number) => `${below > 0 ? `${below} more below. ` : ''}Up and Down scroll, other keys close.`,
    move: { brief: 'move', long: 'scroll, or move in the list' },
    page: { brief: 'page', long: 'scroll by a page' },
    edge: { brief: 'ends', long: 'go to the beginning or the end' },
    section: {
      brief: 'task',
      long: 'previous or next part of the lesson',
      each: { [-1]: 'previous part of the lesson', 1: 'next part of the lesson' }
    },
    focus: {
      brief: 'pane',
      long: 'next pane, with Shift the previous one',
      each: { [-1]: 'previous pane', 1: 'next pane' }
    },
    zoom: { brief: 'zoom', long: 'enlarge the pane to the whole window, or undo it' },
    split: {
      brief: 'split',
      long: 'less or more space for the lesson above the shell',
      each: { [-1]: 'less space for the lesson above the shell', 1: 'more space for the lesson above the shell' }
    },
    hide: { brief: 'hide', long: 'hide the pane; an action (:) shows it again' },
    unhide: { brief: 'show all', long: 'show all panes again' },
    open: { brief: 'open', long: "open the lab, a check's details or the questions" },
    shell: {
      brief: 'shell',
      long: 'login shell on controller1, 2 or 3',
      each: { 0: 'login shell on controller1', 1: 'login shell on controller2', 2: 'login shell on controller3' }
    },
    fullShell: { brief: 'full shell', long: 'shell in the whole window; exit returns' },
    code: {
      brief: 'code',
      long: 'next block of code, with Shift the previous one',
      each: { [-1]: 'previous block of code', 1: 'next block of code' }
    },
    type: { brief: 'type it', long: 'type it where the lesson says, without Enter' },
    typeInTurn: { brief: 'on each', long: 'type it on each of its controllers in turn' },
    copy: { brief: 'copy', long: 'copy the block of code as it was written' },
    showPlain: { brief: 'select', long: 'show the block alone, to copy it with the mouse' },
    search: { brief: 'search', long: 'search all pages, or look up a term' },
    hint: { brief: 'hint', long: 'the next hint, or help in a challenge' },
    questions: { brief: 'answer', long: 'answer the questions of this part, or of the lab' },
    answer: { brief: 'answer', long: 'give the answer, then go on' },
    question: {
      brief: 'question',
      long: 'previous or next question',
      each: { [-1]: 'previous question', 1: 'next question' }
    },
    mark: { brief: 'mark', long: 'mark or unmark the choice' },
    choose: { brief: 'choose', long: 'mark a choice by its letter or number' },
    skip: { brief: 'skip', long: 'skip the prediction, or show its hidden outcome' },
    variant: { brief: 'variant', long: 'show the commands for another tool, such as pcs' },
    dismiss: { brief: 'hide a remark', long: 'hide a remark until its line changes' },
    summary: { brief: 'what you built', long: 'what is left, what you built, and what comes next' },
    today: { brief: 'today', long: 'begin what is due today' },
    snapshots: { brief: 'snapshots', long: 'save, restore or delete snapshots' },
    saveSnapshot: { brief: 'save', long: 'save a snapshot of all three controllers' },
    restoreSnapshot: { brief: 'restore', long: 'restore all controllers to the chosen snapshot' },
    deleteSnapshot: { brief: 'delete', long: 'delete the chosen snapshot' },
    toStart: { brief: 'reset', long: 'reset the lab, or go to its start' },
    undo: { brief: 'undo', long: 'undo the last rollback or solution' },
    handIn: { brief: 'hand in', long: 'hand in: submit your work for a grade' },
    production: { brief: 'last page', long: 'read the last page: from here to production' },
    drills: { brief: 'drills', long: 'drills: find and repair a fault in your cluster' },
    onCall: { brief: 'on call', long: 'take the next incident of a shift on call' },
    beginDrill: { brief: 'begin', long: 'begin the chosen drill' },
    review: { brief: 'review', long: 'the review of your latest run of it' },
    replay: { brief: 'replay', long: 'in a review: step through the failure in the picture' },
    notes: { brief: 'write notes', long: 'in a review: write your three sentences' },
    diagnose: { brief: 'answer', long: 'say whether something is wrong, where and why' },
    finishDrill: { brief: 'finish', long: 'finish the drill, and have it judged' },
    abortDrill: { brief: 'give up', long: 'give the drill up' },
    setup: { brief: 'set up', long: 'examine this machine, set up the controllers' },
    begin: { brief: 'continue', long: 'do what is listed, or examine again' },
    experiment: { brief: 'experiment', long: 'show an experiment; again runs all, or stops' },
    checkNow: { brief: 'check now', long: 'run the checks now' },
    faults: { brief: 'faults', long: 'cause a fault, and watch the cluster' },
    events: { brief: 'events', long: 'the events of the cluster, or its picture' },
    time: { brief: 'time', long: 'previous or next moment', each: { [-1]: 'previous moment', 1: 'next moment' } },
    pick: { brief: 'choose', long: 'choose the entry of the menu' },
    palette: { brief: 'actions', long: 'find an action by its name' },
    ask: { brief: 'hand', long: 'ask your instructor a question, or lower your hand' },
    messages: { brief: 'messages', long: 'read the messages of your instructor' },
    exam: { brief: 'exam', long: 'begin or end the exam, or end the challenge' },
    build: { brief: 'build', long: 'challenge: build without the lesson' },
    repair: { brief: 'repair', long: 'challenge: find and repair a mistake' },
    lesson: { brief: 'lesson', long: 'in a challenge: the lesson, as help, or the sheet' },
    language: { brief: '中文', long: '切换到中文' },
    help: { brief: 'all keys', long: 'all keys' },
    leave: { brief: 'quit', long: 'quit Quorate' },
    back: { brief: 'back', long: 'back to the lesson, or to the list of labs' },
    leaveShell: { brief: 'leave the shell', long: 'leave the shell, which stays as it is' },
    shellPage: { brief: 'scroll', long: 'scroll back in the shell by a page' },
    suspend: { brief: 'suspend', long: 'suspend Quorate; fg in the shell continues it' },
    quit: { brief: 'quit', long: 'quit Quorate at once' }
  }
} as const
