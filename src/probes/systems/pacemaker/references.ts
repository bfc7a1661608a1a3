// A Pacemaker configuration can reuse parts: resource templates, and `id-ref` to operations and sets of attributes.

import { type Element, listChildren } from './xml.ts'

const everyElement = (element: Element): readonly Element[] => [element, ...element.children.flatMap(everyElement)]

/** Pacemaker tells the operations of a resource apart by name and role. Started and Unpromoted count as no role. */
const keyOf = ({ attributes: { name, role = '' } }: Element): string =>
  `${name} ${/^(?:Started|Unpromoted|Slave)$/.test(role) ? '' : role}`

const operationsOf = (resource: Element): readonly Element[] =>
  listChildren(resource, 'operations').flatMap(({ children }) => children)

/** Merges a resource with its template. Own attributes come last, and own operations replace the template's. */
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

/** These elements may be references. The order is from the inside out, as a set may consist of references. */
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

/** Expands the configuration as Pacemaker does. Each kind is resolved once, so circular references end. */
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
