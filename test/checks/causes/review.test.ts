import { describe, expect, it } from 'vitest'
import { mapNodes } from '../../../src/base/topology.ts'
import { listChanges, pairSettings } from '../../../src/checks/causes/review.ts'
import { listSettings } from '../../../src/checks/causes/settings.ts'

describe('the changed lines of a mistake', () => {
  const file = '/etc/memcached.conf'
  const solved = mapNodes(() => ({ [file]: ['-m 96', '-U 0'], grants: ['GRANT ALL'] }))

  it('are listed once for all controllers that have the same change', () => {
    const broken = mapNodes((node) => ({
      ...solved[node],
      [file]: [node === 'controller1' ? '-m 96' : '-m 64', '-U 0']
    }))
    expect(listChanges(solved, broken)).toEqual([
      { place: file, nodes: ['controller2', 'controller3'], removed: ['-m 96'], added: ['-m 64'] }
    ])
  })

  it('include a new file, but not the data of a service that has stopped answering', () => {
    const broken = { ...solved, controller1: { [file]: solved.controller1[file], '/etc/new.conf': ['a = 1'] } }
    expect(listChanges(solved, broken)).toEqual([
      { place: '/etc/new.conf', nodes: ['controller1'], removed: [], added: ['a = 1'] }
    ])
  })
})

describe("the learner's settings beside the reference", () => {
  const settingsOf = (name: string, lines: string) =>
    listSettings([['file', `/etc/mysql/${name}`, '', `[mysqld]\npid-file = /run/pid\n${lines}`]], String)
  const pair = (own: string, reference: string, writtenFile = '/etc/mysql/99.cnf') =>
    pairSettings(
      'controller1',
      { settings: settingsOf('mine.cnf', own), values: { prefix: '10.77', name: 'heron' } },
      { nodes: mapNodes(() => settingsOf('99.cnf', reference)), values: { prefix: '10.78', name: 'crane' } },
      `cat > ${writtenFile}\n${reference.replace('10.78', '{{prefix}}').replace('crane', '{{name}}')}`
    ).map((found) => [found.own, found.reference].map((line) => line?.replace('[mysqld] ', '')))

  it('are the same if only the drawn values, the addresses and the name of the file differ', () => {
    expect(pair('bind_address=10.77.0.11\ncluster = heron', 'bind-address = 10.78.0.11\ncluster = crane')).toEqual([
      ['bind_address=10.77.0.11', 'bind_address=10.77.0.11'],
      ['cluster = heron', 'cluster = heron']
    ])
  })

  it("show the reference with the learner's values, and the settings that only one side has", () => {
    expect(pair('cluster = other\nthreads = 4', 'cluster = crane\nmethod = rsync')).toEqual([
      ['cluster = other', 'cluster = heron'],
      [undefined, 'method = rsync'],
      ['threads = 4', undefined]
    ])
  })

  it('leave out a file that neither the learner nor the scripts of the task write', () => {
    expect(pair('', 'method = rsync', '/etc/other.cnf')).toEqual([])
  })
})
