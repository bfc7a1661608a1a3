import { rm } from 'node:fs/promises'
import type { Job } from '../../common/job.ts'
import type { Belonging } from '../../engine/engine.ts'
import { removeHostServices } from '../host-services/host-services.ts'
import { appendJournal } from '../store/journal.ts'
import { acquire } from '../store/lock.ts'
import { clearPending, writePending } from '../store/pending.ts'
import { identityOf, type LabRecord, readRecord, removeRecord } from '../store/record.ts'
import { requireOwnLab } from './ownership.ts'
import { type LabContext, requireRecord } from './session.ts'

/** The machines and networks that `destroy` would remove. */
export const fetchBelongings = async (context: LabContext, of?: LabRecord): Promise<readonly Belonging[]> => {
  const record = of ?? (await requireRecord(context))
  if (of === undefined) await requireOwnLab(context, record)
  const controllers = await (await context.connect(record.engine)).controllers(identityOf(record))
  try {
    return await controllers.belongings()
  } finally {
    controllers.close()
  }
}

/** Removes what is left of a lab whose removal has begun. */
export const finishDestroy = async (context: LabContext, job: Job): Promise<void> => {
  const { home } = context
  const record = await readRecord(home)
  if (record !== undefined) await requireOwnLab(context, record)
  await removeHostServices(home)
  if (record !== undefined) {
    const engine = await context.connect(record.engine)
    const controllers = await engine.controllers(identityOf(record))
    try {
      await engine.announcePrompt?.(controllers.identity, 'remove', job)
      await controllers.remove(job)
    } finally {
      controllers.close()
    }
    await removeRecord(home)
    await rm(home.earlier, { recursive: true, force: true })
    await appendJournal(home, { event: 'lab-destroyed', id: record.id })
  }
  await clearPending(home)
}

/** Removes the lab's machines and networks. The learner's progress stays in the journal. */
export const destroy = async (context: LabContext, job: Job): Promise<void> => {
  const lock = await acquire(context.home.lock, context.command)
  try {
    await requireOwnLab(context, await requireRecord(context))
    await writePending(context.home, { action: 'destroy' })
    await finishDestroy(context, job)
  } finally {
    await lock.release()
  }
}
