import type { Drills } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { listRuns } from '../../progress/drills/runs.ts'
import { type DrillStanding, summarizeDrill } from '../../progress/drills/standing.ts'
import { readJournal } from '../../progress/journal/journal.ts'
import { nameDrillForLearner } from '../../progress/store/drill.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Study } from '../../progress/study/study.ts'
import { findLiveDrill, type LiveDrill } from './live.ts'

/** The overview has the drills of a course, and how far the learner is with them. It needs no machines. */
export interface DrillOverview {
  readonly drills: Drills
  /** The standings are in the order of the drills. */
  readonly standings: readonly DrillStanding[]
  readonly live: LiveDrill | undefined
}

export const readOverview = async (home: Home, study: Study): Promise<DrillOverview> => {
  const [drills, journal] = await Promise.all([loadDrills(study.course), readJournal(home)])
  const live = await findLiveDrill(home, drills)
  const runs = listRuns(journal)
  const running = live && nameDrillForLearner(live.current)
  return { drills, live, standings: drills.all.map((drill) => summarizeDrill(drill, study, runs, running)) }
}
