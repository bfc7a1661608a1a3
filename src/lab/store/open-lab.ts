import type { HostService } from '../../common/topology.ts'
import type { Controllers } from '../../engine/engine.ts'
import type { BusyProgram } from '../../engine/host-load.ts'
import type { Home } from './home.ts'
import { identityOf, type LabRecord, readRecord, writeRecord } from './record.ts'

export interface ServicesOfHost {
  /** Changes when the services end or start, and when the engine fails a power action. */
  readonly fingerprint: string
  /** Whether all run, except the blocked ones. */
  readonly areRunning: boolean
  /** Those that cannot listen, because another program has their port. */
  readonly blocked?: readonly HostService[]
}

/** The machine that runs the time source, the virtual BMC, the pager and the backup store of a lab. */
export interface LabHost {
  readServices(): Promise<ServicesOfHost>
  /** Starts the services if they have ended. */
  startServices(): Promise<void>
  startEngine?(): Promise<void>
  /** Whether something other than the controllers keeps the processors busy. */
  isOverloaded(): Promise<boolean>
  /** Undefined unless other programs keep the machine busy at the moment. */
  findBusyPrograms?(): Promise<readonly BusyProgram[] | undefined>
  /** Measures outside the controllers, where a learner has no say. */
  measureSpeed?(): Promise<{ readonly slowness: number; readonly ofProcessor: number } | undefined>
}

/** A lab with a connection to its controllers. */
export interface OpenLab {
  readonly home: Home
  readonly record: LabRecord
  readonly controllers: Controllers
  readonly host?: LabHost
  /** How slow the controllers are now, if that was measured. */
  readonly slowness?: number
  /** Starts the lab host's services. A command that restores a snapshot has it, because the lab may be stopped. */
  readonly startHostServices?: () => Promise<void>
}

/** The factor for time limits. */
export const slownessOf = (lab: Pick<OpenLab, 'record' | 'slowness'>): number => lab.slowness ?? lab.record.slowness

export const withRecord = async (lab: OpenLab, record: LabRecord): Promise<OpenLab> => {
  await writeRecord(lab.home, record)
  return { ...lab, record }
}

/** The lab with its present record. A restore may have made another generation of a machine. */
export const reread = async (lab: OpenLab): Promise<OpenLab> => {
  const record = (await readRecord(lab.home)) ?? lab.record
  return { ...lab, record, controllers: lab.controllers.withIdentity(identityOf(record)) }
}
