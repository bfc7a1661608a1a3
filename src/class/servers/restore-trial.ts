// A trial shows whether an engine restores snapshots in a restricted project. Patched versions do not tell that.

import * as z from 'zod'
import type { LxdClient } from '../../engines/lxd/client.ts'
import { readInherited } from '../../engines/lxd/copy.ts'
import { EngineRefusal } from '../../engines/lxd/errors.ts'
import { madeBy } from '../../engines/lxd/names.ts'
import { nameTemplate, removeInstance } from '../../engines/lxd/template.ts'
import { dropItem, ensureProject, rootDisk, setFrozen, switchInstance } from './containers.ts'

export const lowLevelKey = 'restricted.containers.lowlevel'

/** The projects of seats have one of these values under that key. */
export const lowLevelSchema = z.enum(['block', 'allow'])
export type LowLevel = z.infer<typeof lowLevelSchema>

/** These restrictions hold even if a gate lets a wrong call through. */
export const makeRestrictions = (lowLevel: LowLevel, member: string | undefined): Record<string, string> => ({
  restricted: 'true',
  'restricted.snapshots': 'allow',
  [lowLevelKey]: lowLevel,
  ...(member !== undefined && { 'restricted.cluster.target': 'allow' })
})

export interface Trial {
  /** This project exists only during the trial. */
  readonly project: string
  readonly member: string | undefined
  /** `templates` is the project with the template, and `hash` identifies its recipe. */
  readonly templates: string
  readonly hash: string
}

const name = 'trial'

/**
 * Engines with the security fixes of June 2026 compare the volatile settings of a snapshot with the present settings,
 * and refuse the restore because a stopped container has lost the name of its network card. Only allowing low-level
 * settings turns that comparison off.
 * @param server is a client with the instructor's rights. In a cluster it names the member with the template.
 */
export const findLowLevel = async (server: LxdClient, trial: Trial, signal: AbortSignal): Promise<LowLevel> => {
  const { project, member, templates, hash } = trial
  const { instance, snapshot } = nameTemplate(hash)
  const source = { type: 'copy', source: `${instance}/${snapshot}`, project: templates }
  const { config } = await server.inProject(templates, (client) => readInherited(client, source.source))
  // A card without a bridge has the same volatile setting as the card of a controller.
  const devices = { root: rootDisk, archive: { type: 'none' }, eth0: { type: 'nic', nictype: 'p2p', name: 'eth0' } }
  await ensureProject(
    server,
    project,
    { ...makeRestrictions('block', member), 'restricted.devices.nic': 'allow' },
    signal
  )
  return server.inProject(project, async (client) => {
    const path = `/1.0/instances/${name}`
    try {
      await removeInstance(client, name, signal)
      await client.change('POST', '/1.0/instances', {
        name,
        description: madeBy,
        profiles: [],
        config,
        devices,
        source
      })
      await switchInstance(client, name, 'Running')
      // The snapshot fails if the booting system removes a folder meanwhile.
      await setFrozen(client, name, true)
      await client.change('POST', `${path}/snapshots`, { name, stateful: false }, signal)
      await switchInstance(client, name, 'Stopped')
      return await client.change('PUT', path, { restore: name }, signal).then(
        () => 'block',
        (error: unknown) => {
          if (error instanceof EngineRefusal && /"volatile\..* is forbidden/.test(error.message)) return 'allow'
          throw error
        }
      )
    } finally {
      const always = new AbortController().signal
      await removeInstance(client, name, always)
      await dropItem(server, `/1.0/projects/${project}`, always)
    }
  })
}
