import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import { parseOsloBoolean, readOsloConfiguration } from '../oslo/configuration.ts'

/** The brokers use this port of AMQP, which is also the default port in `transport_url`. */
export const amqpPort = 5672

const amqpTlsPort = 5671

/** These OpenStack services of the lab use the message queue. Nova's file has to exist. */
export const serviceFiles = [
  '/etc/nova/nova.conf',
  '/etc/cinder/cinder.conf',
  '/etc/neutron/neutron.conf',
  '/etc/ceilometer/ceilometer.conf'
] as const
export type ServiceFile = (typeof serviceFiles)[number]

export interface Transport {
  /** The service cannot parse this line, which is given with its number, and so does not start. */
  readonly brokenLine: string | undefined
  /** The line is `transport_url` without passwords. */
  readonly line: string | undefined
  readonly servers: readonly string[]
  /** The brokers of these controllers are among the servers. */
  readonly controllers: readonly NodeName[]
  readonly strangers: readonly string[]
  /** Each server has a user, in the same order. With an empty user, services connect as `guest`. */
  readonly users: readonly string[]
  /** The virtual host is the path of the URL. The default is `/`. */
  readonly virtualHost: string | undefined
  /** With `rabbit_quorum_queue`, durable queues are declared as quorum queues. */
  readonly quorum: boolean
  /**
   * `rabbit_ha_queues` is older than policies. RabbitMQ ignores the option, and oslo.messaging rejects it together with
   * `rabbit_quorum_queue`.
   */
  readonly mirrors: boolean
}

/**
 * Matches a URL as Python's urlparse and oslo.messaging do: the scheme is not case-sensitive, and the text after `?` is
 * for the driver.
 */
const url = /^(?<scheme>[a-z+]+):\/\/(?<servers>[^/?#]*)(?:\/(?<path>[^?#]*))?(?:[?#].*)?$/i

export const readTransport = (text: string, topology: Topology): Transport => {
  const config = readOsloConfiguration(text)
  const option = (section: string, name: string): string | undefined =>
    config.ok ? config.sections.get(section)?.get(name) : undefined
  const isOn = (name: string): boolean => parseOsloBoolean(option('oslo_messaging_rabbit', name) ?? 'false') ?? false
  const line = option('DEFAULT', 'transport_url')
  const { scheme, servers = '', path } = url.exec(line ?? '')?.groups ?? {}
  const isRabbit = scheme?.toLowerCase() === 'rabbit'
  const entries = isRabbit
    ? servers.split(',').flatMap((entry) => (entry === '' ? [] : [readServer(entry, topology)]))
    : []
  const wanted = isOn('ssl') ? amqpTlsPort : amqpPort
  return {
    brokenLine: config.ok ? undefined : `${config.line}: ${config.text}`,
    line,
    servers: entries.map(({ host, port }) => `${host}:${port}`),
    controllers: nodeNames.filter((name) =>
      entries.some(({ controller, port }) => controller === name && port === wanted)
    ),
    strangers: entries
      .filter(({ controller, port }) => controller === undefined || port !== wanted)
      .map(({ host, port }) => `${host}:${port}`),
    users: entries.map(({ user }) => user),
    virtualHost: isRabbit ? decode(path ?? '') || '/' : undefined,
    quorum: isOn('rabbit_quorum_queue'),
    mirrors: isOn('rabbit_ha_queues')
  }
}

const readServer = (entry: string, topology: Topology) => {
  const at = entry.lastIndexOf('@')
  const [, host = '', digits] = /^(.*?)(?::(\d{0,5}) *)?$/.exec(entry.slice(at + 1)) ?? []
  return {
    user: decode(entry.slice(0, Math.max(0, at)).replace(/:.*$/, '')),
    host,
    port: digits ? Number(digits) : amqpPort,
    controller: nodeNames.find((name) => name === host.toLowerCase() || topology.nodes[name].management === host)
  }
}

/** Decodes `%nn`. A text with an invalid escape is left as it is. */
const decode = (text: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
