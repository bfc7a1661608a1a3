import { environmentError } from '../../base/errors.ts'
import type { NodeName } from '../../base/topology.ts'
import type { TestbedIdentity } from '../engine.ts'
import type { LxdClient } from './client.ts'
import { instanceSchema } from './instance.ts'
import { getTemplateKeys, hashConfiguration, keys, madeBy, nameInstance, nameNetworks } from './names.ts'
import { type ControllerRecipe, removeInstance } from './template.ts'

/** Creates the two networks of a testbed, unless they are in `present`. */
export const createNetworks = async (
  client: LxdClient,
  { topology, id }: TestbedIdentity,
  present: readonly string[],
  signal: AbortSignal
): Promise<void> => {
  const names = nameNetworks({ id })
  const withoutServices = {
    'ipv4.nat': 'false',
    'ipv4.dhcp': 'false',
    'ipv4.firewall': 'false',
    // Otherwise the engine turns on forwarding for the whole computer, as the networks of early versions still do.
    'ipv4.routing': 'false',
    // LXD starts dnsmasq in spite of `dns.mode`, and fails if another resolver has port 53.
    'raw.dnsmasq': 'port=0',
    'ipv6.address': 'none',
    'dns.mode': 'none'
  }
  const wanted = [
    { name: names.management, config: { ...withoutServices, 'ipv4.address': `${topology.labHost}/24` } },
    { name: names.cluster, config: { 'ipv4.address': 'none', 'ipv6.address': 'none', 'dns.mode': 'none' } }
  ]
  for (const { name, config } of wanted) {
    if (present.includes(name)) continue
    await client.change(
      'POST',
      '/1.0/networks',
      { name, type: 'bridge', description: `${madeBy}, lab ${id}`, config: { ...config, [keys.lab]: id } },
      signal
    )
  }
}

/** Creates a controller as a copy of the template, unless it exists. */
export const createController = async (
  client: LxdClient,
  identity: TestbedIdentity,
  node: NodeName,
  recipe: ControllerRecipe,
  signal: AbortSignal
): Promise<void> => {
  const { topology, id } = identity
  const networks = nameNetworks(identity)
  const configuration = {
    config: { ...recipe.config, ...getTemplateKeys(topology, node), [keys.lab]: id, [keys.node]: node },
    devices: {
      ...recipe.devices,
      eth0: { type: 'nic', name: 'eth0', network: networks.management },
      eth1: { type: 'nic', name: 'eth1', network: networks.cluster }
    },
    source: recipe.source
  }
  const hash = hashConfiguration(configuration)
  const name = nameInstance(identity, node)
  const present = await client.find(`/1.0/instances/${name}`)
  if (present !== undefined) {
    const found = instanceSchema.parse(present).config
    if (found[keys.lab] !== id || found[keys.node] !== node) throw environmentError('machine-not-ours', { name })
    if (found[keys.configuration] === hash) return
    // An interrupted command of another version left this instance. All controllers of a testbed need one recipe.
    await removeInstance(client, name, signal)
  }
  await client.change(
    'POST',
    '/1.0/instances',
    {
      name,
      description: `${madeBy}, lab ${id}`,
      profiles: [],
      config: { ...recipe.inherited, ...configuration.config, [keys.configuration]: hash },
      devices: configuration.devices,
      source: { type: 'copy', source: recipe.source }
    },
    signal
  )
}
