import type { CardChange, Job } from '../base/job.ts'
import type { Release } from '../base/release.ts'
import type { MachineSize, NodeName, Topology } from '../base/topology.ts'
import type { Messages } from '../i18n/messages.ts'

/** Identifies the three controllers of one testbed on an engine. The identity is stored before anything is created. */
export interface TestbedIdentity {
  /** The id has eight random hexadecimal digits, and is part of every name on the engine. */
  readonly id: string
  readonly topology: Topology
  /** The controllers run this release of Debian. */
  readonly release: Release
  /** The size sets the memory and processors of each virtual machine. Containers share both with the lab host. */
  readonly size: MachineSize
  /**
   * The generation of a controller is part of the machine's name on the engine, so that a new machine can replace
   * a machine that the engine cannot restore or remove any more.
   */
  readonly generations: Readonly<Record<NodeName, number>>
}

/** A belonging is an object that Quorate created on the engine. `destroy` lists the belongings before removing them. */
export interface Belonging {
  readonly kind: 'controller' | 'network' | 'template' | 'image' | 'archive' | 'pool' | 'project'
  readonly name: string
}

/** `stopped` means that the machine certainly has no power. `unknown` means that the engine cannot tell. */
export type MachineState = 'running' | 'stopped' | 'frozen' | 'absent' | 'unknown'

export type KnownState = Exclude<MachineState, 'unknown'>

export interface ControllerStatus {
  readonly name: NodeName
  readonly state: MachineState
  /** A running machine has these IPv4 addresses now. */
  readonly addresses: readonly string[]
}

export interface ExecOptions {
  /** This data is sent to the command's standard input, which is then closed. */
  readonly stdin?: string | AsyncIterable<Buffer>
  readonly environment?: Readonly<Record<string, string>>
  readonly signal?: AbortSignal
  /** Gets the output as it comes. The output is then not part of the result. */
  readonly onOutput?: (stream: 'stdout' | 'stderr', chunk: Buffer) => void
}

export interface ExecResult {
  /** The code is 128 + n if signal n ended the command, and 127 if the command does not exist. */
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

export type ChannelAnswer =
  | { readonly kind: 'output'; readonly text: string }
  /** The script did not end in time, or the connection was closed. */
  | { readonly kind: 'silent'; readonly reason: 'time-out' | 'closed' }

/**
 * A channel is a shell without a terminal that stays open on a controller. Its scripts run one after another.
 * A script in a channel takes a few milliseconds, but a new shell takes fifty.
 */
export interface Channel extends Disposable {
  /** Runs a POSIX shell script. @returns its standard output, cut off at the limit of bytes */
  ask(script: string, limits: { readonly milliseconds: number; readonly bytes: number }): Promise<ChannelAnswer>
}

/** A `Shell` is a login shell with a terminal on a controller. */
export interface Shell {
  onOutput(listener: (chunk: Buffer) => void): void
  write(data: string | Buffer): void
  resize(columns: number, rows: number): void
  /** Holds back further output until `resume`. Output that was sent already still comes. */
  pause(): void
  resume(): void
  /** Resolves with the exit code. */
  readonly exited: Promise<number>
  close(): void
}

/** This interface controls the three controllers of one testbed. */
export interface Controllers extends Disposable {
  readonly identity: TestbedIdentity

  inspect(): Promise<readonly ControllerStatus[]>
  /** Reads the state of one controller. The call is quicker than `inspect`, even if another controller hangs. */
  stateOf(node: NodeName): Promise<MachineState>

  /** Creates the missing networks and controllers. New controllers are stopped. The call can be repeated. */
  create(job: Job): Promise<void>
  /** Tests whether `create` still has to complete an existing controller. A container is complete once it exists. */
  hasUnfinished?(): Promise<boolean>
  /** Tests whether the processors of the created controllers are emulated. */
  isEmulated?(): Promise<boolean>
  start(nodes: readonly NodeName[]): Promise<void>
  /** `gracefully` lets services stop and takes seconds. `at-once` is a power cut. */
  stop(nodes: readonly NodeName[], how: 'gracefully' | 'at-once'): Promise<void>
  freeze(
    nodes: readonly NodeName[],
    /** This callback may be called as soon as all machines are frozen. They can then be saved, but not yet thawed. */
    onFrozen?: () => void
  ): Promise<void>
  thaw(nodes: readonly NodeName[]): Promise<void>

  /** Lists the controllers of all generations and the networks that `remove` would remove. */
  belongings(): Promise<readonly Belonging[]>
  remove(job: Job): Promise<void>

  exec(node: NodeName, command: readonly string[], options?: ExecOptions): Promise<ExecResult>
  openChannel(node: NodeName): Promise<Channel>
  /** @param environment is added to the variables that a login sets */
  openShell(
    node: NodeName,
    size: { readonly columns: number; readonly rows: number; readonly term: string },
    environment?: Readonly<Record<string, string>>
  ): Promise<Shell>

