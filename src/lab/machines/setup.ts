import { existsSync } from 'node:fs'
import { isInDesk } from '../../common/desk.ts'
import type { Job } from '../../common/job.ts'
import type { Engine } from '../../engine/engine.ts'
import { chooseEngine } from '../../engine/open.ts'
import { wasRestarted } from '../host-services/interruptions.ts'
import { findDamage } from '../inspect/damage.ts'
import type { Home } from '../store/home.ts'
import { identityOf, type LabRecord, listAllSnapshots, readRecord } from '../store/record.ts'
import { findLostLabs } from './lost.ts'
import type { LabNotice } from './notices.ts'
import { boxesOfCourse, releaseOfLab } from './release.ts'
import type { LabContext } from './session.ts'
import { needsFix, planSetup, type Survey } from './setup-plan.ts'
import { labState, type StatusDocument } from './status.ts'
import { up } from './up.ts'

type LabSurvey = Pick<StatusDocument, 'lab'> & Pick<Survey, 'damage'>

const surveyLab = async (home: Home, engine: Engine, record: LabRecord | undefined): Promise<LabSurvey> => {
  if (record === undefined) return { lab: 'absent' }
  try {
    const controllers = await engine.controllers(identityOf(record))
    try {
      const lab = labState(await controllers.inspect())
      if (lab !== 'running') return { lab }
      // The first snapshot is the last step of the setup.
      if (listAllSnapshots(record).length === 0) return { lab: 'partial' }
      return { lab, damage: await findDamage({ home, record, controllers }) }
    } finally {
      controllers.close()
    }
  } catch {
    // The engine does not answer, so that no controller runs.
    return { lab: 'stopped' }
  }
}

/** Whether to mention that progress can be imported. */
export const isFirstStart = (home: Home): boolean => !isInDesk() && !existsSync(home.journal)

/** Finds out what this machine has and what the setup has to do. Changes nothing. */
export const survey = async (context: LabContext): Promise<Survey> => {
  const { home, connect, engine: asked } = context
  const record = await readRecord(home)
  const kind = record?.engine ?? (await chooseEngine(asked))
  const engine = await connect(kind)
  const [findings, { lab, damage = [] }, lost] = await Promise.all([
    engine.examine(await releaseOfLab(context), await boxesOfCourse(context)),
    surveyLab(home, engine, record),
    findLostLabs(context)
  ])
  const plan = planSetup(kind, findings, lab, await wasRestarted(home))
  return { engine: kind, findings, plan, lost, damage, isFirstStart: isFirstStart(home) }
}

/** As `doctor --fix` and `up` do it. The step `root` of the plan is done before, because it needs the terminal. */
export const setUp = async (
  context: LabContext,
  { engine: kind, findings }: Survey,
  job: Job
): Promise<readonly LabNotice[]> => {
  if (findings.some(needsFix)) await (await context.connect(kind)).fix(await releaseOfLab(context), job)
  return up(context, async () => kind, {}, job)
}
