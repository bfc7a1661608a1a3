import { join, resolve } from 'node:path'
import envPaths from 'env-paths'

/** A home has the paths of the files and folders with a learner's state. */
export interface Home {
  readonly folder: string
  /** This file has the learner's seed, which outlives testbeds. */
  readonly learner: string
  /** This file has the key that signs submissions. */
  readonly key: string
  readonly manifest: string
  /** This file names the folder in which the controllers were used last. In a copied home, it names the original. */
  readonly owner: string
  readonly journal: string
  /** This file names the lines of the journal that an import has brought. */
  readonly imported: string
  /** This file has the changes of an import, until all changes are made. */
  readonly importing: string
  /** This folder has the progress from before each import. */
  readonly replaced: string
  /** This file has the course of `course use`, and the points of courses that extend the built-in course. */
  readonly course: string
  /** This file has the value of `--mirror`. */
  readonly mirror: string
  /** This file exists after the first start has offered the command `quorate`. */
  readonly commandOffered: string
  /** This file says where the learner was reading. */
  readonly places: string
  /** This file has the chosen variants of lessons, and the blocks that the outcomes of predictions waited for. */
  readonly reading: string
  /** This folder has a file with the passed setups of each workspace. */
  readonly passedSetups: string
  /** This folder has the evidence of each run of a challenge. */
  readonly challenges: string
  /** This folder has the review of the last run of each challenge. */
  readonly reviews: string
  /** These files have the last remarks on passed labs, and the ids of the dismissed remarks. */
  readonly remarks: string
  readonly dismissed: string
  /** This file describes an operation on the machines, from before the operation begins until it is complete. */
  readonly pending: string
  /** This file names the services that a rollback still waits for. */
  readonly settling: string
  /** This file lists the services that ran when `down` stopped the controllers. */
  readonly stopped: string
  /** A command writes this file after it has worked on the controllers. */
  readonly activity: string
  /** This file has the last measurement of the controllers' speed. */
  readonly speed: string
  /** This file says how long the steps of experiments have taken. */
  readonly durations: string
  /** This file describes a hand-in that has begun, until the submission is written. */
  readonly handIn: string
  /** This file says when the lab host last woke from sleep while the testbed ran. */
  readonly sleep: string
  /** On Windows and macOS, this file describes the virtual machine in which Quorate runs. */
  readonly vm: string
  /** A command holds this lock while it changes the testbed. */
  readonly lock: string
  readonly journalLock: string
  /** A grade holds this lock if it rolls the controllers back at its end. */
  readonly gradeLock: string
  /** This file has the id under which the learner hands in. */
  readonly student: string
  /** An open terminal UI holds this lock. */
  readonly uiLock: string
  /** In a desk, this file has the process id of the UI while the UI draws, so that no message is written over it. */
  readonly uiDrawing: string
  readonly hostServices: string
  /** This file has the pages that the learner's monitoring has sent. */
  readonly pager: string
  /** This file lists the controllers whose virtual BMC has no power during a drill. */
  readonly deadBmcs: string
  /** These files are the drill that is under way, the lock that its client holds, and the log of that client. */
  readonly drill: string
  readonly drillLock: string
  readonly drillLog: string
  /** This folder has the recordings of ended drills and measurements. */
  readonly recordings: string
  /** In a desk, these files say that the learner's hand is raised, and that the instructor is watching. */
  readonly hand: string
  readonly watched: string
  /** In a desk, each key that an instructor types on the learner's screen writes this file. */
  readonly watcherTyped: string
  /** In a desk, this file has the last command that failed in a shell of the UI. */
  readonly failedCommand: string
  /** In a desk, these files have the instructor's rules and messages, and the time when the messages were read. */
  readonly briefing: string
  readonly messages: string
  readonly messagesRead: string
  /** This folder has files that can be created again, such as images. */
  readonly cache: string
  /** This folder has a subfolder for each testbed, for engines that have no storage of their own. */
  readonly machines: string
}

/** Locates the home at `QUORATE_HOME`, or else in the platform's folder for data. */
export const locateHome = (environment: NodeJS.ProcessEnv): Home => {
  const folder = resolve(environment['QUORATE_HOME'] || envPaths('quorate', { suffix: '' }).data)
  const file = (name: string): string => join(folder, name)
  return {
    folder,
    learner: file('learner.json'),
    key: file('signing-key.json'),
    manifest: file('lab.json'),
    owner: file('owner.json'),
    journal: file('journal.jsonl'),
    imported: file('imported.json'),
    importing: file('importing.json'),
    replaced: file('replaced'),
    course: file('course.json'),
    mirror: file('mirror.json'),
    commandOffered: file('command-offered'),
    places: file('places.json'),
    reading: file('reading.json'),
    passedSetups: file('earlier'),
    challenges: file('challenges'),
    reviews: file('reviews'),
    remarks: file('remarks.json'),
    dismissed: file('dismissed.json'),
    pending: file('pending.json'),
    settling: file('settling.json'),
    stopped: file('stopped.json'),
    activity: file('activity'),
    speed: file('speed.json'),
    durations: file('durations.json'),
    handIn: file('hand-in.json'),
    sleep: file('host-services/sleep.json'),
    vm: file('vm.json'),
    lock: file('lab.lock'),
    journalLock: file('journal.lock'),
    gradeLock: file('grade.lock'),
    student: file('student.json'),
    uiLock: file('ui.lock'),
    uiDrawing: file('ui-drawing'),
    hostServices: file('host-services'),
    pager: file('host-services/pager.json'),
    deadBmcs: file('host-services/dead-bmcs.json'),
    drill: file('drills/current.json'),
    drillLock: file('drills/client.lock'),
    drillLog: file('drills/log.jsonl'),
    recordings: file('drills/recordings'),
    hand: file('hand.json'),
    watched: file('watched'),
    watcherTyped: file('watcher-typed'),
    failedCommand: file('failed-command.json'),
    briefing: file('briefing.json'),
    messages: file('messages.json'),
    messagesRead: file('messages-read'),
    cache: file('cache'),
    machines: file('machines')
  }
}
