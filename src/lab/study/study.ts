import { isInDesk } from '../../common/desk.ts'
import { callError, type QuorateError } from '../../common/errors.ts'
import { defaultPrefix, topologyOf } from '../../common/topology.ts'
import { version } from '../../common/version.ts'
import { courseInChallenge } from '../../course/challenge/challenge.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { courseInExam, examAsLab, examsOf, findExam } from '../../course/grading/exam.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { hasProductionPage } from '../../course/production.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import type { TaskDefinition } from '../../course/schema/lab.ts'
import { drawValues, type Values } from '../../course/variables.ts'
import type { EngineKind } from '../../engine/engines.ts'
import { findPresentProgress } from '../../score/credit.ts'
import { computeProgress, type LabProgress } from '../../score/progress.ts'
import { isRightAnswer } from '../../score/recorded-answer.ts'
import { nearest } from '../../text/nearest.ts'
import { buildTimeline, type Timeline } from '../snapshots/timeline.ts'
import { attemptsOf, runningAttempt } from '../store/attempts.ts'
import { type ChallengeRun, keyOfValues, runningChallenge } from '../store/challenges.ts'
import { readBriefing } from '../store/classroom.ts'
import type { Home } from '../store/home.ts'
import { appendJournal, type JournalLine, readJournal } from '../store/journal.ts'
import { readLearner } from '../store/learner.ts'
import { readRecord } from '../store/record.ts'
import { findSavedCluster } from './saved-cluster.ts'
import { type Calendar, type Closure, closedLabs } from './schedule.ts'

/** A course with the values and progress of one learner. */
export interface Study extends Calendar {
  /** During an exam or a challenge it has only the labs of that sitting. So have values, progress and journal. */
  readonly course: Course
  readonly exam: ScheduledExam | undefined
  /** It is not ready where the controllers are others than its own, for example after a kill at its start. */
  readonly challenge?: (ChallengeRun & { readonly isReady: boolean }) | undefined
  /** Labs that are no homework now, by id. */
  readonly closed: ReadonlyMap<string, Closure>
  readonly values: Values
  /** Determines what differs between learners: the values, and the order of choices. */
  readonly seed: string
  /** By the id of a lab or an exam. */
  readonly progress: ReadonlyMap<string, LabProgress>
  readonly journal: readonly JournalLine[]
  readonly timeline: Timeline
  /** Of the lab, if there is one. */
  readonly engine?: EngineKind | undefined
  /** The lab that was opened last, else the first one. In an exam of drills alone, the first one of the whole course. */
  readonly current: CourseLab
}

/** Reads a course, and the learner's values and progress. It needs no machines. */
export const openStudy = async (home: Home, courseFolder: string): Promise<Study> => {
  const [whole, { seed }, record, journal, briefing] = await Promise.all([
    loadCourse(courseFolder, { folder: home.cache, version }),
    readLearner(home),
    readRecord(home),
    readJournal(home),
    isInDesk() ? readBriefing(home) : undefined
  ])
  // A desk has no time zone of its own, and all its times should agree with the deadlines.
  if (isInDesk() && whole.file.grading?.timeZone) process.env['TZ'] = whole.file.grading.timeZone
  const attempt = runningAttempt(journal)
  const exam = findExam(whole, attempt?.exam)
  const challenge = runningChallenge(journal)
  if (challenge && !whole.labs.some(({ id }) => id === challenge.lab)) throw challengeRunning(challenge)
  if (attempt !== undefined && exam === undefined && challenge === undefined)
    throw callError('exam-not-in-course', { exam: attempt.exam.slice(0, 80) })
  const course = exam ? courseInExam(whole, exam) : challenge ? courseInChallenge(whole, challenge) : whole
  const valuesIn = (sitting: string | undefined): Values =>
    drawValues(course.file.variables, seed, topologyOf(record?.prefix ?? defaultPrefix), sitting)
  const opened = journal.findLast((line) => line.event === 'opened' && course.labs.some(({ id }) => id === line.lab))
  const current =
    course.labs.find(({ id }) => opened?.event === 'opened' && id === opened.lab) ?? course.labs[0] ?? whole.labs[0]
  if (current === undefined) throw callError('course-absent', { folder: courseFolder })
  const closed = exam === undefined ? closedLabs(course, Date.now()) : new Map<string, Closure>()
  const progress = new Map(computeProgress(course.labs, journal))
  const timeline = buildTimeline(record ?? { snapshots: [] }, journal)
  for (const lab of course.labs) {
    const at = progress.get(lab.id)
    if (at === undefined) continue
    const present = findPresentProgress({ course, journal, timeline, briefing }, lab, at)
    progress.set(lab.id, { ...at, ...present, savedCluster: findSavedCluster(timeline, lab) })
  }
  for (const [id, at] of progress) {
    if (closed.has(id) && at.state === 'open') progress.set(id, { ...at, state: 'locked' })
    // Right answers are not told, so each answered question is done.
    if (exam !== undefined) progress.set(id, { ...at, understood: Object.keys(at.answers) })
  }
  for (const one of exam === undefined ? examsOf(course) : []) {
    const lab = examAsLab(course, one)
    const isSecret = one.withheld || Date.now() < Date.parse(one.closes)
    for (const entry of computeProgress([lab], isSecret ? journal : withVerdicts(journal, lab, valuesIn(one.id))))
      progress.set(...entry)
  }
  return {
    course,
    exam,
    challenge: challenge && { ...challenge, isReady: record?.homework !== undefined },
    closed,
    values: valuesIn(challenge ? keyOfValues(challenge) : exam?.id),
    seed,
    progress,
    journal,
    timeline,
    engine: record?.engine,
    current,
    attempts: attemptsOf(journal),
    briefing
  }
}

