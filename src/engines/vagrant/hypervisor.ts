import type { NodeName } from '../../base/topology.ts'
import type { Belonging, Controllers, MachineState } from '../engine.ts'

/** Controls the machines that Vagrant has created for a testbed. Every method can be repeated. */
export interface Hypervisor {
  state(node: NodeName): Promise<MachineState>
  /** Switches a machine on, and returns before the machine has booted. */
  start(node: NodeName): Promise<void>
  /** Cuts the power. */
  powerOff(node: NodeName): Promise<void>
  /** Presses the power button, so that the machine shuts down. The call returns at once. */
  pressPower(node: NodeName): Promise<void>
  pause(node: NodeName): Promise<void>
  resume(node: NodeName): Promise<void>
  /**
   * Unplugs and plugs in the testbed's two networks of a running machine, but not Vagrant's own network.
   * Not every provider can do that. The next power-on also plugs the networks in.
   */
  readonly links?: {
    cut(node: NodeName): Promise<void>
    heal(node: NodeName): Promise<void>
  }
  /** After `restore`, the machine is paused if the snapshot includes its memory, and off otherwise. */
  readonly snapshots: Omit<Controllers['snapshots'], 'restoresFrozen'>
  belongings(): Promise<readonly Belonging[]>
  /** Removes the disk that a killed `up` left without its machine, and with which the next `up` would fail. */
  clear(node: NodeName): Promise<void>
  /** Removes the remains of an interrupted `up` that `vagrant destroy` does not know. */
  sweep(): Promise<void>
  /** Returns the folder of the machines' disks. */
  diskFolder(): Promise<string>
}
