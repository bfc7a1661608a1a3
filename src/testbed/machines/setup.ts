import { existsSync } from 'node:fs'
import { isInDesk } from '../../base/desk.ts'
import type { Job } from '../../base/job.ts'
import type { Engine } from '../../engines/engine.ts'
import { chooseEngine } from '../../engines/open.ts'
import type { Home } from '../../progress/store/home.ts'
import {
  getTestbedIdentity,
  listAllSnapshots,
  readManifest,
  type TestbedManifest
} from '../../progress/store/manifest.ts'
import { wasRestarted } from '../host-services/interruptions.ts'
import { findDamage } from '../inspect/damage.ts'
import { findLostTestbeds } from './lost.ts'
import type { TestbedNotice } from './notices.ts'
import { findDebianRelease, readCourseBoxes } from './release.ts'
import type { TestbedContext } from './session.ts'
import { needsFix, planSetup, type Survey } from './setup-plan.ts'
import { getTestbedState, type StatusDocument } from './status.ts'
import { bringUpTestbed } from './up.ts'

type LabSurvey = Pick<StatusDocument, 'lab'> & Pick<Survey, 'damage'>

const surveyLab = async (home: Home, engine: Engine, manifest: TestbedManifest | undefined): Promise<LabSurvey> => {
  if (manifest === undefined) return { lab: 'absent' }
  try {
    using controllers = await engine.controllers(getTestbedIdentity(manifest))
    const lab = getTestbedState(await controllers.inspect())
    if (lab !== 'running') return { lab }
    // The first snapshot is the last step of the setup.
    if (listAllSnapshots(manifest).length === 0) return { lab: 'partial' }
    return { lab, damage: await findDamage({ home, manifest, controllers }) }
  } catch {
    // The engine does not answer, so no controller runs.
    return { lab: 'stopped' }
  }
}

/** At the first start, the setup mentions that progress can be imported. */
export const isFirstStart = (home: Home): boolean => !isInDesk() && !existsSync(home.journal)

/** Finds out what this machine has and what the setup has to do, without changing anything. */
export const surveyMachine = async (context: TestbedContext): Promise<Survey> => {
  const { home, connect, engine: asked } = context
  const manifest = await readManifest(home)
  const kind = manifest?.engine ?? (await chooseEngine(asked))
  const engine = await connect(kind)
  const [findings, { lab, damage = [] }, lost] = await Promise.all([
    engine.examine(await findDebianRelease(context), await readCourseBoxes(context)),
    surveyLab(home, engine, manifest),
    findLostTestbeds(context)
  ])
  const plan = planSetup(kind, findings, lab, await wasRestarted(home))
  return { engine: kind, findings, plan, lost, damage, isFirstStart: isFirstStart(home) }
}

/** Does the work of `doctor --fix` and `up`. The step `root` is done before, because it needs the terminal. */
export const runSetup = async (
  context: TestbedContext,
  { engine: kind, findings }: Survey,
  job: Job
): Promise<readonly TestbedNotice[]> => {
  if (findings.some(needsFix)) await (await context.connect(kind)).fix(await findDebianRelease(context), job)
  return bringUpTestbed(context, async () => kind, {}, job)
}
