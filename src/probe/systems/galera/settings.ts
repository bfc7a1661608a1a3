import { type NodeName, nodeNames } from '../../../common/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { type Bound, classifyBinding } from '../../debian/sockets.ts'
import { controllerAt, type GaleraConfiguration } from './configuration.ts'
import { isOn, providerOption } from './status.ts'

export const negated = (text: string | undefined, none: string): boolean | undefined =>
  text === undefined ? undefined : text !== none

export const unquoted = (text: string | undefined): string | undefined => {
  const value = text?.replace(/^(["'])(.*)\1$/s, '$2')
  return value === '' ? undefined : value
}

export const hostOf = (address: string): string => address.replace(/^(\d+(?:\.\d+){3}):\d+$/, '$1')

/** Finds other controllers whose name or address is in this node's own settings, as in a copied file. */
export const othersConfigured = (
  { values, bindAddresses }: GaleraConfiguration,
  { node, topology }: ProbeContext
): NodeName[] => {
  const provider = unquoted(values.get('wsrep_provider_options'))
  const listen = providerOption(provider, 'gmcast.listen_addr')?.replace(/^\w+:\/\//, '')
  const given = [values.get('wsrep_node_name'), values.get('wsrep_node_address'), listen, bindAddresses.at(-1)]
  const named = given.flatMap((text) => {
    const host = unquoted(text)
    return host === undefined ? [] : host.split(',').map((one) => controllerAt(hostOf(one.trim()), topology))
  })
  return nodeNames.filter((name) => name !== node && named.includes(name))
}

/** Finds the network of each `bind-address`. Without any, the server listens on all addresses. */
export const classifyBindings = (
  { values, bindAddresses }: GaleraConfiguration,
  context: ProbeContext
): readonly Bound[] => {
  if (isOn(values.get('skip_networking')) === true) return ['nothing']
  const addressOf = (host: string): string => {
    const name = nodeNames.find((known) => known === host)
    return host === 'localhost' ? '127.0.0.1' : name === undefined ? host : context.topology.nodes[name].management
  }
  return bindAddresses.map((list) =>
    classifyBinding(
      (unquoted(list) ?? '*').split(',').map((host) => addressOf(host.trim())),
      context
    )
  )
}
