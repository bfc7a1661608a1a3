import { existsSync, readdirSync, readFileSync } from 'node:fs'
import type { Release } from '../../../../src/base/release.ts'
import type { NodeName } from '../../../../src/base/topology.ts'
import type { NodeFacts, ProbeId } from '../../../../src/probes/registry.ts'
import { readRecorded, withSection } from '../../recorded.ts'

/** The probes of the cluster stack, in the order of the recordings. */
const clusterProbes: readonly ProbeId[] = ['corosync', 'pacemaker']

/** The output of a controller with the solved lab pacemaker, on a release of Debian. */
export const solvedCluster = (node: NodeName, release: Release = 12): string =>
  readFileSync(`test/fixtures/pacemaker/solved${release === 12 ? '' : `-${release}`}.${node}.txt`, 'utf8')

/** The facts of a recording. */
export const clusterFactsOf = (node: NodeName, output: string): NodeFacts => readRecorded(node, output, clusterProbes)

/** The raw output of one command in a situation that was recorded from a cluster with one link, and its exit code. */
export const recordingOf = (
  folder: 'corosync' | 'pacemaker',
  situation: string,
  node: NodeName,
  what: string
): { readonly text: string; readonly exitCode: number } | undefined => {
  const path = `test/fixtures/${folder}`
  const name = readdirSync(path).find((file) => file.startsWith(`${situation}.${node}.${what}.`))
  if (name === undefined || !existsSync(`${path}/${name}`)) return undefined
  return { text: readFileSync(`${path}/${name}`, 'utf8'), exitCode: Number(/\.(\d+)\.txt$/.exec(name)?.[1]) }
}

const sections = [
  ['corosync', 'cmap', 'corosync.members'],
  ['corosync', 'quorumtool', 'corosync.quorum'],
  ['corosync', 'cfgtool', 'corosync.links'],
  ['pacemaker', 'crm_mon', 'pacemaker.cluster']
] as const

/** The time of the last line in a log, as if the probe had run at that moment. */
const clock = (log: string): string =>
  /^(\w{3} \d\d \d\d:\d\d:\d\d)(?![\s\S]*^\w{3} \d\d \d\d:\d\d:\d\d)/m.exec(log)?.[1] ?? ''

/**
 * The output of the solved lab with the commands of another recorded situation, in which corosync.conf has one address
 * for each node.
 */
export const inSituation = (situation: string, node: NodeName): string => {
  let output = withSection(solvedCluster(node), 'corosync.file', oneLink(node))
  for (const [folder, what, section] of sections) {
    const recording = recordingOf(folder, situation, node, what)
    if (recording !== undefined) output = withSection(output, section, recording.text, recording.exitCode)
  }
  const log = recordingOf('corosync', situation, node, 'log')
  if (log !== undefined) output = withSection(output, 'corosync.log', `now ${clock(log.text)}\n${log.text}`)
  const cib = recordingOf('pacemaker', situation, node, 'configuration')
  const found = recordingOf('pacemaker', situation, node, 'crm_verify')
  const verified = found === undefined ? '' : `verified ${found.exitCode}\n${found.text}`
  return cib === undefined
    ? withSection(withSection(output, 'pacemaker.configuration', '', 102), 'pacemaker.verification', '', 102)
    : withSection(withSection(output, 'pacemaker.configuration', cib.text), 'pacemaker.verification', verified)
}

const oneLink = (node: NodeName): string =>
  /begin corosync\.file\n([\s\S]*?)\n\w{32} end/.exec(solvedCluster(node))?.[1]?.replace(/^ *ring1_addr.*\n/gm, '') ??
  ''
