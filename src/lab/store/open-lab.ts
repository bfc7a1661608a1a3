import type { Controllers } from '../../engine/engine.ts'
import type { Home } from './home.ts'
import type { LabRecord } from './record.ts'
import { identityOf, readRecord } from './record.ts'

/** A lab with a connection to its controllers. */
export interface OpenLab {
  readonly home: Home
  readonly record: LabRecord
  readonly controllers: Controllers
  /** How slow the controllers are now, if that was measured. */
  readonly slowness?: number
  /** Starts the lab host's services. A command that restores a snapshot has it, because the lab may be stopped. */
  readonly startHostServices?: () => Promise<void>
}

/** The factor for time limits. */
export const slownessOf = (lab: Pick<OpenLab, 'record' | 'slowness'>): number => lab.slowness ?? lab.record.slowness

/** The lab with its present record. A restore may have made another generation of a machine. */
export const reread = async (lab: OpenLab): Promise<OpenLab> => {
  const record = (await readRecord(lab.home)) ?? lab.record
  return { ...lab, record, controllers: lab.controllers.withIdentity(identityOf(record)) }
}