  /** Each snapshot is of a single machine. Its key consists of lower-case letters, digits and hyphens. */
  readonly snapshots: {
    /** If this flag is set, `restore` also accepts a frozen machine. */
    readonly restoresFrozen?: boolean
    keys(node: NodeName): Promise<readonly string[]>
    save(node: NodeName, key: string): Promise<void>
    /**
     * Restores a machine, which is stopped afterwards. A generation that does not exist yet is first created
     * as a copy of the newest generation, with its snapshots.
     */
    restore(node: NodeName, key: string): Promise<void>
    /** The snapshot need not exist. */
    delete(node: NodeName, key: string): Promise<void>
    /**
     * Frees the space of the memory in a snapshot of a virtual machine, which then boots from the snapshot's disk. The
     * present state of the machine may be lost, so the caller restores a snapshot next.
     */
    dropMemory?(node: NodeName, key: string): Promise<void>
  }

  /** Reads the disk space for machines and snapshots. */
  space(): Promise<DiskSpace>

  /** Gives the running controllers the time of this machine. Containers have no clock of their own. */
  setClocks?(): Promise<void>

  /** Returns the same testbed over the same connection, with other generations of its controllers. */
  withIdentity(identity: TestbedIdentity): Controllers
}

/** The message catalogues have the text of each finding. */
export type DoctorFindingId = keyof Messages['doctor']['findings']

/** A finding of `quorate doctor` is something that this machine has or lacks for an engine. */
export interface DoctorFinding {
  readonly id: DoctorFindingId
  readonly level: 'ok' | 'warn' | 'error'
  /** The detail is a part of the text, such as a version or a path. */
  readonly detail?: string
  /** This flag is true if `doctor --fix` can fix the problem. */
  readonly fixable: boolean
  /** The fix needs root, so this user is asked for root's rights. */
  readonly needsRoot?: true
}

/** The engine also knows these parts of a testbed's manifest. */
export interface TestbedRemains extends Pick<TestbedIdentity, 'generations'> {
  /** All three controllers have these snapshots. The oldest snapshot comes first. */
  readonly snapshots: readonly { readonly key: string; readonly createdAt: string }[]
}

/** The engine keeps a text for each testbed, by its id. The text outlives the home of the testbed. */
export interface TestbedNotes {
  write(id: string, note: string): Promise<void>
  list(): Promise<ReadonlyMap<string, string>>
  findRemains(id: string): Promise<TestbedRemains>
}

/** An engine is software that runs the controllers of testbeds, such as LXD. */
export interface Engine {
  /** Finds what this machine has and lacks for the engine and the controllers of a release. Nothing is changed. */
  examine(release: Release, boxes?: readonly CourseBox[]): Promise<readonly DoctorFinding[]>
  /** Installs and starts the missing parts, as far as `DoctorFinding.fixable` says. The call is idempotent. */
  fix(release: Release, job: Job): Promise<void>
  /** Lets a user who is not root use the engine, without a new login. The call needs root. */
  admit(user: string, job: Job): Promise<void>
  /** Tests whether everything exists from which new controllers of a release are made. */
  isPrepared(release: Release): Promise<boolean>
  /** Makes or fetches the image or box of the present recipe, if it is missing. The call is idempotent. */
  prepare(release: Release, job: Job): Promise<void>
  /** Chooses a box from a file, a URL or a catalogue for new controllers. Only engines of virtual machines do that. */
  takeBox?(source: string, release: Release, job: Job): Promise<void>
  /**
   * Takes the course's box for this machine, if there is one.
   * @throws environment error `box-needed` if there is no box and `prepare` cannot build a box
   */
  requireBox?(release: Release, boxes: readonly CourseBox[], job: Job): Promise<void>
  controllers(identity: TestbedIdentity): Promise<Controllers>
  /** Tells the job if this change of a testbed's network card will make the system ask for an administrator. */
  announcePrompt?(identity: TestbedIdentity, change: CardChange, job: Job): Promise<void>
  /** An engine whose machines depend on files in the home has no notes. */
  readonly notes?: TestbedNotes
  /** Lists the objects of all testbeds and the shared objects on this engine, which `removeAll` would remove. */
  belongings(): Promise<readonly Belonging[]>
  removeAll(job: Job): Promise<void>
}

/** All sizes are in bytes. */
export interface DiskSpace {
  readonly free: number
  readonly total: number
  /** One snapshot of all controllers writes at most this size at once. The size is set if snapshots hold the memory. */
  readonly perSnapshot?: number
}

/** A course can name such a box for Vagrant. */
export interface CourseBox {
  readonly provider: string
  /** The architecture has Debian's name. */
  readonly architecture: string
  readonly url: string
  readonly sha256: string
}
