import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { type Bound, classifyBinding } from '../../debian/sockets.ts'
import { findControllerAt, type GaleraConfiguration } from './configuration.ts'
import { findProviderOption, isOn } from './status.ts'

export const differsFrom = (text: string | undefined, none: string): boolean | undefined =>
  text === undefined ? undefined : text !== none

export const stripQuotes = (text: string | undefined): string | undefined => {
  const value = text?.replace(/^(["'])(.*)\1$/s, '$2')
  return value === '' ? undefined : value
}

export const stripPort = (address: string): string => address.replace(/^(\d+(?:\.\d+){3}):\d+$/, '$1')

/** Finds other controllers whose name or address is in this node's own settings, as in a copied file. */
export const findOthersConfigured = (
  { values, bindAddresses }: GaleraConfiguration,
  { node, topology }: ProbeContext
): NodeName[] => {
  const provider = stripQuotes(values.get('wsrep_provider_options'))
  const listen = findProviderOption(provider, 'gmcast.listen_addr')?.replace(/^\w+:\/\//, '')
  const given = [values.get('wsrep_node_name'), values.get('wsrep_node_address'), listen, bindAddresses.at(-1)]
  const named = given.flatMap((text) => {
    const host = stripQuotes(text)
    return host === undefined ? [] : host.split(',').map((one) => findControllerAt(stripPort(one.trim()), topology))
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
      (stripQuotes(list) ?? '*').split(',').map((host) => addressOf(host.trim())),
      context
    )
  )
}
