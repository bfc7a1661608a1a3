// Version 0.9.0 wrote a challenge as an exam, and its lines named no workspace.

import { sealMistake } from './challenges.ts'
import type { JournalLine } from './journal-line.ts'
import { makeWorkspaceId } from './workspace-id.ts'

/** Version 0.9.0 gave this name to the snapshot of the homework during an exam or a challenge. */
export const oldReturnPoint = 'exam/before'

/** Gives the lines of old challenges their workspace. The stored text stays as it is, because hashes cover it. */
export const upgradeJournal = (lines: readonly JournalLine[]): readonly JournalLine[] => {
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
