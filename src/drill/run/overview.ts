import type { Drills } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { nameDrillForLearner } from '../../lab/store/drill.ts'
import type { Home } from '../../lab/store/home.ts'
import { readJournal } from '../../lab/store/journal.ts'
import type { Study } from '../../lab/study/study.ts'
import { listRuns } from '../judge/runs.ts'
import { type DrillStanding, summarizeDrill } from '../judge/standing.ts'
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
