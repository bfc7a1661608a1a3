import type { NodeName, Topology } from '../base/topology.ts'

/** The context has the controller that a script runs on, and the addresses of the testbed. */
export interface ProbeContext {
  readonly node: NodeName
  readonly topology: Topology
}
