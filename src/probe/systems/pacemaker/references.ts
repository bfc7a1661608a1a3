// Pacemaker lets a configuration say things once: resource templates, and `id-ref` to operations and sets of attributes.

import { childrenOf, type Element } from './xml.ts'

const everyElement = (element: Element): readonly Element[] => [element, ...element.children.flatMap(everyElement)]

/** Pacemaker tells the operations of a resource apart by name and role. Started and Unpromoted count as no role. */
const keyOf = ({ attributes: { name, role = '' } }: Element): string =>
  `${name} ${/^(?:Started|Unpromoted|Slave)$/.test(role) ? '' : role}`

const operationsOf = (resource: Element): readonly Element[] =>
  childrenOf(resource, 'operations').flatMap(({ children }) => children)

/** A resource with what it inherits. Its own attributes come last and its own operations replace those of the template. */
const inherit = (resource: Element, template: Element): Element => {
  const own = operationsOf(resource)
  const inherited = operationsOf(template).filter((one) => !own.some((other) => keyOf(other) === keyOf(one)))
  return {
    name: resource.name,
    attributes: { ...template.attributes, ...resource.attributes },
    children: [
      ...[...template.children, ...resource.children].filter(({ name }) => name !== 'operations'),
      { name: 'operations', attributes: {}, children: [...own, ...inherited] }
    ]
  }
}

/** The elements that may be references, from the inside out: a set may be made of references to pairs. */
const referable = [['nvpair'], ['instance_attributes', 'meta_attributes', 'operations']] as const

/** Replaces elements of some kinds by what `replace` makes of them and of the element that they refer to. */
const resolve = (
  root: Element,
  kinds: readonly string[],
  attribute: string,
  replace: (element: Element, target: Element) => Element
): Element => {
  const byId = new Map(everyElement(root).map((element) => [element.attributes['id'], element]))
  const visit = (element: Element): Element => {
    const reference = kinds.includes(element.name) ? element.attributes[attribute] : undefined
    const target = reference === undefined ? undefined : byId.get(reference)
    return target === undefined ? { ...element, children: element.children.map(visit) } : replace(element, target)
  }
  return visit(root)
}

/** The configuration as Pacemaker understands it. Each kind is resolved once, so references in a circle end. */
export const expandReferences = (configuration: Element): Element =>
  resolve(
    referable.reduce(
      (root, kinds) =>
        resolve(root, kinds, 'id-ref', (element, target) =>
          target.name === element.name
            ? { ...target, attributes: { ...target.attributes, ...element.attributes } }
            : element
        ),
      configuration
    ),
    ['primitive'],
    'template',
    (resource, template) => (template.name === 'template' ? inherit(resource, template) : resource)
  )
