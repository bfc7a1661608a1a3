import type { CardChange, Job } from '../common/job.ts'
import type { Release } from '../common/release.ts'
import type { MachineSize, NodeName, Topology } from '../common/topology.ts'
import type { Messages } from '../i18n/messages.ts'

/** Identifies the three controllers of one lab on an engine. It is stored before anything is created. */
export interface TestbedIdentity {
  /** Eight random hexadecimal digits, which are part of every name on the engine. */
  readonly id: string
  readonly topology: Topology
  /** The release of Debian that its controllers run. */
  readonly release: Release
  /** The memory and processors of each virtual machine. Containers share those of the lab host. */
  readonly size: MachineSize
  /**
   * The generation of each controller. It is part of the machine's name on the engine, so that a new machine can replace one
   * that the engine cannot restore or remove any more.
   */
  readonly generations: Readonly<Record<NodeName, number>>
}

/** Something that Quorate created on the engine. `destroy` lists it before it removes it. */
export interface Belonging {
  readonly kind: 'controller' | 'network' | 'template' | 'image' | 'archive' | 'pool' | 'project'
  readonly name: string
}

/** `stopped` means that the machine certainly has no power; `unknown`, that the engine cannot tell. */
export type MachineState = 'running' | 'stopped' | 'frozen' | 'absent' | 'unknown'

/** A state that the engine is sure of. */
export type KnownState = Exclude<MachineState, 'unknown'>

export interface ControllerStatus {
  readonly name: NodeName
  readonly state: MachineState
  /** The IPv4 addresses that a running machine has now. */
  readonly addresses: readonly string[]
}

export interface ExecOptions {
  /** Sent to the command's standard input, which is then closed. */
  readonly stdin?: string | AsyncIterable<Buffer>
  readonly environment?: Readonly<Record<string, string>>
  readonly signal?: AbortSignal
  /** Gets the output as it comes. It is then not part of the result. */
  readonly onOutput?: (stream: 'stdout' | 'stderr', chunk: Buffer) => void
}

export interface ExecResult {
  /** 128 + n where signal n ended the command, 127 where the command does not exist. */
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

/** The result of one script on a channel. */
export type ChannelAnswer =
  | { readonly kind: 'output'; readonly text: string }
  /** The script did not end in time, or the connection was closed. */
  | { readonly kind: 'silent'; readonly reason: 'time-out' | 'closed' }

/**
 * A shell without a terminal that stays open on a controller. A script in it takes a few milliseconds, a new shell fifty.
 * Scripts run one after another.
 */
export interface Channel {
  /** Runs a POSIX shell script. @returns its standard output, cut off at the limit of bytes */
  ask(script: string, limits: { readonly milliseconds: number; readonly bytes: number }): Promise<ChannelAnswer>
  close(): void
}

/** A login shell with a terminal on a controller. */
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

/** The three controllers of one lab. */
export interface Controllers {
  readonly identity: TestbedIdentity

  inspect(): Promise<readonly ControllerStatus[]>
  /** The state of one controller. Quicker than `inspect`, also when another controller hangs. */
  stateOf(node: NodeName): Promise<MachineState>

  /** Creates the missing networks and controllers; new controllers are stopped. Can be repeated. */
  create(job: Job): Promise<void>
  /** Whether `create` has yet to complete a controller that exists. A container is complete as soon as it exists. */
  hasUnfinished?(): Promise<boolean>
  /** Whether the processors of created controllers are emulated. */
  isEmulated?(): Promise<boolean>
  start(nodes: readonly NodeName[]): Promise<void>
  /** `gracefully` lets services stop and takes seconds; `at-once` is a power cut. */
  stop(nodes: readonly NodeName[], how: 'gracefully' | 'at-once'): Promise<void>
  freeze(
    nodes: readonly NodeName[],
    /** May be called earlier, when all are frozen. They can then be saved, but not yet thawed. */
    onFrozen?: () => void
  ): Promise<void>
  thaw(nodes: readonly NodeName[]): Promise<void>

  /** The controllers, of all generations, and networks that `remove` would remove. */
  belongings(): Promise<readonly Belonging[]>
  remove(job: Job): Promise<void>

  exec(node: NodeName, command: readonly string[], options?: ExecOptions): Promise<ExecResult>
  openChannel(node: NodeName): Promise<Channel>
  /** @param environment variables beside those that a login sets */
  openShell(
    node: NodeName,
    size: { readonly columns: number; readonly rows: number; readonly term: string },
    environment?: Readonly<Record<string, string>>
  ): Promise<Shell>

