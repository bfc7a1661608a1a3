import { describe, expect, it } from 'vitest'
import type { NodeName } from '../../../src/base/topology.ts'
import { createHealthWatch, listMissingServices, listUnhealthy } from '../../../src/testbed/inspect/health.ts'

const broker = (...members: readonly string[]) => ({ 'rabbitmq-server': { 'rabbitmq.runningMembers': members } })
const database = (size: number) => ({ mariadb: { 'galera.clusterSize': size } })

describe('services after a rollback', () => {
  it('are healthy when they have all that they had', () => {
    expect(
      listUnhealthy({ ...broker('one', 'two'), ...database(3) }, { ...database(3), ...broker('two', 'one') })
    ).toEqual([])
  })

  it('are healthy when they have more: who was down when the snapshot was saved has started with the machine', () => {
    expect(listUnhealthy(broker('one', 'two'), broker('one', 'two', 'three'))).toEqual([])
    expect(listUnhealthy(database(2), database(3))).toEqual([])
  })

  it('are not when something is missing, or nothing is known of them', () => {
    expect(listUnhealthy(broker('one', 'two'), broker('one'))).toEqual(['rabbitmq-server'])
    expect(listUnhealthy(database(3), database(1))).toEqual(['mariadb'])
    expect(listUnhealthy({ ...broker('one'), ...database(3) }, broker('one'))).toEqual(['mariadb'])
    expect(listUnhealthy(broker('one'), { 'rabbitmq-server': {} })).toEqual(['rabbitmq-server'])
  })

  it('are all there where the snapshot knew of none', () => {
    expect(listUnhealthy({}, database(3))).toEqual([])
  })
})

describe('the wait for healthy services', () => {
  it('asks only those that are not back, and finds one that has failed meanwhile', async () => {
    const now = { galera: { ready: true, clusterSize: 3 }, keystone: { answers: false } }
    const asked: string[] = []
    const probe = async ({ facts }: { facts: readonly string[] }) => {
      const systems = Object.entries(now).filter(([id]) => facts.some((fact) => fact.startsWith(id)))
      asked.push(systems.map(([id]) => id).join())
      const one = Object.fromEntries(
        systems.map(([id, own]) => [id, { facts: { kind: 'known', facts: own }, evidence: {} }])
      )
      return { facts: { controller1: one, controller2: one, controller3: one } } as never
    }
    const watch = createHealthWatch({ probe }, () => ({ ...database(3), keystone: {} }))
    const find = async () => (await watch(false))[0]?.services
    expect([await find(), await find()]).toEqual([['keystone'], ['keystone']])
    now.keystone.answers = true
    now.galera.clusterSize = 2
    expect(await find()).toEqual(['mariadb'])
    expect(asked).toEqual(['galera,keystone', 'keystone', 'keystone', 'galera,keystone'])
    now.galera.clusterSize = 3
    expect(await find()).toBeUndefined()
  })
})

describe('what ran when the snapshot was saved', () => {
  const on = (services: Partial<Record<NodeName, readonly string[]>>) => (node: NodeName) => services[node] ?? []
  const everywhere = on({ controller1: ['mariadb'], controller2: ['mariadb'], controller3: ['mariadb', 'ssh'] })

  it('is missing where it ran and does not', () => {
    const seen = on({ controller1: ['mariadb'], controller2: ['mariadb'] })
    expect(listMissingServices('controller3', everywhere, seen)).toEqual(['mariadb'])
    expect(listMissingServices('controller1', everywhere, seen)).toEqual([])
  })

  it('may run on another controller, where the cluster chose anew', () => {
    const saved = on({ controller3: ['lab-volume'] })
    expect(listMissingServices('controller3', saved, on({ controller1: ['lab-volume'] }))).toEqual([])
    expect(listMissingServices('controller3', saved, on({}))).toEqual(['lab-volume'])
  })
})
