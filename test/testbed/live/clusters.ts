// States of the live view, made of recorded outputs, for the tests of the picture of a real cluster.

import type { NodeName } from '../../../src/base/topology.ts'
import type { KnownState } from '../../../src/engines/engine.ts'
import type { LiveEvent } from '../../../src/testbed/live/change.ts'
import { type LiveNode, type LiveState, noLiveState } from '../../../src/testbed/live/live-state.ts'
import { clusterText, galeraText, type MachineDifference, sampleFor } from '../../probes/live/recorded.ts'

type Parts = Parameters<typeof sampleFor>[1]

export const now = Date.parse('2026-11-22T10:00:00.000Z')

export const answering = (node: NodeName, parts: Parts = {}, machine: MachineDifference = {}): LiveNode => ({
  kind: 'answering',
  sample: sampleFor(node, parts, machine),
  askedAt: new Map([['corosync.quorum', now]])
})

export const silent = (node: NodeName, machine: KnownState): LiveNode => ({
  kind: 'silent',
  since: now,
  machine,
  sample: sampleFor(node)
})

/** controller1 holds the VIP, unless a node says otherwise. */
export const liveStateOf = (nodes: Partial<Record<NodeName, LiveNode>> = {}, events: LiveEvent[] = []): LiveState => ({
  ...noLiveState,
  at: now,
  nodes: {
    controller1: answering('controller1'),
    controller2: answering('controller2'),
    controller3: answering('controller3'),
    ...nodes
  },
  events
})

export const twoVotes = { 'corosync.quorum': clusterText('corosync', 'fencing-failed', 'controller2', 'quorumtool') }
export const oneVote = { 'corosync.quorum': clusterText('corosync', 'no-quorum-stop', 'controller1', 'quorumtool') }
export const failedFencing = {
  'pacemaker.cluster': clusterText('pacemaker', 'fencing-failed', 'controller2', 'crm_mon')
}

/** A controller of the lab `galera`, which has no Pacemaker and no HAProxy yet. */
export const ofGalera = (node: NodeName, recording = 'healthy.controller1'): LiveNode =>
  answering(
    node,
    { 'galera.status': { text: galeraText(recording) } },
    {
      vip: false,
      without: ['corosync', 'pacemakerd', 'pacemaker-based', 'haproxy', 'beam.smp'],
      uninstalled: ['corosync', 'pacemaker', 'haproxy', 'rabbitmq-server']
    }
  )
