import type { ProofPart } from '../subjects/proofs.ts'
import { reasonIn } from './lab.ts'

const meant = (name: string | undefined): string => (name === undefined ? '' : ` Did you mean ${name}?`)

export const cli = {
  description:
    'Learn OpenStack high availability by building it: three real controllers, checks that say why, faults and snapshots.',
  helpTitles: {
    'Usage:': 'Usage:',
    'Arguments:': 'Arguments:',
    'Options:': 'Options:',
    'Commands:': 'Commands:'
  },
  commands: {
    learn: 'open the terminal UI',
    start: 'set everything up and open Quorate',
    serve:
      "run the lab host's services: time source, virtual BMC, power strip, pager and backup store (Quorate starts this itself)",
    doctor: 'show what this machine has and lacks',
    up: 'create or start the three controllers',
    down: 'stop the three controllers',
    destroy: 'remove the controllers and their snapshots',
    status: 'show engine, Debian release, controllers, addresses and snapshots',
    shell: 'open a login shell on a controller',
    exec: 'run a command as root on a controller, or on `all`: quorate exec all -- CMD',
    labs: 'list the labs and other graded work with your progress',
    read: 'read the lesson of a lab',
    check: 'run the checks of a lab on the real controllers',
    hint: 'get the next hint of a task, or the next step of help in a challenge',
    dismiss: 'hide remarks on a passed lab until their lines change',
    quiz: 'answer the questions of a lab or of one task',
    solve: 'apply the reference solution of a lab or of one task',
    goto: 'bring the controllers to where a lab starts, or open its workspace',
    packages:
      'fetch the packages that only one lab needs, also the optional ones; with «base», those that you have removed',
    pager: 'show the pages that your monitoring has sent',
    fault: 'cause a fault, watch what the cluster does, and take the fault away; without a name, list the faults',
    reset: 'roll the controllers back to where the lab started',
    export: 'write your progress into a file, as a backup or for another computer',
    import: 'take the progress from a backup, or from a file that you handed in',
    undo: 'take back the last restore, reset, goto, solve, rebuild or fault',
    rebuild: 'replace one controller with a new one that has the same name, addresses and BMC',
    snapshot: 'save, list, restore and delete snapshots of all three controllers',
    box: 'boxes for virtual machines',
    vm: 'the virtual machine in which Quorate runs on Windows, macOS and a Linux without apt',
    vmShell: 'open a shell in it',
    vmStop: 'stop the controllers and the machine; the next command starts the machine again',
    vmRemove: 'remove it with its controllers; your progress is kept',
    boxAdd: 'name a box in your course, so that quorate up downloads the box for each learner',
    boxBuild: 'make a box for libvirt or VirtualBox from the packages of the distribution, without downloading one',
    snapshotSave: 'save all three controllers at one instant',
    snapshotList: 'list the snapshots',
    snapshotRestore: 'put all three controllers back',
    snapshotDelete: 'delete a snapshot',
    drill: 'find and repair a fault in your cluster while a client measures the outage',
    drillList: 'list the drills with your results',
    drillOnCall: 'take the next of three incidents of a shift, without being told its drill',
    drillAnswer: 'say whether something is wrong, where and why; without options, show the choices',
    drillFinish: 'have the repair judged, roll the controllers back, and show the review',
    drillAbort: 'give up, roll the controllers back, and show the review',
    drillReview: 'show the review of the latest drill, of a named one, or of a recording',
    drillReplay: 'show a recorded drill as it happened, without controllers',
    drillVerify: 'prove drills with their scripted repairs: DRILL, DRILL/CAUSE or DRILL/CAUSE/REPAIR (authors)',
    drillRecorder: 'run the client of a drill (Quorate starts this itself)',
    challenge: 'do a lab or one task without its lesson, or repair a mistake in it; without a lab, list your results',
    challengeEnd: 'get your own cluster back; an unfinished challenge is kept',
    exam: 'begin the exam that is open, or show the time left',
    examEnd: 'end your exam, and go back to your earlier work',
    grade: 'grade a lab on the real controllers, or all labs',
    submit: 'write one file that an instructor can grade again',
    regrade: 'grade submissions again from their evidence',
    gradebook: 'grade a ZIP or folder of submissions into one table',
    class: 'show the learners of a class on shared servers, and who needs help',
    classCreate: 'begin a class: build a desk and three controllers for each learner, and leave them stopped',
    classAdd: 'add learners or servers; without names, complete all seats and update program and course',
    classList: 'show how each learner reaches the desk',
    classOpen: 'start desks and controllers, a few at a time',
    classWatch: "show a learner's terminal as it is now; the learner sees that, and can allow you to type",
    classLook: 'run the checks of the lab that a learner has open, and change nothing',
    classFetch: "copy the learners' progress to this machine",
    classClose: 'fetch the progress, and stop desks and controllers',
    classSay: 'send a message to all learners, or reply to some',
    classHistory: 'show the last commands that a learner has typed; the learner is told',
    classPassword: 'give learners a new password',
    classWeb: 'let learners open their desks in a browser',
    classLink: "print, renew or revoke a learner's link for the browser",
    classAssistant: 'let an assistant see the room, answer and grade over ssh, by their public key',
    classAssist: "run an assistant's command (ssh starts this itself)",
    classExam: 'hold an exam on seats without solutions, keep the time, and collect and grade it',
    classRelease: 'give learners who have finished their own desks while others still take the exam',
    classGrade: 'grade the real controllers from this machine, and write a submission for each learner',
    classReopen: 'let one learner continue an exam that has ended',
    classRestore: 'roll a learner back, by default to the newest snapshot',
    classShell: "open a shell in a copy of a learner's controllers or saved exam",
    course: 'show the dates and points of the course, or choose a course',
    courseUse: "use an instructor's course from now on; built-in goes back",
    classRecover: 'give learners a new desk; without names, move those whose server does not answer',
    classRemove: 'remove the seats of learners; without names, the whole class',
    classGate: 'run the gate of a desk (Quorate starts this itself)',
    classSit: 'lead a learner through an exam (Quorate starts this itself)',
    classKeepTime: 'end the exam of a desk on time (Quorate starts this itself)',
    classNoteExam: 'tell a desk of an exam that its learner has taken (Quorate starts this itself)',
    classHold: 'keep controllers unchanged while they are graded (Quorate starts this itself)',
    ask: 'raise your hand in a class, with a short question if you like',
    messages: 'read the messages and the feedback of your instructor',
    gradeWorker: 'grade submissions for another process (Quorate starts this itself)',
    lint: 'validate a course, or begin a new lab',
    verify: 'prove the checks of a lab on real controllers or on recordings: LAB or LAB/MISTAKE',
    'add-command': 'add the command «quorate» to your shell, without root',
    completion: 'print the script that completes commands in bash, zsh or fish',
    complete: 'list the completions of a command line (shells call this themselves)'
  },
  /** These notes stand at the end of a command's help. */
  notes: {
    completion: `Add the line of your shell to its start file:
  bash  ~/.bashrc                   eval "$(quorate completion bash)"
  zsh   ~/.zshrc                    eval "$(quorate completion zsh)"
  fish  ~/.config/fish/config.fish  quorate completion fish | source
It completes the command quorate; in a clone, npm start -- add-command creates that command.`
  },
  options: {
    help: 'show this help',
    version: 'show the version',
    json: 'print one JSON document on standard output',
    lang: 'language',
    engine: 'what runs the controllers',
    course: 'folder of the course',
    mirror: 'mirror of Debian for all downloads, from now on; default forgets it',
    yes: 'answer every question with yes',
    color: 'no colours',
    ascii: 'nothing but ASCII characters',
    mouse: 'use the mouse: a click focuses a pane, the wheel scrolls; hold Shift to select text',
    screenReader: 'for a screen reader: text line by line, nothing drawn (or INK_SCREEN_READER=true)',
    verbose: 'show the causes of errors, the whole report of check, and the evidence of regrade',
    again: 'give up the unfinished run, and begin a new one',
    giveUp: 'delete the unfinished run, and show the mistake of a repair',
    workspace: 'delete the whole workspace of this name',
    repair: 'begin with the solved lab, and a mistake in it',
    review: 'read the review of the last run again',
    explain: 'in a challenge, show the cause of one check; this counts as help',
    lessonInChallenge: 'in a challenge, show the lesson in place of the sheet; this counts as help',
    fix: 'install and start what is missing',
    user: 'as root, with --fix: let this user use the engine',
    image: 'as root: build the image of this Debian release, for users who may not',
    report: 'print a description of this machine to paste into a bug report',
    boxSource: 'file, URL or name in a catalogue of the box for virtual machines, in place of one that is built here',
    boxUrl: 'the address from which learners download the file',
    boxArchitecture: 'the processor that the box is made for; by default what the box says, or else amd64',
    boxProvider: 'the provider of Vagrant; a box for virtualbox is written to a file that you can hand out',
    adjustments: 'a file with extensions, extra time, excused labs and corrected grades',
    brightspace: 'fill in grades that Brightspace has exported',
    lintSubmissions: 'also say what the course does to the grades of these files, folders or ZIP archives',
    newLab: 'write a small, complete lab to start from; if the folder does not exist, also a course',
    prefix: "first two numbers of the controllers' addresses; 10.77 by default, or the next free ones",
    keepRecorded: 'with --record: keep its controllers, so that the next recording begins sooner',
    keepSolved: 'keep the snapshots of solved labs, so that the next proof starts from them',
    complaints: 'run the command of each complaint, with each of its mistakes and after the repair',
    lesson: 'type the blocks of the lesson on new controllers, and check each task',
    record: 'record on new controllers what has no valid recording in the course, or what is named',
    replay: 'judge the recordings of the course; needs no controllers',
    recordedRelease: 'with --record or --replay: the Debian release of the recordings',
    short: 'only the solution, and the mistakes that depend on the Debian release',
    release: 'Debian release of the controllers: 13, or 12 to practise with what older clouds run',
    size: 'size of each virtual machine: small (1.5 GiB of memory, 1 processor) or full, as the HA guide recommends (12 GiB, 4)',
    seed: 'seed of the values that differ for each learner; the same seed gives the same values',
    drillSeed:
      'draw cause and controller from this seed, for a practice run that a group can share; end it with @2 to include the causes of edition 2',
    wrong: 'whether something is wrong',
    system: 'the system with the cause',
    on: 'the controllers with the cause, or all',
    cause: 'the cause, of those of the system',
    evidence: 'a part of a command that you have run, and that shows it',
    notes: 'your three sentences: what happened, why, and what you would change',
    speed: 'seconds of the recording in one second; 4 by default',
    rounds: 'how often each right repair is rehearsed, each time with another seed',
    clearPages: 'forget all pages, also open ones',
    adopt: 'go on with controllers whose data is gone',
    destroyLost: 'remove controllers whose data is gone, and not the present ones',
    destroyAll: 'also image, template, package archive, pool and project, which all controllers share',
    checkAll: 'all labs that share one cluster, except optional ones that you have not opened',
    only: 'show one check, or run one experiment',
    experiments: 'run the experiments too: they disturb the cluster, and put it back',
    watch: 'check again whenever something changes, until all checks pass',
    junit: 'also write the result as JUnit XML',
    answer: 'answer a question without a terminal: ID=VALUE',
    skip: 'show the outcome of a prediction without answering it',
    needed: 'solve only the labs that this lab needs, not all earlier ones',
    fromStart: 'first roll back to the start of the lab; with a task, also solve those before it',
    resume: 'go on with an interrupted hand-in, from its saved state',
    discard: 'begin a new hand-in, and discard an interrupted one with its time',
    student: 'your name or number in the roster; it is remembered',
    out: 'write to this file',
    server: 'tokens of servers, as `lxc config trust add` prints them',
    noNewControllers: 'build no controllers for learners who have none',
    desksOnly: 'build no controllers yet; opening a seat makes them',
    seatMemory: 'memory to reserve for each learner; by default, what the labs of the course need',
    seatDisk: 'disk to reserve for each learner; by default what the course needs',
    firstPort: 'ssh port of the first desk; 2201 by default',
    loginSlips: 'write a web page to print and cut up, with the login of each learner',
    outLogins: 'write the logins with their passwords and links as CSV',
    webListen: 'PORT or ADDRESS:PORT to listen on (default: 127.0.0.1:8440)',
    webUrl: 'the address that browsers use, such as https://lab.example.edu',
    webCert: 'your certificate with its chain, as PEM',
    webKey: 'the key of that certificate',
    behindProxy: 'speak plain HTTP to your own proxy, which has the certificate',
    roomLink: "the link of the instructor's room",
    renewLink: 'make a new link; the old one stops working',
    revokeLink: 'make the link stop working',
    outSubmissions: 'folder for the submissions',
    gradedLabs: 'only these labs, challenges, drills or exams',
    examDisk: 'disk that one saved exam needs (default: 4)',
    reopenMinutes: 'the time from the moment when the learner continues',
    reason: 'the reason, which the gradebook shows',
    savedExam: 'copy this saved exam instead of the present controllers',
    shellNode: 'the controller (default: controller1)',
    removeExam: 'remove only the saved controllers of this graded exam',
    onePage: 'only this page: its number, or the id of its task',
    lessonPage: 'write the lesson as one web page, without passwords and answers',
    wholeCourse: 'write the whole course as web pages, into the folder of --html',
    instructorEdition: "with --all: write the instructor's edition, with answers and solutions",
    variant: 'show the commands for this tool from now on, such as pcs',
    handout: 'show placeholders instead of your own values',
    forget: 'end the class although a server does not answer',
    closeIn: 'minutes between the warning to learners who are logged in and the end; 2 by default',
    sayTo: 'only to these learners, whose hands go down',
    sayFile: 'send the text of this file',
    feedback: 'send each learner the grade with its reasons',
    extraMinutes: 'begin with the extra time that your instructor has given you',
    askDone: 'lower your hand',
    brief: 'only grades',
    roster: 'the list of the class: CSV or .xlsx, as platforms, registrars and spreadsheets write it',
    studentColumn: 'column of the roster with the ids of the students, if it is not found by its name',
    outTable: 'write the table of the class as CSV',
    html: 'write a page of the class: where students are stuck, and who',
    canvas: 'fill in a gradebook that Canvas exported',
    assignment:
      'id of the Canvas assignment, or name of the Brightspace item, that gets the whole grade; without it, those named like labs get their grades',
    feedbackPages: 'write a page for each student into this folder, or into this .zip for the learning platform',
    moodleWorksheet: 'fill in a grading worksheet that Moodle exported',
    moodle: 'write a table for the import of grades into Moodle, in percent',
    format: 'format of the grade; by default from the ending of the file: .json, .html, .xml (JUnit), .csv'
  },
  /** Each language joins its own sentences, because Chinese has no spaces between sentences. */
  sentences: (all: readonly string[]) => all.join(' '),
  confirm: '[y/N]',
  yesWords: ['y', 'yes'] as readonly string[],
  interrupted: 'Interrupted. The next command finishes or undoes what was under way.',
  /** This text is used if there is nothing to finish or undo. */
  interruptedOnly: 'Interrupted. The command can be repeated.',
  exec: {
    noCommand: (p: { nodes: string; name: string }) => `There is no command «${p.name}» on ${p.nodes}.`,
    needsShell:
      "exec starts one program, without a shell. For a line of shell, write: quorate exec NODE -- bash -c 'LINE'"
  },
  status: {
    lab: 'Controllers: ',
    snapshots: 'Snapshots: ',
    labStates: { absent: 'absent', stopped: 'stopped', running: 'running', partial: 'incomplete' },
    services: (time: string, bmc: string, pager: string, store: string, strip: string) =>
      `Lab host: time source ${time}, virtual BMC ${bmc}, pager ${pager}, backup store ${store}, power strip ${strip}`,
    serviceStates: {
      running: 'running',
      starting: 'starting',
      stopped: 'stopped',
      waiting: 'waiting for the network of the controllers',
      blocked: 'cannot listen on its port'
    },
    fencing: (count: number) =>
      count === 1 ? 'Power action of the BMC:' : `Power actions of the BMC, the last ${count}:`,
    fencedBy: (by: string) => `by ${by}`,
    fencingOutcomes: {
      done: 'done',
      refused: 'refused: Quorate was working on the controllers itself',
      busy: 'refused: too many requests for this controller',
      failed: 'failed'
    },
    next: 'Next: quorate up',
    pending: (action: 'save' | 'restore' | 'delete' | 'destroy' | 'experiment' | 'rebuild') =>
      ({
        save: 'Saving a snapshot was interrupted; the next command undoes it.',
        restore: 'Restoring a snapshot was interrupted; the next command completes it.',
        rebuild: 'Rebuilding a controller was interrupted; the next command completes it.',
        delete: 'Deleting a snapshot was interrupted; the next command completes it.',
        experiment: 'An experiment was interrupted; the next command puts back what it disturbed.',
        destroy: 'Removing the controllers was interrupted. Complete it with: quorate destroy'
      })[action]
  },
  box: {
    written: (p: { file: string; release: number }) =>
      `The box is in ${p.file}. Whoever has that file runs: quorate up --box ${p.file} --release ${p.release}`,
    inCourse: (file: string) =>
      `To give the box to a class, put the file on a web server, and name its address in your course: quorate box add ${file} --url URL`,
    added: (p: { course: string; provider: string; architecture: string }) =>
      `${p.course} now names this box for ${p.provider} on ${p.architecture}.\nMake sure that the file is at its address, and send the course to your learners. They run quorate course use FOLDER, and then: quorate up --engine vagrant`,
    built: ({ name }: { name: string }) =>
      `The box is ready: ${name}. quorate up --engine vagrant makes the controllers of it.`
  },
  rebuild: {
    question: (node: string) =>
      `Cut the power of ${node} and erase everything on it? A snapshot of all three controllers is saved first.`,
    done: (p: { node: string; snapshot: string | undefined }) =>
      `${p.node} is new, with the same name, addresses and BMC.${p.snapshot ? ` To go back: quorate snapshot restore ${p.snapshot}` : ''}`
  },
  destroy: {
    intro: 'This will be removed, and nothing else:',
    question: 'Remove it?',
    done: 'Removed. Your journal and progress are kept.'
  },
  doctor: { question: 'Install and start what is missing?' },
  snapshot: {
    none: 'There are no snapshots.',
    saved: (name: string) => `Saved: ${name}`,
    restored: (name: string) => `Restored: ${name}`,
    deleted: (name: string) => `Deleted: ${name}`,
    deleteQuestion: (name: string) => `Delete the snapshot ${name}?`
  },
  check: {
    passed: (lab: string) => `${lab} is passed.`,
    otherCluster: (lab: string) => `${lab} needs a prepared cluster. Build it with: quorate goto ${lab}`,
    owesExperiments: (lab: string) => `To pass ${lab}, run its experiments: quorate check ${lab} --experiments`,
    passedAndKept: (lab: string) => `${lab} is passed. The controllers are kept as they are now: snapshot ${lab}/done.`,
    everything: (lab: string) => `Every check with all its evidence: quorate check ${lab} --verbose`,
    readLesson: (lab: string) => `The lesson has the next steps: quorate read ${lab}`,
    watching: 'Watching; Ctrl-C ends it.'
  },
  lint: {
    clean: 'No mistakes found. To prove the checks on real controllers: quorate verify',
    found: (count: number) => (count === 1 ? '1 problem.' : `${count} problems.`),
    created: (p: { lab: string; folder: string }) =>
      `The lab ${p.lab} is in ${p.folder}, with an example of each part.`,
    /** These files are outside of the lab's folder. */
    createdBeside: (files: string) => `New: ${files}`,
    changed: (files: string) => `Changed: ${files}`,
    next: (p: { lab: string; course: string }) =>
      `Next: replace the example, and look for mistakes with: quorate lint ${p.course}
Then prove the checks on real controllers: quorate verify ${p.lab} --course ${p.course}`,
    warned: (count: number) => `${count === 1 ? '1 warning' : `${count} warnings`}.`,
    advised: (count: number) => `${count === 1 ? '1 Chinese word' : `${count} Chinese words`} to replace.`,
    works: 'The course works as it is.'
  },
  addCommand: {
    offer: 'The lessons use the command «quorate», which your shell does not have yet.',
    plan: (p: { link: string; startFile: string | undefined }) =>
      `Quorate can create the link ${p.link}${p.startFile ? `, and add one line for its folder to ${p.startFile}` : ''}. That needs no root.`,
    question: 'Add the command?',
    done: 'Done. You can now type «quorate» in any folder.',
    inNewTerminals: 'Done. Each new terminal has the command «quorate». In this one, type what the lessons show.',
    addFolder: (folder: string) => `The link is there. To use it, add ${folder} to the PATH of your shell.`,
    later: 'The lessons will show commands that work without it. To add it later, run: quorate add-command',
    goOn: 'Press Enter to go on. '
  },
  labs: {
    lockedUntil: (p: { labs: string; needs: string }) => `To open ${p.labs}, first pass: ${p.needs}`,
    aboutLocks: 'To skip ahead with reference solutions, run: quorate goto LAB --needed',
    here: '*',
    states: { locked: 'locked', open: 'open', begun: 'begun', passed: 'passed', 'passed-before': 'passed before' },
    points: (points: number, possible: number) => `${points}/${possible} points`,
    minutes: (minutes: number) => `${minutes} min`,
    parts: {
      build: (_lab: string) => 'Build without the lesson',
      repair: (_lab: string) => 'Repair',
      drill: (title: string) => `Drill: ${title}`,
      exam: (title: string) => `Exam: ${title}`
    },
    excused: 'excused',
    optional: 'optional',
    production: 'The last page, "From here to production": quorate read production',
    inExam: 'in an exam',
    opens: (time: string) => `opens ${time}`,
    due: (time: string) => `due ${time}`
  },
  hintPrice: (percent: number) => `The next hint costs ${percent} % of the points of this task.`,
  helpQuestion: 'Get this help?',
  hint: (task: string, rung: number, of: number) => `${task}: hint ${rung} of ${of}`,
  quiz: {
    right: 'Right.',
    wrong: 'Not right.',
    partly: 'Incomplete: another choice is right, too.',
    first: 'Your first answer counts for points.',
    noPoints: 'This question has no points, so a wrong answer costs nothing.',
    again: 'You answered this before; only the first answer counts for points.',
    howToAnswer: (lab: string) =>
      `Answer with: quorate quiz ${lab} --answer ID=VALUE\nUse the letters of this list for that. In a terminal and in the UI, the choices have another order.`,
    askLetter: 'Your answer (letter; several with commas): ',
    askNumber: 'Your answer (a number): ',
    needsLetter: 'Please give the letter of a choice, such as a; several as a,c.',
    needsNumber: 'Please give a number, such as 3, 0.5 or 1250, without a separator of thousands.',
    sum: (right: number, asked: number) => `${right} of ${asked} answered correctly this time.`,
    left: (open: number, of: number) => `${open} of ${of} questions have no correct answer yet:`,
    practice: 'You have answered all of them correctly before. Once more, for practice:',
    onceMore: 'The others are asked again next time. Only first answers earn points.',
    passed: (lab: string) => `${lab} is passed.`
  },
  /** These texts are for labs that have questions and no checks. */
  questions: {
    standing: (p: { right: number; of: number; points: number; possible: number }) =>
      `${p.right} of ${p.of} questions answered correctly; ${p.points} of ${p.possible} points.`,
    left: (lab: string) => `Answer what is left: quorate quiz ${lab}`,
    noControllers: (lab: string) =>
      `${lab} has questions only: it needs no controllers, and they stay as they are. Read it: quorate read ${lab}`
  },
  solve: {
    question: 'Apply the reference solution?',
    kept: (task: string) => `You have done this yourself, and keep its points: ${task}`,
    doing: (task: string) => `Solving: ${task}`,
    passed: (lab: string) => `The reference solution is applied, and its checks pass. Look at it: quorate check ${lab}`,
    waiting: (lab: string) =>
      `The solution of this task is applied. Its checks do not pass yet, because they wait for another task: quorate check ${lab}`,
    failed: 'The reference solution is applied, but these checks still do not pass:',
    unchecked: 'The reference solution is applied, but the controllers do not answer its checks.',
    stopped: (task: string) => `The reference solution could not finish this task: ${task}`,
    leftovers: (lab: string) =>
      `The solution does not remove settings or data that are already on the controllers, and these may be in its way. To look for them: quorate check ${lab}`,
    offer: (call: string, needsYes: boolean) =>
      `Or roll back to the start of the lab, and solve it there. You can undo that: quorate solve ${call} --from-start${needsYes ? ' --yes' : ''}`,
    afterStart: (lab: string) => `To see why: quorate check ${lab}. To bring your state back: quorate undo`
  },
  packagesLater: (lab: string) => `Before the first command of the lesson, run: quorate packages ${lab}`,
  packages: (lab: string) => `The controllers can install the packages of ${lab}, also without a network.`,
  pager: {
    address: (address: string, state: string) => `Pager: ${address} (${state})`,
    heartbeat: (seconds: number, by: string) => `Last heartbeat: ${seconds} s ago, from ${by}`,
    noHeartbeat: 'No monitor has sent a heartbeat.',
    refused: (why: string) => `The last request was refused. ${why}`,
    none: 'No pages.',
    open: 'OPEN',
    resolved: (seconds: number) => `resolved after ${seconds} s`
  },
  goto: {
    solving: (lab: string, task: string) => `Solving ${lab}: ${task}`,
    done: (lab: string) => `The controllers are where ${lab} starts.`
  },
  verify: {
    question: 'The controllers are used for the proof; what they hold now is put back at the end. Go on?',
    questionsOnly: (lab: string) =>
      `${lab}: questions only, nothing to prove on controllers. They are checked by quorate lint.`,
    proved: 'ok    ',
    notProved: 'NOT OK',
    red: 'red before',
    green: 'green after the reference solution, twice',
    againRed: 'red again, rolled back to the start',
    againGreen: 'green again, rolled back to the solution',
    route: (name: string) => `green by another way, ${name}`,
    mistake: (name: string) => `mistake ${name}`,
    caught: (checks: string, diagnosis: string) => `caught by ${checks}; diagnosed: ${diagnosis}.`,
    expected: (how: string) => `Expected: ${how}`,
    notShown: (text: string) => `Neither own words nor differences show: ${text}`,
    complaint: {
      proved: 'the command shows the symptom, and not after the repair',
      unseen: 'the command succeeds although the mistake is there',
      lasting: 'the command fails after the repair, too',
      none: 'No complaint was proved: these labs or mistakes have none.'
    },
    part: (lab: string, part: ProofPart) => `${lab}: ${'name' in part ? `${part.kind} ${part.name}` : part.kind}`
  },
  start: {
    ready: 'Quorate is ready.',
    next: 'Next: quorate learn (the terminal UI), or: quorate labs'
  }
} as const