/** Judges the answers of an exam, which the journal has without a verdict. */
const withVerdicts = (journal: readonly JournalLine[], lab: CourseLab, values: Values): readonly JournalLine[] =>
  journal.map((line) => {
    if (line.event !== 'answered' || line.lab !== lab.id) return line
    const question = lab.quiz.find(({ id }) => id === line.question)
    return question ? { ...line, right: isRightAnswer(question, line, values) } : line
  })

/** The error for a lab that is closed now. */
export const closureError = ({ closed, course, attempts }: Study, lab: string): QuorateError | undefined => {
  const closure = closed.get(lab)
  if (closure === undefined) return undefined
  return closure.why === 'not-yet'
    ? callError('lab-not-open', { lab, until: closure.until, timeZone: course.file.grading?.timeZone })
    : callError('lab-in-exam', { lab, exam: closure.exam, isTaken: attempts.has(closure.exam) })
}

/** A lab to work on. @throws call errors where it is unknown, closed, or not part of the sitting that runs */
export const labToWorkOn = (study: Study, id: string): CourseLab => {
  const { exam, challenge } = study
  if (challenge?.isReady === false) throw callError('challenge-interrupted', { lab: challenge.lab })
  if (challenge !== undefined && challenge.lab !== id) throw challengeRunning(challenge)
  if (exam !== undefined && !exam.labs.includes(id)) throw examRunning(exam)
  const error = closureError(study, id)
  if (error !== undefined) throw error
  return requireCourseLab(study.course, id)
}

/** An exam and a challenge show only their own labs. */
export const offersProductionPage = ({ course, exam, challenge }: Study): boolean =>
  exam === undefined && challenge === undefined && hasProductionPage(course)

export const examRunning = ({ id, labs, drills = [] }: ScheduledExam): QuorateError =>
  callError('exam-running', { exam: id, labs: [...labs, ...drills].join(', ') })

export const challengeRunning = ({ lab }: ChallengeRun): QuorateError =>
  callError('challenge-running', { lab: lab.slice(0, 80) })

/** Makes a lab the current one. */
export const noteOpened = async (home: Home, study: Study, lab: CourseLab): Promise<void> => {
  if (study.progress.get(lab.id)?.opened === true && study.current.id === lab.id) return
  await appendJournal(home, { event: 'opened', lab: lab.id })
}

/** A task of a lab by its id. @throws call error `task-unknown`, which names the nearest */
export const requireTask = (lab: CourseLab, id: string): TaskDefinition => {
  const found = lab.tasks.find((task) => task.id === id)
  if (found !== undefined) return found
  const known = lab.tasks.map((task) => task.id)
  throw callError('task-unknown', {
    lab: lab.id,
    id: id.slice(0, 80),
    nearest: nearest(id, known),
    known: known.join(', ')
  })
}

/** A lab of the course by its id. @throws call error `lab-unknown`, which names the nearest lab or other word */
export const requireCourseLab = (course: Course, id: string, otherWords: readonly string[] = []): CourseLab => {
  const found = course.labs.find((lab) => lab.id === id)
  if (found !== undefined) return found
  const known = [...course.labs.map((lab) => lab.id), ...otherWords]
  throw callError('lab-unknown', { id: id.slice(0, 80), nearest: nearest(id, known) })
}