  /** Snapshots of single machines. Their keys consist of lower-case letters, digits and hyphens. */
  readonly snapshots: {
    /** Whether `restore` takes a frozen machine, too. */
    readonly restoresFrozen?: boolean
    keys(node: NodeName): Promise<readonly string[]>
    save(node: NodeName, key: string): Promise<void>
    /**
     * Restores a machine, which is stopped afterwards. A generation that does not exist yet is first created as a copy of the
     * newest one, with its snapshots.
     */
    restore(node: NodeName, key: string): Promise<void>
    /** The snapshot need not exist. */
    delete(node: NodeName, key: string): Promise<void>
    /**
     * Frees the space of the memory in a snapshot of a virtual machine, which then boots from the snapshot's disk. The present
     * state of the machine may be lost, so the caller restores a snapshot next.
     */
    dropMemory?(node: NodeName, key: string): Promise<void>
  }

  /** Disk space for machines and snapshots, in bytes. */
  space(): Promise<DiskSpace>

  /** Gives the running controllers the time of this machine. Containers have no clock of their own. */
  setClocks?(): Promise<void>

  /** The same lab over the same connection, with other generations of its controllers. */
  withIdentity(identity: TestbedIdentity): Controllers

  /** Closes the connections. */
  close(): void
}

/** The catalogues have the words of each finding. */
export type DoctorFindingId = keyof Messages['doctor']['findings']

/** A result of `quorate doctor`: something that this machine has or lacks for an engine. */
export interface DoctorFinding {
  readonly id: DoctorFindingId
  readonly level: 'ok' | 'warn' | 'error'
  /** A part of the words, such as a version or a path. */
  readonly detail?: string
  /** Whether `doctor --fix` can put it right. */
  readonly fixable: boolean
  /** Putting it right needs root, for which this user is asked. */
  readonly needsRoot?: true
}

/** The parts of a lab's record that the engine knows, too. */
export interface TestbedRemains extends Pick<TestbedIdentity, 'generations'> {
  /** Those that all three controllers have, oldest first. */
  readonly snapshots: readonly { readonly key: string; readonly createdAt: string }[]
}

/** A text for each lab, by its id, that outlives the home of that lab. */
export interface TestbedNotes {
  write(id: string, note: string): Promise<void>
  list(): Promise<ReadonlyMap<string, string>>
  findRemains(id: string): Promise<TestbedRemains>
}

/** Software that runs the controllers of labs, such as LXD. */
export interface Engine {
  /** Finds what this machine has and lacks for the engine and controllers of a release. Changes nothing. */
  examine(release: Release, boxes?: readonly CourseBox[]): Promise<readonly DoctorFinding[]>
  /** Installs and starts what is missing, as far as `DoctorFinding.fixable` says. Idempotent. */
  fix(release: Release, job: Job): Promise<void>
  /** Lets a user who is not root use the engine, without a new login. Needs root. */
  admit(user: string, job: Job): Promise<void>
  /** Whether everything is there that new controllers of a release are made from. */
  isPrepared(release: Release): Promise<boolean>
  /** Makes or fetches what new controllers are made from, where it is missing for the present recipe. Idempotent. */
  prepare(release: Release, job: Job): Promise<void>
  /** Makes new controllers from a box in a file, at a URL or in a catalogue. Only engines of virtual machines have it. */
  takeBox?(source: string, release: Release, job: Job): Promise<void>
  /**
   * Takes the course's box for this machine, if there is one.
   * @throws environment error `box-needed` where there is no box and `prepare` cannot build one
   */
  requireBox?(release: Release, boxes: readonly CourseBox[], job: Job): Promise<void>
  controllers(identity: TestbedIdentity): Promise<Controllers>
  /** Tells the job if this change of a lab's network card will make the system ask for an administrator. */
  announcePrompt?(identity: TestbedIdentity, change: CardChange, job: Job): Promise<void>
  /** An engine whose machines depend on files in the home has none. */
  readonly notes?: TestbedNotes
  /** Everything of Quorate's on this engine, of all labs, that `removeAll` would remove. */
  belongings(): Promise<readonly Belonging[]>
  removeAll(job: Job): Promise<void>
}

/** In bytes. */
export interface DiskSpace {
  readonly free: number
  readonly total: number
  /** The most that one snapshot of all controllers writes at once. It is set where snapshots hold the memory. */
  readonly perSnapshot?: number
}

/** A box for Vagrant that a course names. */
export interface CourseBox {
  readonly provider: string
  /** Debian's name for it. */
  readonly architecture: string
  readonly url: string
  readonly sha256: string
}
