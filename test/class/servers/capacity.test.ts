import { expect, it, vi } from 'vitest'
import { fetchResources } from '../../../src/class/servers/capacity.ts'
import { EngineRefusal } from '../../../src/engines/lxd/errors.ts'

/** From LXD 5.0.2, while it started and removed many containers. */
const refusal =
  'Failed to retrieve network information: Failed to add device information for "/sys/class/net/eth0/device": Failed to add card info: Failed to ETHTOOL_GDRVINFO: bad file descriptor'

it('a server is asked again for its memory where it has failed to read its hardware', async () => {
  const resources = { cpu: { total: 2 }, memory: { total: 8, used: 3 } }
  const get = vi.fn().mockRejectedValueOnce(new EngineRefusal(500, refusal)).mockResolvedValue(resources)
  expect(await fetchResources({ get })).toEqual(resources)
})
