import { join, resolve } from 'node:path'
import envPaths from 'env-paths'

/** The files and folders of a learner's state. */
export interface Home {
  readonly folder: string
  /** The learner's seed, which outlives labs. */
  readonly learner: string
  /** The key that signs submissions. */
  readonly key: string
  /** Identity and snapshots of the lab. */
  readonly manifest: string
  /** Names the folder in which the controllers were used last. A copy of the home has the name of the original. */
  readonly owner: string
  /** The learner's progress, one event a line. */
  readonly journal: string
  /** Names the lines of the journal that an import has brought. */
  readonly imported: string
  /** The changes of an import, until all are made. */
  readonly importing: string
  /** The folder with the progress from before each import. */
  readonly replaced: string
  /** The course of `course use`, and the points of courses that extend the built-in one. */
  readonly course: string
  /** The mirror of `--mirror`. */
  readonly mirror: string
  /** Exists after the first start has offered the command `quorate`. */
  readonly commandOffered: string
  /** Where the learner was reading. */
  readonly places: string
  /** The chosen variants of lessons, and the blocks that the outcomes of predictions have waited for. */
  readonly reading: string
  /** A folder with a file for each workspace: the setups of its controllers from times when checks passed. */
  readonly passedSetups: string
  /** A folder with the evidence of each run of a challenge. */
  readonly challenges: string
  /** A folder with the review of the last run of each challenge. */
  readonly reviews: string
  /** The last remarks on passed labs, and the ids of those that the learner has dismissed. */
  readonly remarks: string
  readonly dismissed: string
  /** The present operation on the machines. It exists from before the operation begins until it is complete. */
  readonly pending: string
  /** The services that ran when `down` stopped the controllers. */
  readonly stopped: string
  /** Written when a command has worked on the controllers. */
  readonly activity: string
  /** The last measurement of the controllers' speed. */
  readonly speed: string
  /** How long the steps of experiments have taken. */
  readonly durations: string
  /** The hand-in that has begun, until its file is written. */
  readonly handIn: string
  /** When this machine last woke from sleep while the lab ran. */
  readonly sleep: string
  /** On Windows and macOS: the virtual machine in which Quorate runs. */
  readonly vm: string
  /** Held by a command that changes the lab. */
  readonly lock: string
  /** Held while a line is appended to the journal. */
  readonly journalLock: string
  /** Held during a grade that rolls the controllers back at its end. */
  readonly gradeLock: string
  /** The id under which the learner hands in. */
  readonly student: string
  /** Held by an open terminal UI. */
  readonly uiLock: string
  /** In a desk: the process id of the UI while it draws on its terminal, where a message would be drawn over it. */
  readonly uiDrawing: string
  /** The folder of the lab host's services. */
  readonly hostServices: string
  /** The pages that the learner's monitoring has sent. */
  readonly pager: string
  /** The controllers whose virtual BMC has no power, during a drill. */
  readonly deadBmcs: string
  /** The drill that is under way, the lock that its client holds, and what that client has seen. */
  readonly drill: string
  readonly drillLock: string
  readonly drillLog: string
  /** The folder with the recordings of ended drills and measurements. */
  readonly recordings: string
  /** In a desk: the learner's raised hand, and the instructor's note while looking at the lab. */
  readonly hand: string
  readonly watched: string
  /** In a desk: written with each key that an instructor types on the learner's screen. */
  readonly watcherTyped: string
  /** In a desk: the last command that has failed in a shell of the UI. */
  readonly failedCommand: string
  /** In a desk: the instructor's rules and messages for this learner, and a file that is written when the messages are read. */
  readonly briefing: string
  readonly messages: string
  readonly messagesRead: string
  /** Files that can be created again, such as images. */
  readonly cache: string
  /** A folder for each lab, for engines that have no storage of their own. */
  readonly machines: string
}

/** The home folder of this environment: `QUORATE_HOME`, else the platform's folder for data. */
export const homeOf = (environment: NodeJS.ProcessEnv): Home => {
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
