import type { DoctorFindingId, Engine } from './engine.ts'
import type { Host } from './host.ts'

/** Engines may write to these folders of this user. */
export interface EngineFolders {
  /** The cache holds builds, which can be made again. */
  readonly cache: string
  /** This folder has a subfolder for each testbed, on which the machines of the testbed depend. */
  readonly machines: string
}

/** A cost is the size of a step of the setup, in bytes. */
export interface Cost {
  readonly download: number
  readonly disk: number
}

/** These properties of an engine are known before the engine is opened. `engines.ts` lists the definitions. */
export interface EngineDefinition {
  /** People write the name in this way. */
  readonly name: string
  /** If this flag is set, `up --size` chooses memory and processors. Containers share both with the host. */
  readonly hasSizes: boolean
  /** This number of undo points is kept while the disk has room. */
  readonly undoPoints: number
  /** Loads the engine. Nothing is contacted yet. */
  open(host: Host, folders: EngineFolders): Promise<Engine>
  readonly costs: {
    readonly packages: Cost
    /** Controllers are created from this image or box. */
    readonly image: Cost
    readonly controllers: Cost
  }
  /** These findings of `doctor` decide the steps of the setup. Other findings are only shown. */
  readonly findings: {
    /** These findings tell whether this machine can hold controllers at all. After an error, nothing is installed. */
    readonly requirements: readonly DoctorFindingId[]
    /** These findings name missing packages. */
    readonly packages: readonly DoctorFindingId[]
    /** These findings tell whether the engine runs and has everything that testbeds need. */
    readonly engine: readonly DoctorFindingId[]
    /** This finding tells whether there is an image or a box. */
    readonly image: DoctorFindingId
    /** This finding names the host from which the packages of the image come. */
    readonly mirror?: DoctorFindingId
  }
}
