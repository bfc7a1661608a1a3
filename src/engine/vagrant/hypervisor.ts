import type { NodeName } from '../../common/topology.ts'
import type { Belonging, Controllers, MachineState } from '../engine.ts'

/** Controls the machines that Vagrant has created for a lab. Every method can be repeated. */
export interface Hypervisor {
  state(node: NodeName): Promise<MachineState>
  /** Switches a machine on. Returns before it has booted. */
  start(node: NodeName): Promise<void>
  /** Cuts the power. */
  powerOff(node: NodeName): Promise<void>
  /** Presses the power button, so that the machine shuts down. Returns at once. */
  pressPower(node: NodeName): Promise<void>
  pause(node: NodeName): Promise<void>
  resume(node: NodeName): Promise<void>
  /**
   * Unplugs and plugs in the lab's two networks of a running machine, but not Vagrant's own. Not every provider can do it. The
   * next power-on plugs them in, too.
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
  /** Removes what an interrupted `up` left and `vagrant destroy` does not know. */
  sweep(): Promise<void>
  /** The folder of the machines' disks. */
  diskFolder(): Promise<string>
}
