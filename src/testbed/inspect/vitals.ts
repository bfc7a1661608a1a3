import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Channel, Controllers } from '../../engines/engine.ts'

/** Vitals are a controller's identity and state. They are read without probes, which do not work during a boot. */
export interface Vitals {
  readonly hostName: string
  readonly machineId: string
  /** `systemctl is-system-running` prints this state: `running`, `degraded`, `starting` and others. */
  readonly systemState: string
  /** The network cards that are up have these addresses. */
  readonly addresses: readonly string[]
  /** The running services are named without `.service`. */
  readonly services: readonly string[]
  /** systemd is starting or stopping these units. */
  readonly jobs?: readonly string[]
}

/** Each answer has its own line, even if a learner has removed a file or a program. */
const script = `
cat /proc/sys/kernel/hostname
echo "$(head -n 1 /etc/machine-id)"
state=$(systemctl is-system-running)
echo "$state"
echo "$(hostname -I)"
systemctl list-units --type=service --state=running --no-legend --plain | while read -r unit rest; do printf '%s ' "\${unit%.service}"; done
echo
[ "$state" = running ] || systemctl list-jobs --no-legend | while read -r _ unit _ is; do [ "$is" != running ] || printf '%s ' "$unit"; done
`

const words = (line: string): string[] => line.split(' ').filter((word) => word !== '')

/** Tells whether systemd started the service for a single connection. Such a name has a number and two addresses. */
const isOfConnection = (service: string): boolean => /@\d+-\S*:\d+-\S*:\d+$/.test(service)

/** @returns undefined if the output is incomplete because the machine is still booting */
export const parseVitals = (text: string): Vitals | undefined => {
  const [hostName, machineId = '', systemState, addresses, services, jobs] = text.split('\n').map((line) => line.trim())
  if (!hostName || !systemState || addresses === undefined || services === undefined) return undefined
  // The first boot writes the id. Later, the id is only missing if a learner has removed it.
  if (!machineId && !hasBooted({ systemState })) return undefined
  return {
    hostName,
    machineId,
    systemState,
    addresses: words(addresses),
    services: words(services).filter((service) => !isOfConnection(service)),
    ...(jobs && { jobs: words(jobs) })
  }
}

/** The limit is in milliseconds, times the slowness. */
const answerLimit = 10_000

/** This command waits a few seconds for the boot. Polling would take a third of the starting services' CPU time. */
const untilBooted = 'timeout 5 systemctl is-system-running --wait >/dev/null || :'

/** `whenBooted` waits, for a few seconds at most, until a controller has booted. */
export interface WhenToRead {
  readonly whenBooted?: boolean
}

/** The reader keeps its channels open, because opening a channel takes much longer than a query. */
export class VitalsReader {
  readonly #controllers: Controllers
  readonly #slowness: number
  readonly #channels = new Map<NodeName, Channel>()

  constructor(controllers: Controllers, slowness: number) {
    this.#slowness = slowness
    this.#controllers = controllers
  }

  /** @returns undefined if the controller does not answer */
  async read(node: NodeName, { whenBooted = false }: WhenToRead = {}): Promise<Vitals | undefined> {
    const channel = this.#channels.get(node) ?? (await this.#open(node))
    const answer = await channel?.ask(whenBooted ? untilBooted + script : script, {
      milliseconds: answerLimit * this.#slowness,
      bytes: 64_000
    })
    if (answer?.kind === 'output') return parseVitals(answer.text)
    channel?.[Symbol.dispose]()
    this.#channels.delete(node)
    return undefined
  }

  /** Controllers that do not answer are left out. */
  async readAll(when: WhenToRead = {}): Promise<ReadonlyMap<NodeName, Vitals>> {
    const all = await Promise.all(nodeNames.map(async (node) => [node, await this.read(node, when)] as const))
    return new Map(all.flatMap(([node, vitals]) => (vitals === undefined ? [] : [[node, vitals] as const])))
  }

  [Symbol.dispose](): void {
    for (const channel of this.#channels.values()) channel[Symbol.dispose]()
    this.#channels.clear()
  }

  async #open(node: NodeName): Promise<Channel | undefined> {
    try {
      const channel = await this.#controllers.openChannel(node)
      this.#channels.set(node, channel)
      return channel
    } catch {
      // A machine without a channel is not up, even if the engine says so.
      return undefined
    }
  }
}

export const hasBooted = ({ systemState }: Pick<Vitals, 'systemState'>): boolean =>
  systemState === 'running' || systemState === 'degraded'

/** Tells whether a controller has booted, and has its addresses on both networks. */
export const isUp = (controllers: Controllers, node: NodeName, vitals: Vitals): boolean => {
  const { management, cluster } = controllers.identity.topology.nodes[node]
  return hasBooted(vitals) && [management, cluster].every((address) => vitals.addresses.includes(address))
}
