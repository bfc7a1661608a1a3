// This module finds damage to the base system of a controller, which no check of a lab looks for.

import { stripControl } from '../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { type Damage, damageKinds } from '../../i18n/subjects/controllers.ts'
import type { ProbeContext } from '../context.ts'
import { inlineScript, quote } from '../shell.ts'

export const buildDamageScript = ({ node, topology }: ProbeContext, packages: readonly string[]): string => {
  const lists = [[node], Object.values(topology.nodes[node]), nodeNames, packages]
  return inlineScript('live/damage.sh', ...lists.map((words) => quote(words.join(' '))))
}

export const parseDamage = (node: NodeName, printed: string): readonly Damage[] => {
  const lines = stripControl(printed).split('\n')
  return damageKinds.flatMap((kind) => {
    const subjects = lines
      .filter((line) => line.startsWith(`${kind} `))
      .map((line) => line.slice(kind.length + 1, 100).replace(/[^\p{L}\p{N}_./:@+-]/gu, '_'))
    return subjects.length === 0 ? [] : { node, kind, subjects: [...new Set(subjects)].slice(0, 30) }
  })
}
