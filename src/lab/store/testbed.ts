import type { HostService } from '../../common/topology.ts'
import type { Controllers } from '../../engine/engine.ts'
import type { BusyProgram } from '../../engine/host-load.ts'
import type { Home } from './home.ts'
import { getTestbedIdentity, readManifest, type TestbedManifest, writeManifest } from './manifest.ts'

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
export interface Testbed {
  readonly home: Home
  readonly manifest: TestbedManifest
  readonly controllers: Controllers
  readonly host?: LabHost
  /** How slow the controllers are now, if that was measured. */
  readonly slowness?: number
  /** Starts the lab host's services. A command that restores a snapshot has it, because the lab may be stopped. */
  readonly startHostServices?: () => Promise<void>
}

/** The factor for time limits. */
export const getSlowness = (testbed: Pick<Testbed, 'manifest' | 'slowness'>): number =>
  testbed.slowness ?? testbed.manifest.slowness

export const saveManifest = async (testbed: Testbed, manifest: TestbedManifest): Promise<Testbed> => {
  await writeManifest(testbed.home, manifest)
  return { ...testbed, manifest }
}

/** The lab with its present record. A restore may have made another generation of a machine. */
export const reloadManifest = async (testbed: Testbed): Promise<Testbed> => {
  const manifest = (await readManifest(testbed.home)) ?? testbed.manifest
  return { ...testbed, manifest, controllers: testbed.controllers.withIdentity(getTestbedIdentity(manifest)) }
}