export const cliErrors = {
  defect: (p: { detail: string }) => ({
    message: `Unexpected error: ${p.detail}.`,
    fix: 'This is a defect of Quorate. Please report it with the output of the same command and --verbose.'
  }),
  'command-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `There is no command «${p.name}».${meant(p.nearest)}`,
    fix: 'All commands: quorate --help'
  }),
  'command-taken': (p: { link: string }) => ({
    message: `${p.link} exists, and is not this Quorate. Nothing was changed.`,
    fix: 'If you no longer need that file, remove it, and run this command again.'
  }),
  'command-on-windows': (_: object) => ({
    message: 'On Windows, npm makes the command, and needs no administrator for it.',
    fix: 'In the clone, run: npm.cmd link'
  }),
  'option-unknown': (p: { name: string }) => ({
    message: `There is no option ${p.name} here.`,
    fix: 'The options of a command: quorate COMMAND --help'
  }),
  'argument-missing': (p: { name: string }) => ({
    message: `The argument «${p.name}» is missing.`,
    fix: 'How a command is called: quorate COMMAND --help'
  }),
  'arguments-excess': (p: { command: string }) => ({
    message: `«${p.command}» takes fewer arguments than it was given.`,
    fix: 'How a command is called: quorate COMMAND --help'
  }),
  'option-missing': (p: { name: string }) => ({
    message: `The option «${p.name}» is needed here.`,
    fix: 'How a command is called: quorate COMMAND --help'
  }),
  'option-value-missing': (p: { name: string }) => ({
    message: `The option «${p.name}» needs a value.`,
    fix: 'How a command is called: quorate COMMAND --help'
  }),
  'option-value-wrong': (p: { detail: string }) => ({
    message: `Wrong value of an option: ${p.detail}`,
    fix: 'How a command is called: quorate COMMAND --help'
  }),
  'call-wrong': (p: { detail: string }) => ({
    message: `Quorate cannot be called like this: ${p.detail}.`,
    fix: 'All commands: quorate --help'
  }),
  'shell-unknown': (p: { name: string; known: string }) => ({
    message: `There is no completion for «${p.name}».`,
    fix: `The shells are: ${p.known}.`
  }),
  'command-missing': (_: object) => ({
    message: 'There is no command to run.',
    fix: 'For example: quorate exec all -- uptime'
  }),
  'node-unknown': (p: { name: string; nearest: string | undefined; known: string }) => ({
    message: `There is no controller «${p.name}».${meant(p.nearest)}`,
    fix: `The names are: ${p.known}.`
  }),
  'needs-yes': (_: object) => ({
    message: 'This must be confirmed, and there is no terminal to ask at. Nothing was changed.',
    fix: 'Repeat the command with --yes'
  }),
  'needs-terminal': (p: { node: string }) => ({
    message: 'A login shell needs a terminal.',
    fix: `To run one command: quorate exec ${p.node} -- CMD`
  }),
  'file-unwritable': (p: { path: string; detail: string }) => ({
    message: `${p.path} cannot be written: ${reasonIn(p.detail)}.`,
    fix: 'Name a file in a folder that exists and that you may write to.'
  }),
  'input-unreadable': (p: { path: string; code: string }) => ({
    message: `${p.path} cannot be read: ${{ ENOENT: 'there is no such file', EISDIR: 'it is a folder' }[p.code] ?? reasonIn(p.code)}.`,
    fix: 'Name a file that exists and that you may read.'
  }),
  'file-too-large': (p: { path: string; mebibytes: number; needsSize: boolean }) => ({
    message: p.needsSize
      ? `${p.path} is a pipe or a device, so its size cannot be tested.`
      : `${p.path} has more than ${p.mebibytes} MiB, which is the limit for this kind of file.`,
    fix: p.needsSize ? 'Use a regular file.' : 'Check that this is the right file. If so, make the file smaller.'
  }),
  'output-over-input': (p: { name: string; path: string; isOwn: boolean }) => ({
    message: `${p.name} would overwrite ${p.path}, which ${p.isOwn ? "belongs to the course or to Quorate's stored data" : 'this command reads'}.`,
    fix: `Nothing was written. Give ${p.name} another name.`
  }),
  'outputs-same-file': (p: { path: string; names: readonly string[] }) => ({
    message: `${p.names.join(' and ')} both name ${p.path}, so the second output would overwrite the first.`,
    fix: 'Nothing was written. Give each output its own name.'
  }),
  'hints-used-up': (p: { task: string }) => ({
    message: `The task ${p.task} has no further hint.`,
    fix: 'Read its section of the lesson again, or apply the reference solution: quorate solve LAB TASK'
  }),
  'questions-none': (p: { lab: string; task: string }) => ({
    message: `No question of ${p.lab} belongs to the task ${p.task}.`,
    fix: `All questions of the lab: quorate quiz ${p.lab}`
  }),
  'other-cluster': (p: { lab: string }) => ({
    message: `${p.lab} needs a prepared cluster, which is not on the controllers now. Nothing was changed.`,
    fix: `Build that cluster first: quorate goto ${p.lab}`
  }),
  'nothing-to-solve': (p: { lab: string }) => ({
    message: `${p.lab} has questions and nothing to set up, so there is no reference solution.`,
    fix: `Answer them: quorate quiz ${p.lab}. A wrong answer is explained, and may be given again.`
  }),
  'question-unknown': (p: { id: string; nearest: string | undefined; known: string }) => ({
    message: `There is no question «${p.id}» here.${meant(p.nearest)}`,
    fix: `The questions are: ${p.known}.`
  }),
  'answer-not-understood': (p: { question: string; answer: string }) => ({
    message: `«${p.answer}» cannot be an answer to ${p.question}. Nothing was counted.`,
    fix: /\d[,，]\d{3}/.test(p.answer)
      ? 'The comma could separate thousands or decimals. Write the number like 1800 or 1.8.'
      : 'Give the letter of a choice (several as a,c) or a number, as the question asks.'
  }),
  'snapshot-kept': (p: { name: string }) => ({
    message: `The snapshot ${p.name} is one of Quorate's own: \`quorate goto\` and \`quorate reset\` need it.`,
    fix: 'Nothing was deleted. It takes hardly any disk space.'
  })
} as const
