// A firewall or another program of the lab host may be in the way. The host cannot show a firewall, so a controller
// tests it.

import { randomInt } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { isInDesk } from '../../base/desk.ts'
import { QuorateError } from '../../base/errors.ts'
import { runProgram } from '../../base/programs/run.ts'
import { rootFolder } from '../../base/root.ts'
import { hostPorts, type NodeName, nodeNames } from '../../base/topology.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import { getTestbedIdentity, readManifest } from '../../progress/store/manifest.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { readHostServices } from '../host-services/host-services.ts'
import { findTakenPorts } from '../host-services/taken-ports.ts'
import { canConnect } from './can-connect.ts'
import type { TestbedContext } from './session.ts'

const trialFile = join(rootFolder, 'src/testbed/machines/network-trial.pl')

/**
 * Tries TCP and UDP on both networks. A ping would show nothing, because firewalls let it pass.
 * @returns what got no answer, such as `UDP 10.77.1.12`
 */
const findBlocked = async ({ controllers }: Testbed, seconds: string): Promise<readonly string[]> => {
  const { management, cluster } = controllers.identity.topology.nodes.controller2
  const script = await readFile(trialFile, 'utf8')
  // The port is above the ports of the services, and above the ports that the kernel gives to clients.
  const port = String(randomInt(61_000, 65_000))
  const run = (node: NodeName, role: 'answer' | 'ask') =>
    controllers.exec(node, ['perl', '-e', script, role, seconds, port, management, cluster])
  const [{ stdout }] = await Promise.all([run('controller1', 'ask'), run('controller2', 'answer')])
  return [management, cluster]
    .flatMap((address) => [`TCP ${address}`, `UDP ${address}`])
    .filter((name) => stdout.split('\n').includes(name))
}

/** Labs need TCP, pings and UDP to the lab host, and a firewall may pass only some. `#` begins a request of NTP. */
const hostTrial = `nc -z -w "$1" "$2" ${hostPorts.bmc} && ping -c 1 -w "$1" "$2" && timeout "$1" perl -MIO::Socket::INET -e '
  my $socket = IO::Socket::INET->new(PeerAddr => "$ARGV[0]:${hostPorts.time}", Proto => "udp") or exit 1;
  $socket->send("#" x 48);
  exit !defined $socket->recv(my $answer, 48)' "$2"`

/** Returns no findings unless all controllers run. */
export const tryNetwork = async (testbed: Testbed, platform = process.platform): Promise<readonly DoctorFinding[]> => {
  const { controllers, manifest, home } = testbed
  const states = await Promise.all(nodeNames.map((node) => controllers.stateOf(node)))
  if (isInDesk() || states.some((state) => state !== 'running')) return []
  const seconds = String(Math.ceil(3 * getSlowness(testbed)))
  const toHost = ['sh', '-c', hostTrial, 'sh', seconds, controllers.identity.topology.labHost]
  const { bmc, time } = await readHostServices(home)
  const isListening = bmc === 'running' && time === 'running'
  const { management } = controllers.identity.topology.nodes.controller1
  // macOS can deny a program the local network. Vagrant's ssh is not affected, because it connects to a local port.
  const needsPermission = platform === 'darwin' && manifest.engine === 'vagrant'
  const [isPermitted, blocked, host] = await Promise.all([
    !needsPermission || canConnect(management, 22, AbortSignal.timeout(Number(seconds) * 1000)),
    findBlocked(testbed, seconds),
    isListening ? controllers.exec('controller1', toHost) : undefined
  ])
  const finding = (id: DoctorFinding['id'], isOpen: boolean, detail: string): DoctorFinding => ({
    id,
    level: isOpen ? 'ok' : 'warn',
    detail,
    fixable: false
  })
  return [
    finding('lab.peers', blocked.length === 0, blocked.join(', ')),
    ...(needsPermission ? [finding('lab.local-network', isPermitted, management)] : []),
    // Without the permission, the services of the lab host may not answer either, and a firewall would get the blame.
    ...(host && isPermitted ? [finding('lab.host', host.exitCode === 0, `${manifest.prefix}.0.0/24`)] : [])
  ]
}

export const examinePorts = async ({ home, controllers }: Testbed): Promise<readonly DoctorFinding[]> =>
  findTakenPorts(await readHostServices(home), controllers.identity.topology.labHost, runProgram)

/** Tells whether the learner has put a packet filter on one of the controllers that `tryNetwork` uses. */
export const hasOwnFilter = async ({ controllers }: Testbed): Promise<boolean> => {
  const lists = await Promise.all(
    (['controller1', 'controller2'] as const).map((node) => controllers.exec(node, ['nft', 'list', 'ruleset']))
  )
  return lists.some(({ stdout }) => /\b(?:drop|reject)\b/.test(stdout))
}

/** Examines the ports and the network for `doctor`, which has other findings for an engine that does not answer. */
export const examineNetwork = async ({ home, connect }: TestbedContext): Promise<readonly DoctorFinding[]> => {
  try {
    const manifest = await readManifest(home)
    if (manifest === undefined) return []
    using controllers = await (await connect(manifest.engine)).controllers(getTestbedIdentity(manifest))
    const testbed = { home, manifest, controllers }
    return (await Promise.all([tryNetwork(testbed), examinePorts(testbed)])).flat()
  } catch (error) {
    if (error instanceof QuorateError) return []
    throw error
  }
}
