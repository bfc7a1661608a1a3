import { describe, expect, it } from 'vitest'
import {
  facts,
  getProbe,
  listProbes,
  listSectionsToJudge,
  nameSection,
  probeIds,
  probes
} from '../../src/probes/registry.ts'

describe('the facts', () => {
  it('are found by probe and name, with the section that shows them', () => {
    for (const { probe, section, key } of facts.values()) {
      expect(Object.keys(getProbe(probe).sections), key).toContain(section)
    }
    expect(facts.has('memcached.nothing')).toBe(false)
  })

  it('have types for the comparisons of checks', () => {
    expect(facts.get('memcached.memory')?.type).toEqual({ kind: 'number' })
    expect(facts.get('memcached.active')?.type).toEqual({ kind: 'boolean' })
    expect(facts.get('memcached.activeState')?.type).toEqual({ kind: 'text' })
    expect(facts.get('memcached.bound')?.type).toMatchObject({
      kind: 'word',
      words: expect.arrayContaining(['loopback'])
    })
    expect(facts.get('memcached.answeredBy')?.type).toEqual({
      kind: 'list',
      of: { kind: 'word', words: ['controller1', 'controller2', 'controller3'] }
    })
    expect(facts.get('memcached.dropIns')?.type).toEqual({ kind: 'list', of: { kind: 'text' } })
  })

  it('belong to probes whose ids are their export names', () => {
    expect(probeIds.map((id) => probes[id].id)).toEqual([...probeIds])
  })
})

it('the probes of facts are named once each', () => {
  expect(listProbes(['memcached.memory', 'oslo.cacheEnabled', 'memcached.port', 'nothing'])).toEqual([
    'memcached',
    'oslo'
  ])
})

it('the sections to judge by leave out those that only explain failures, unless a check expects their facts', () => {
  const names = (...facts: readonly string[]) => listSectionsToJudge(facts).map(nameSection)
  const galera = Object.entries(probes.galera.sections).map(([name, section]) => ({ name: `galera.${name}`, section }))
  const judging = galera.filter(({ section }) => !('explains' in section)).map(({ name }) => name)
  expect(judging.length).toBeLessThan(galera.length)
  expect(names('galera.ready', 'nothing')).toEqual(judging)
  expect(names('galera.ready', 'galera.problems')).toEqual([...judging, 'galera.log'])
  expect(names()).toEqual([])
})
