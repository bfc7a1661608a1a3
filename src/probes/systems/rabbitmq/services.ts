import { maskOsloFiles } from '../../../base/secrets/formats.ts'
import { nodeNames, type Topology } from '../../../base/topology.ts'
import { keepLines, type ProbeSection, type SectionOutput } from '../../probe.ts'
import type { Login } from './broker.ts'
import { classifyServiceQueues, type Mirroring, serviceQueueWords } from './queues.ts'
import { readTransport, type ServiceFile, serviceFiles, type Transport } from './transport.ts'

/** Prints whole files, so that the parser finds the lines that the services refuse. */
export const serviceSection: ProbeSection = {
  command: `head -v -c 400000 ${serviceFiles.join(' ')} 2>/dev/null`,
  limit: { file: serviceFiles[0], bytes: 400_000 },
  after: 'true',
  mask: maskOsloFiles('transport_url|rabbit_(?!pass)\\w*|amqp_\\w*'),
  excerpt: keepLines(/^(?:==> |\[|transport_url|rabbit_|amqp_)/)
}

/** This type has the connection of one service to the brokers, and the answer of its controller's broker. */
export interface Service extends Transport {
  readonly file: ServiceFile
  /** The broker refuses the user and password of these servers, given as `USER at HOST:PORT`. */
  readonly refused: readonly string[]
  /** The value is undefined if the service has no servers, or the broker did not say. */
  readonly accepted: boolean | undefined
}

/**
 * Reads the services whose files exist.
 * @param logins has the broker's answers for the servers of each file, in the order of `serviceFiles`
 */
export const readServices = (
  { output, exitCode }: SectionOutput,
  logins: readonly (readonly Login[])[] | undefined,
  topology: Topology
): readonly Service[] => {
  if (exitCode !== 0 || output === '') return []
  return output.split(/^==> /m).flatMap((part) => {
    const [name, ...lines] = part.split('\n')
    const file = serviceFiles.find((known) => known === name?.replace(/ <==$/, ''))
    if (file === undefined) return []
    const transport = readTransport(lines.join('\n'), topology)
    return {
      ...transport,
      file,
      ...judge(transport, logins?.[serviceFiles.indexOf(file)])
    }
  })
}

const judge = (
  { line, servers, users }: Transport,
  logins: readonly Login[] | undefined
): Pick<Service, 'refused' | 'accepted'> => {
  if (line === undefined || logins === undefined) return { refused: [], accepted: undefined }
  const refused = servers.flatMap((server, index) =>
    (logins[index] ?? 'accepted') === 'accepted' ? [] : `${users[index] || 'guest'} at ${server}`
  )
  return { refused, accepted: servers.length > 0 && servers.every((_, index) => logins[index] === 'accepted') }
}

/**
 * Finds the service whose connection the facts describe: the first with the worst mistake, or else Nova. A file that
 * cannot be loaded is the worst. Then come missing or wrong servers, and then refused passwords.
 */
export const findWorstConnection = (services: readonly Service[]): Service | undefined =>
  worst(services, ({ brokenLine, controllers, strangers, accepted, virtualHost }) => {
    if (brokenLine !== undefined) return 4
    if (controllers.length < nodeNames.length || strangers.length > 0) return 3
    if (accepted === false) return 2
    return virtualHost === '/' ? 0 : 1
  })

/** Finds the service that declares the worst kind of queue. A service that cannot load its file declares none. */
export const findWorstQueues = (services: readonly Service[], mirrored: Mirroring): Service | undefined =>
  worst(services, (service) =>
    service.brokenLine === undefined ? serviceQueueWords.indexOf(classifyServiceQueues(service, mirrored)) : -1
  )

const worst = (services: readonly Service[], badness: (service: Service) => number): Service | undefined =>
  services[0]?.file === serviceFiles[0]
    ? services.reduce((found, service) => (badness(service) > badness(found) ? service : found))
    : undefined
