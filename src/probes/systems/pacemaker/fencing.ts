import { isNodeName, type NodeName, nodeNames } from '../../../base/topology.ts'
import type { CibConfiguration, ConfiguredResource } from './configuration.ts'
import type { ClusterStatus, Fencing, RunningResource } from './status.ts'

export const isFencing = ({ agent }: { readonly agent: string }): boolean => agent.startsWith('stonith:')

/** Tells whether a fencing failed that is still needed. Pacemaker keeps failures until somebody deletes them. */
export const isUnsolved = ({ target, status }: Fencing, { nodes }: ClusterStatus): boolean =>
  status === 'failed' && nodes.some(({ name, online, unclean }) => name === target && (!online || unclean))

/** Lists the pairs of a node and its outlet. */
const hostMapOf = ({ parameters }: ConfiguredResource): readonly (readonly string[])[] =>
  (parameters.get('pcmk_host_map')?.match(/[^\s;]+/g) ?? []).map((entry) => entry.split(/[:=]/))

/** Lists the nodes that a fence device is for. The result is undefined if its configuration lists none. */
const victimsOf = (device: ConfiguredResource): readonly string[] | undefined => {
  const list = device.parameters.get('pcmk_host_list')?.split(/[\s,;]+/) ?? []
  const victims = [...list, ...hostMapOf(device).map(([node = '']) => node)].filter((name) => name !== '')
  return victims.length === 0 ? undefined : victims
}

/** An agent gets its target in a parameter with one of these names. */
const outletNames = ['plug', 'port']

/** Lists the parameters that keep a device from switching the machine that Pacemaker asks for. */
const overridesOf = (device: ConfiguredResource): readonly string[] => {
  const isShared = nodeNames.filter((name) => victimsOf(device)?.includes(name)).length > 1
  const overrides = ([name, value]: readonly [string, string]): boolean => {
    if (outletNames.includes(name)) return isShared || hostMapOf(device).some(([, outlet]) => outlet !== value)
    if (name === 'pcmk_host_argument') return isShared && !outletNames.includes(value)
    return isShared && /^systems[_-]uri$/.test(name)
  }
  return [...device.parameters].filter(overrides).map(([name, value]) => `${device.name} ${name}=${value}`)
}

/** Finds the controller in the Redfish address of a fence device. */
const targetOf = ({ parameters }: ConfiguredResource): NodeName | undefined => {
  const uri = parameters.get('systems_uri') ?? parameters.get('systems-uri')
  const last = uri?.replace(/\/+$/, '').split('/').at(-1)
  return nodeNames.find((name) => name === last)
}

export const getFencingFacts = (running: readonly RunningResource[], { resources }: CibConfiguration) => {
  const devices = resources.filter(isFencing)
  const isFor = (device: ConfiguredResource, name: NodeName): boolean => victimsOf(device)?.includes(name) ?? false
  const runs = (device: ConfiguredResource): boolean =>
    running.some(({ name, started, failed }) => name === device.name && started && !failed)
  return {
    fenceDevices: devices.map(({ name }) => name).sort(),
    fenceable: nodeNames.filter((name) => devices.some((device) => isFor(device, name))),
    fenceReady: nodeNames.filter((name) => devices.some((device) => isFor(device, name) && runs(device))),
    fenceMistargeted: devices.flatMap((device) => {
      const target = targetOf(device)
      const isForOther = nodeNames.some((name) => isFor(device, name))
      return target === undefined || isFor(device, target) || !isForOther ? [] : [`${device.name} ${target}`]
    }),
    fenceOverrides: devices.flatMap(overridesOf),
    fenceStrangers: devices.flatMap((device) => victimsOf(device) ?? []).filter((name) => !isNodeName(name)),
    fenceUnrestricted: devices.filter((device) => victimsOf(device) === undefined).map(({ name }) => name)
  }
}
