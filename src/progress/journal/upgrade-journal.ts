// This module brings the lines of old journals to today's form. The stored text stays, because hashes cover it.

import { courseWorkspace, isHomeworkId, makeWorkspaceId } from '../store/workspace-id.ts'
import { findExamOfLine } from './attempts.ts'
import { sealMistake } from './challenges.ts'
import type { JournalLine } from './journal-line.ts'

/** Version 0.9.0 gave this name to the snapshot of the homework during an exam or a challenge. */
export const oldReturnPoint = 'exam/before'

/** Version 0.9.0 wrote a challenge as an exam, and its lines named no workspace. */
const upgradeChallenges = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  const oldRuns = new Set<string>()
  let running: string | undefined
  return lines.map((line): JournalLine => {
    if (line.event === 'exam-begun') {
      const { exam, challenge, ...head } = line
      running = challenge && makeWorkspaceId('challenge', exam)
      if (challenge === undefined) return line
      oldRuns.add(exam)
      const mistakes = challenge.mistakes.map((name) => sealMistake(exam, name))
      return { ...head, ...challenge, event: 'challenge-begun', workspace: running, mistakes, isUnrecorded: true }
    }
    if (line.event === 'exam-ended' && oldRuns.has(line.exam)) {
      const { exam: _, ...head } = line
      running = undefined
      return { ...head, event: 'challenge-left' }
    }
    const isOfRun = running !== undefined && line.workspace === undefined
    return isOfRun && !('name' in line && line.name === oldReturnPoint) ? { ...line, workspace: running } : line
  })
}

/**
 * Earlier versions found the lines of an exam by their place in the journal. A line named no workspace up to version
 * 0.9.0, and later another workspace if the controllers were lost, or if a hand-in had just restored the exam.
 */
const upgradeExams = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  let sitting: { readonly workspace: string; readonly isUnnamed: boolean } | undefined
  return lines.map((line): JournalLine => {
    if (line.event === 'exam-begun')
      sitting = { workspace: makeWorkspaceId('exam', line.exam), isUnnamed: !line.workspace }
    if (line.event === 'exam-ended') sitting = undefined
    if (sitting === undefined)
      return line.event === 'answered' && line.workspace?.startsWith('exam/')
        ? { ...line, workspace: courseWorkspace }
        : line
    if (line.event === 'lab-destroyed') sitting = { ...sitting, isUnnamed: true }
    const isOfHomework = 'name' in line && (line.workspace !== undefined || line.name === oldReturnPoint)
    const isOfExam =
      sitting.isUnnamed && !isOfHomework && line.event !== 'lab-created' && line.event !== 'lab-destroyed'
    return isOfExam ? { ...line, workspace: sitting.workspace } : line
  })
}

/** The names of solved tasks have the form `<lab>.<task>`. */
interface SolvedHistory {
  readonly present: readonly string[]
  readonly snapshots: ReadonlyMap<string, readonly string[]>
}

const nothingSolved: SolvedHistory = { present: [], snapshots: new Map([['untouched', []]]) }

const afterLine = (history: SolvedHistory, line: JournalLine): SolvedHistory => {
  const { present, snapshots } = history
  if (line.event === 'solved') return { snapshots, present: [...present, `${line.lab}.${line.task}`] }
  if (line.event === 'snapshot-saved') return { present, snapshots: new Map(snapshots).set(line.name, present) }
  // A snapshot of unknown contents may hold the solution, too.
  if (line.event === 'snapshot-restored') return { snapshots, present: snapshots.get(line.name) ?? present }
  return history
}

/**
 * `solve` once took a task's points in every state, so its line named no controllers, and later results named the task
 * as solved either always or never. Today a result names the task if its state holds the solution.
 */
const upgradeSolutions = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  if (!lines.some((line) => line.event === 'solved' && line.controllers === undefined)) return lines
  const oldTasks = new Map<string, ReadonlySet<string>>()
  const named = new Set<string>()
  // The lines without a workspace are the common past of all homework.
  const histories = new Map<string | undefined, SolvedHistory>()
  // Imported lines are about the controllers of another computer.
  const controllers = new Map<true | undefined, string>()
  return lines.map((line): JournalLine => {
    const { workspace, isImported } = line
    if (line.event === 'lab-created' && line.id !== controllers.get(isImported)) {
      controllers.set(isImported, line.id)
      histories.clear()
    }
    const history = afterLine(histories.get(workspace) ?? histories.get(undefined) ?? nothingSolved, line)
    histories.set(workspace, history)
    if (line.event === 'solved' && line.controllers === undefined) {
      oldTasks.set(line.lab, new Set(oldTasks.get(line.lab)).add(line.task))
      return { ...line, controllers: controllers.get(isImported) }
    }
    if (line.event !== 'checked' || !isHomeworkId(workspace)) return line
    const { solved: written = [], ...result } = line
    const old = oldTasks.get(line.lab)
    if (old === undefined) return line
    for (const task of written) named.add(`${line.lab}.${task}`)
    const isSolved = (task: string): boolean => {
      const name = `${line.lab}.${task}`
      // The journal does not tell which state an instructor has copied.
      if (written.includes(task)) return line.isByInstructor || !old.has(task) || history.present.includes(name)
      // After a result that names the task, only today's Quorate leaves the task out.
      return !named.has(name) && history.present.includes(name)
    }
    const solved = [...new Set([...written, ...old])].filter(isSolved)
    if (solved.join() === written.join()) return line
    return solved.length === 0 ? result : { ...result, solved }
  })
}

export const upgradeJournal = (lines: readonly JournalLine[]): readonly JournalLine[] =>
  upgradeSolutions(upgradeExams(upgradeChallenges(lines)))

/**
 * A hand-in once wrote one result for a whole exam, with the lab in the name of each check. This function makes a
 * result for each lab of it. Only the screens need these results, because a grade has the evidence.
 */
export const splitExamResults = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  const labsOfExams = new Map<string, Set<string>>()
  return lines.flatMap((line): JournalLine | readonly JournalLine[] => {
    if (line.event === 'exam-begun') labsOfExams.getOrInsert(line.exam, new Set())
    if (labsOfExams.size === 0 || !('lab' in line)) return line
    const labs = labsOfExams.get(line.lab)
    if (line.event !== 'checked' || labs === undefined) {
      labsOfExams.get(findExamOfLine(line) ?? '')?.add(line.lab)
      return line
    }
    return [...labs].map((lab) => {
      const own = Object.entries(line.checks).flatMap(([name, outcome]) =>
        name.startsWith(`${lab}-`) ? [[name.slice(lab.length + 1), outcome]] : []
      )
      return { ...line, workspace: makeWorkspaceId('exam', line.lab), lab, points: 0, checks: Object.fromEntries(own) }
    })
  })
}
