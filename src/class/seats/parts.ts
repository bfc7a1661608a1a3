// A seat and a grading place both need these parts: bridges, and a gate that the server trusts.

import { X509Certificate } from 'node:crypto'
import { deskPrefix } from '../../base/desk.ts'
import { buildTopology } from '../../base/topology.ts'
import type { LxdClient } from '../../engines/lxd/client.ts'
import { retryWhileRefused } from '../../engines/lxd/errors.ts'
import { getTemplateKeys, keys, nameNetworks } from '../../engines/lxd/names.ts'
import { inside, nameClassFilter, programVolume } from '../names.ts'
import { dropItem, ensureOnAll, makeVolumeDevice } from '../servers/containers.ts'
import { resolveNumericAddress, type ServerMachine } from '../servers/reach.ts'

/** All testbeds of a class have the same addresses. Their bridges are isolated, and the server has no address there. */
const topology = buildTopology(deskPrefix)

export const makeProgramDevice = (volume: string = programVolume) => makeVolumeDevice(volume, inside.programs, 'read')

/** @param id names the two bridges */
export const ensureBridges = async (machine: ServerMachine, classId: string, id: string): Promise<void> => {
  const config = {
    'ipv4.address': 'none',
    'ipv6.address': 'none',
    'dns.mode': 'none',
    'security.acls': nameClassFilter(classId)
  }
  for (const name of Object.values(nameNetworks({ id })))
    await ensureOnAll(machine, '/1.0/networks', { name, type: 'bridge', config }, async () => ({}))
}

/**
 * With `iptables-nft` and without `nft`, LXD 5.0 deletes a bridge and then fails to delete its filter. The next call
 * skips both. The rules that stay until the next boot match only the deleted bridge.
 */
export const dropBridges = async (server: LxdClient, id: string, signal: AbortSignal): Promise<void> => {
  for (const name of Object.values(nameNetworks({ id })))
    await retryWhileRefused(/Failed deleting firewall/, { limit: 30_000, interval: 200 }, () =>
      dropItem(server, `/1.0/networks/${name}`, signal)
    )
}

/** Returns the settings of a container with the lab host's address, where controllers find the host services. */
export const makeLabHostConfig = (hostname: string): Record<string, string> => ({
  ...getTemplateKeys(topology, 'controller1'),
  [keys.hostname]: hostname,
  [keys.management]: topology.labHost
})

/** A gate reaches the engine through this device. */
export const makeEngineDevice = async ({ ownAddress }: ServerMachine) => ({
  type: 'proxy',
  bind: 'instance',
  listen: `tcp:${inside.engine}`,
  connect: `tcp:${await resolveNumericAddress(ownAddress)}`
})

/** Makes a server trust the certificate of a gate, for one project. */
export const trustGate = (server: LxdClient, name: string, certificate: string, project: string): Promise<unknown> =>
  server.change('POST', '/1.0/certificates', {
    name: `quorate-${name}`,
    type: 'client',
    certificate: new X509Certificate(certificate).raw.toString('base64'),
    restricted: true,
    projects: [project]
  })
