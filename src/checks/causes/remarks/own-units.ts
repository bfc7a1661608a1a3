// This module remarks on the units, overrides and cron jobs that a learner has added, where no lab expects a file.

import { hash } from 'node:crypto'
import { stripControl } from '../../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import { splitLines } from '../../../probes/probe.ts'
import type { ProbeId } from '../../../probes/registry.ts'
import { findSystems } from '../../../probes/setup/names.ts'
import type { RawSetup } from '../../../probes/setup/setup.ts'
import type { Remark } from '../../judge/outcome.ts'

export interface OwnUnit {
  readonly node: NodeName
  readonly path: string
  readonly settings: string
  /** This text has the local scripts that the unit runs. */
  readonly scripts: string
}

export const listOwnUnits = (raw: Readonly<Record<NodeName, RawSetup>>): readonly OwnUnit[] =>
  nodeNames.flatMap((node) =>
    splitLines(raw[node].find(([word]) => word === 'own-units')?.[1] ?? '').flatMap((line) => {
      const [path = '', settings = '', scripts = ''] = line.split('\t')
      return settings === '' ? [] : { node, path, settings, scripts }
    })
  )

/** A unit belongs to a lab if it names one of the lab's systems, or overrides a unit that the lesson writes. */
export const belongsTo = ({ path, settings, scripts }: OwnUnit, systems: readonly ProbeId[], lesson: string): boolean =>
  findSystems(`${path} ${settings} ${scripts}`).some((id) => systems.includes(id)) ||
  (path.includes('.d/') && lesson.includes(`> ${path.replace(/\.d\/.*/, '')} `))

export const remarkOnUnits = (units: readonly OwnUnit[], withoutSecrets: (text: string) => string): readonly Remark[] =>
  [...Map.groupBy(units, ({ path, settings }) => `${path} ${settings}`).values()].flatMap((same): readonly Remark[] => {
    const [first] = same
    if (first === undefined) return []
    const place = stripControl(first.path)
    const line = stripControl(withoutSecrets(first.settings)).slice(0, 300)
    const id = hash('sha256', JSON.stringify([place, line])).slice(0, 5)
    return [{ id, kind: 'added', nodes: same.map(({ node }) => node), place, line }]
  })
