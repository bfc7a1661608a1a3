import { mkdirSync } from 'node:fs'
import type { ChallengeKind, HelpStep } from '../../../src/course/challenge/kinds.ts'
import { sealMistake } from '../../../src/progress/journal/challenges.ts'
import { appendJournal, type JournalEvent } from '../../../src/progress/journal/journal.ts'
import type { Home } from '../../../src/progress/store/home.ts'
import { createManifest, writeManifest } from '../../../src/progress/store/manifest.ts'
import { courseWorkspace, makeWorkspaceId } from '../../../src/progress/store/workspace-id.ts'

export const begun = (id: string, lab: string, kind: ChallengeKind, mistakes: string[] = []): JournalEvent => ({
  event: 'challenge-begun',
  workspace: makeWorkspaceId('challenge', id),
  lab,
  kind,
  mistakes: mistakes.map((name) => sealMistake(id, name))
})

export const help = (kind: HelpStep | 'lesson' | 'hint', check?: string): JournalEvent => ({
  event: 'challenge-help',
  kind,
  check
})

export const scored = (...passing: string[]): JournalEvent => ({ event: 'challenge-scored', passing, judgedBy: '' })

export const passed: JournalEvent = { event: 'challenge-passed' }

/** The lines of a run, all in its workspace. */
export const wholeRun = (id: string, lab: string, kind: ChallengeKind, ...events: JournalEvent[]): JournalEvent[] =>
  [begun(id, lab, kind), ...events].map((event) => ({ ...event, workspace: makeWorkspaceId('challenge', id) }))

/** The files of a home after the start of a challenge, for commands that reach no controller. */
export const enterChallenge = async (
  home: Home,
  lab: string,
  kind: ChallengeKind,
  mistakes: string[] = [],
  task?: string
) => {
  const id = 'challenge-1'
  mkdirSync(home.folder, { recursive: true })
  await writeManifest(home, {
    ...createManifest('lxd', '10.77'),
    workspace: makeWorkspaceId('challenge', id),
    parked: [{ id: courseWorkspace, snapshots: [] }]
  })
  await appendJournal(home, { ...begun(id, lab, kind, mistakes), task } as JournalEvent)
}
