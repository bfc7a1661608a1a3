import { describe, expect, it } from 'vitest'
import { EngineRefusal } from '../../../src/engines/lxd/errors.ts'
import { waitForSnapshots } from '../../../src/engines/lxd/tasks.ts'

/** The ids of the operations for which a call waits. */
const awaitedBy = async (method: string, path: string, operations: object): Promise<string[]> => {
  const awaited: string[] = []
  const find = async (asked: string) => {
    const id = /^\/1\.0\/operations\/(.+)\/wait/.exec(asked)?.[1]
    return id === undefined ? operations : void awaited.push(id)
  }
  await waitForSnapshots({ find }, { method, path })
  return awaited
}

const snapshot = (id: string, more: object) => ({ id, class: 'task', description: 'Snapshotting instance', ...more })
const resourcesOf = (path: string) => ({ resources: { instances: [`/1.0/instances/${path}`] }, metadata: null })

describe('a call to the engine', () => {
  const running = [snapshot('own', resourcesOf('web')), snapshot('other', resourcesOf('web2'))]

  it.each([
    ['PUT', '/1.0/instances/web/state'],
    ['PUT', '/1.0/instances/web'],
    ['DELETE', '/1.0/instances/web'],
    ['DELETE', '/1.0/instances/web/snapshots/s-1']
  ])('%s %s waits for an unfinished snapshot of its own instance only', async (method, path) => {
    expect(await awaitedBy(method, path, { running })).toEqual(['own'])
  })

  it('waits however the engine names the instance', async () => {
    const pending = [
      snapshot('with-project', resourcesOf('web?project=quorate')),
      snapshot('as-entity', { resources: null, metadata: { entity_url: '/1.0/instances/web/snapshots/s-1' } })
    ]
    expect(await awaitedBy('DELETE', '/1.0/instances/web', { pending })).toEqual(['with-project', 'as-entity'])
  })

  it('does not wait for a shutdown, which a power cut has to end', async () => {
    const stopping = { ...snapshot('stop', resourcesOf('web')), description: 'Stopping instance' }
    expect(await awaitedBy('PUT', '/1.0/instances/web/state', { running: [stopping] })).toEqual([])
  })

  it('goes on if the engine refuses the list, as a cluster does that has just lost a member', async () => {
    const find = () => Promise.reject(new EngineRefusal(500, 'Failed connecting to member'))
    await expect(waitForSnapshots({ find }, { method: 'DELETE', path: '/1.0/instances/web' })).resolves.toBeUndefined()
  })

  it('starts a command at once', async () => {
    expect(await awaitedBy('POST', '/1.0/instances/web/exec', { running })).toEqual([])
  })
})
