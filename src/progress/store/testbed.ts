import type { HostService } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'
import type { BusyProgram } from '../../engines/host-load.ts'
import type { Home } from './home.ts'
import { getTestbedIdentity, readManifest, type TestbedManifest, writeManifest } from './manifest.ts'

export interface ServicesOfHost {
  /** The fingerprint changes when the services end or start, and when the engine fails a power action. */
  readonly fingerprint: string
  /** This flag is true if all services run, except the blocked services. */
  readonly areRunning: boolean
  /** These services cannot listen, because another program has their port. */
  readonly blocked?: readonly HostService[]
}

/** The lab host runs the time source, the virtual BMC, the pager and the backup store of a testbed. */
export interface LabHost {
  readServices(): Promise<ServicesOfHost>
  /** Starts the services if they have ended. */
  startServices(): Promise<void>
  startEngine?(): Promise<void>
  /** Tells whether something other than the controllers keeps the processors busy. */
  isOverloaded(): Promise<boolean>
  /** Returns undefined unless other programs keep the machine busy at the moment. */
  findBusyPrograms?(): Promise<readonly BusyProgram[] | undefined>
  /** Measures outside the controllers, where a learner cannot influence the result. */
  measureSpeed?(): Promise<{ readonly slowness: number; readonly ofProcessor: number } | undefined>
}

/** This object is a testbed with an open connection to its controllers. */
export interface Testbed {
  readonly home: Home
  readonly manifest: TestbedManifest
  readonly controllers: Controllers
  readonly host?: LabHost
  /** This slowness was measured just now, and takes precedence over the manifest's value. */
  readonly slowness?: number
  /** Starts the lab host's services. A command that restores a snapshot needs this, as the testbed may be stopped. */
  readonly startHostServices?: () => Promise<void>
}

/** Returns the factor for time limits. */
export const getSlowness = (testbed: Pick<Testbed, 'manifest' | 'slowness'>): number =>
  testbed.slowness ?? testbed.manifest.slowness

export const saveManifest = async (testbed: Testbed, manifest: TestbedManifest): Promise<Testbed> => {
  await writeManifest(testbed.home, manifest)
  return { ...testbed, manifest }
}

/** Reads the manifest of a testbed again. A restore may have made another generation of a machine. */
export const reloadManifest = async (testbed: Testbed): Promise<Testbed> => {
  const manifest = (await readManifest(testbed.home)) ?? testbed.manifest
  return { ...testbed, manifest, controllers: testbed.controllers.withIdentity(getTestbedIdentity(manifest)) }
}
