import { describe, expect, it } from 'vitest'
import type { NodeName } from '../../../src/base/topology.ts'
import type { ClusterFacts } from '../../../src/checks/judge/evaluate.ts'
import { edit, factsOf, solved as solvedMemcached, withSection } from '../../probes/recorded.ts'
import { clusterFactsOf, inSituation, solvedCluster } from '../../probes/systems/pacemaker/recorded.ts'
import { given } from './facts.ts'
import { everywhere, labOf } from './lab.ts'

/** Where the cluster ran the volume service when it was recorded. */
const volumeOn: NodeName = 'controller2'

const machines = everywhere((node) => ({
  ...factsOf(node, solvedMemcached(node)),
  ...clusterFactsOf(node, solvedCluster(node))
}))
const solved = given(machines, volumeOn, { 'host.runningServices': ['lab-volume'] })

const { judge } = await labOf('pacemaker', {
  more: { pacemakerName: 'openstack' },
  isOwn: (code) => /^(?:corosync|pacemaker)\./.test(code)
})

const firstCode = (facts: ClusterFacts): string | undefined => judge(facts).flatMap((one) => one.codes)[0]

describe('the checks of the lab pacemaker', () => {
  it('refuse expected_votes: 1 in the file, although the running cluster has raised it to three', () => {
    const lowered = (node: NodeName) =>
      clusterFactsOf(node, solvedCluster(node).replace('provider: corosync_votequorum', '$&\n    expected_votes: 1'))
    const results = judge(everywhere((node) => ({ ...solved[node], ...lowered(node) })))
    expect(results.filter(({ outcome }) => outcome === 'fail').map(({ id }) => id)).toEqual(['votes'])
  })

  it('blame the lab host where corosync may not enlarge its socket buffers', () => {
    const failed = {
      'corosync.active': false,
      'corosync.activeState': 'failed',
      'corosync.startError': 'knet_handle_new failed: File name too long (36)'
    }
    expect(firstCode(given(solved, 'controller1', failed))).toBe('corosync.small-buffers')
  })

  it('take nothing for healthy that could not be looked at', () => {
    const hung = ['members', 'quorum', 'links'].reduce(
      (output, section) => withSection(output, `corosync.${section}`, '', 124),
      solvedCluster('controller2')
    )
    const aboutUnitsAndFiles = ['running', 'node-list', 'same-key', 'encrypted']
    const results = judge({ ...solved, controller2: clusterFactsOf('controller2', hung) })
    expect(results.filter(({ outcome }) => outcome === 'pass').map(({ id }) => id)).toEqual(aboutUnitsAndFiles)
  })
})

describe('what was recorded on real clusters', () => {
  const stopped = (output: string): string =>
    ['corosync', 'pacemaker'].reduce(
      (text, name) =>
        edit(withSection(text, `${name}.processes`, ''), `${name}.unit`, (unit) =>
          unit.replace('ActiveState=active', name === 'corosync' ? 'ActiveState=failed' : 'ActiveState=inactive')
        ),
      output
    )
  const withKey = (output: string): string =>
    edit(output, 'corosync.key', (text) => text.replace(/^[0-9a-f]{12}/m, '0123456789ab'))
  const inFile = (output: string, from: string | RegExp, to: string): string =>
    edit(output, 'corosync.file', (text) => text.replace(from, to))
  /** One controller in a recorded situation; those who share its one link have the same file. */
  const on = (node: NodeName, output: string): ClusterFacts => {
    // The second link of the recorded cluster is made up: its daemon knew of one only.
    return given({ ...solved, [node]: clusterFactsOf(node, twoLinks(output)) }, node, { 'corosync.notLoaded': [] })
  }
  const twoLinks = (output: string): string =>
    edit(output, 'corosync.file', (text) =>
      text
        .replace(/^( *)ring0_addr: (\S+)\.0\.(\d+)$/gm, '$1ring0_addr: $2.0.$3\n$1ring1_addr: $2.1.$3')
        .replaceAll('1.33', '1.13')
    )

  it.each<[string, NodeName, string, (output: string) => string]>([
    ['authkey-mismatch', 'controller3', 'corosync.key-differs', withKey],
    [
      'authkey-missing',
      'controller3',
      'corosync.key-missing',
      (output) => withSection(stopped(output), 'corosync.key', '/etc/corosync/authkey: No such file', 1)
    ],
    [
      'wrong-own-addr',
      'controller3',
      'corosync.misplaced-address',
      (output) => inFile(output, '10.99.0.13', '10.99.0.33')
    ],
    ['no-quorum-provider', 'controller3', 'corosync.no-votequorum', (output) => inFile(output, /provider: .*/, '')],
    ['no-quorum-stop', 'controller1', 'corosync.cut-off', (output) => output]
  ])('%s on %s is %s', (situation, node, code, change) => {
    expect(firstCode(on(node, change(inSituation(situation, node))))).toBe(code)
  })

  it('nothing is wrong with a recording of the solved lab', () => {
    expect(firstCode(solved)).toBeUndefined()
  })
})
