import { createHash } from 'node:crypto'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { readStartErrors } from '../../debian/journal.ts'
import { readPackage } from '../../debian/packages.ts'
import { isStopped, readStates } from '../../debian/processes.ts'
import { getUnitFacts, readUnit } from '../../debian/systemd.ts'
import { defineProbe, markLost, notUnderstood, readIfRun, type SectionOutput, timedOut } from '../../probe.ts'
import {
  type ConfiguredNode,
  type CorosyncConfiguration,
  configurationFile,
  listSharedSettings,
  mergeSettings,
  readCorosyncConfiguration,
  readNodeList
} from './configuration.ts'
import { en } from './corosync.en.ts'
import { zhCN } from './corosync.zh-CN.ts'
import { findFirstError, isAboutKey, listCorosyncErrors } from './errors.ts'
import { corosyncFacts } from './facts.ts'
import { corosyncLive } from './live.ts'
import { type LogLine, readLog } from './log.ts'
import { type Cmap, readCmap, readCmapNodes, readCmapNumber, readLinks, readQuorum } from './runtime.ts'
import { corosyncSections } from './sections.ts'

/** A line of the log describes the present for this many seconds. corosync repeats warnings about every second. */
const recently = 20

export const corosync = defineProbe({
  id: 'corosync',
  words: { en, 'zh-CN': zhCN },
  live: corosyncLive,
  files: [configurationFile, '/etc/systemd/system/corosync.service.d/*.conf'],
  errorOutput: [
    {
      fact: 'configurationErrors',
      explains: ['active', 'configurationErrors', 'wellFormed', 'onManagement', 'onCluster', 'notLoaded']
    },
    { fact: 'startError', explains: ['active'] }
  ],
  options: [
    { names: ['name', 'ring0_addr', 'ring1_addr'], explains: ['onManagement', 'onCluster', 'misplaced'] },
    { names: ['mcastport', 'knet_transport', 'netmtu'], explains: ['members', 'managementLink', 'clusterLink'] },
    { names: ['cluster_name'], explains: ['clusterName'] },
    { names: ['token', 'token_coefficient'], explains: ['token'] },
    { names: ['crypto_cipher', 'crypto_hash', 'secauth', 'transport'], explains: ['encrypted'] },
    {
      names: ['provider', 'expected_votes', 'two_node', 'quorum_votes'],
      explains: ['votequorum', 'expectedVotes', 'expectsFewerVotes', 'quorum']
    }
  ],
  sections: corosyncSections,
  /** The probe parses the output of corosync 3.1.7, and for `links` also the output of 3.0. */
  facts: corosyncFacts,
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, context) => {
    const isInstalled = readPackage(sections.package)?.installed
    if (isInstalled === false) return { kind: 'absent' }
    const unit = readUnit(sections.unit)
    const states = readStates(sections.processes, /^corosync$/)
    const key = readKey(sections.key)
    const log = readIfRun(sections.log, readLog, [])
    if (isInstalled === undefined || !unit || !states || !key || !log || sections.file.exitCode > 1)
      return notUnderstood
    const suspended = states.some(isStopped)
    const running = states.length > 0
    const cmap = readCmap(sections.members)
    const links = readLinks(sections.links)
    const quorum = readQuorum(sections.quorum)
    // A process that runs and is not suspended should have answered: the machine may just be slow.
    const overdue = [sections.members, sections.quorum, sections.links].some(({ exitCode }) =>
      timedOut.includes(exitCode)
    )

    const file = readFile(sections.file)
    const root = file?.ok ? file.root : undefined
    const totem = root && mergeSettings(root, 'totem')
    const entries = root ? readNodeList(root) : []
    const sharedSettings = root ? listSharedSettings(root) : []
    const known = cmap && readCmapNodes(cmap)
    const controllerOf = (node: ConfiguredNode): NodeName | undefined =>
      controllerWith([...node.addresses.values()], context) ?? nodeNames.find((name) => name === node.name)
    const linkTo = (network: 'management' | 'cluster'): NodeName[] | undefined => {
      if (links === undefined || known === undefined) return undefined
      const mine = links.all.filter(({ address }) => address === context.topology.nodes[context.node][network])
      return nodeNames.filter((name) =>
        mine.some(({ connected }) =>
          connected.some((id) => known.some((node) => node.id === id && controllerOf(node) === name))
        )
      )
    }
    const ownAddresses = Object.values(context.topology.nodes[context.node])
    const cipher = totem && protection(totem, 'crypto_cipher', 'aes256')
    const hash = totem && protection(totem, 'crypto_hash', 'sha256')
    const notLoaded = root && cmap ? [...differences(root.sections, entries, cmap)] : []

    return {
      kind: 'known',
      ...markLost(overdue && !suspended && ['members', 'quorum', 'links', 'notLoaded', 'notReloadable']),
      changedSecondsAgo: Math.max(0, Math.min(unit.now - unit.changedAt, membershipSecondsAgo(log))),
      facts: {
        ...getUnitFacts(unit),
        suspended,
        startError: running
          ? undefined
          : (readStartErrors(sections.journal).find((line) => /^parser? error/.test(line)) ?? findFirstError(log)),

        wellFormed: root !== undefined,
        brokenLine: file?.ok === false ? file.brokenLine : undefined,
        stock:
          root !== undefined &&
          entries.every(({ addresses }) => [...addresses.values()].every((one) => isLoopback(one))),
        clusterName: totem?.get('cluster_name'),
        cipher,
        hash,
        encrypted: (cipher ?? 'none') !== 'none' && (hash ?? 'none') !== 'none',
        provider: root && (mergeSettings(root, 'quorum').get('provider') ?? ''),
        expectsFewerVotes: Number(root && mergeSettings(root, 'quorum').get('expected_votes')) < nodeNames.length,
        nodeList: entries.map(({ id, name, addresses }) => [id, name, ...addresses.values()].join(' ').trim()),
        onManagement: nodeNames.filter((name) =>
          hasEntry(entries, name, [context.topology.nodes[name].management, name])
        ),
        onCluster: nodeNames.filter((name) => hasEntry(entries, name, [context.topology.nodes[name].cluster])),
        strangers: entries
          .filter((entry) => controllerOf(entry) === undefined)
          .map(({ name, addresses }) => [name, ...addresses.values()].join(' ').trim()),
        misplaced: entries
          .filter((entry) => isMisplaced(entry, context))
          .map(({ name, addresses }) => [name, ...addresses.values()].join(' ')),
        ownEntryMissing: !entries.some(({ addresses }) =>
          [...addresses.values()].some((address) => ownAddresses.includes(address) || address === context.node)
        ),
        totemSettings: sharedSettings.flatMap((line) => (line.startsWith('totem.') ? [line.slice(6)] : [])),
        quorumSettings: sharedSettings.flatMap((line) => (line.startsWith('quorum.') ? [line.slice(7)] : [])),
        digest: root && createHash('sha256').update(sharedSettings.join('\n')).digest('hex').slice(0, 12),
        notLoaded,
        notReloadable: notLoaded.filter((key) => needsRestart(key, entries, known ?? [])),

        configurationErrors: listCorosyncErrors(sections.validation.output).filter((text) => !isAboutKey(text)),

        ...key,

        answers: cmap !== undefined,
        members: cmap && [...membersIn(cmap, known ?? [], controllerOf, context)],
        token: readCmapNumber(cmap, 'runtime.config.totem.token'),

        votequorum: quorum !== undefined,
        ...quorum,

        boundAddresses: links?.all.map(({ address }) => address),
        managementLink: linkTo('management'),
        clusterLink: linkTo('cluster'),

        rejectsPackets:
          running && isRecent(log, /Digest does not match|Unable to decrypt packet|invalid digest|unencrypted packet/i)
      }
    }
  }
})

const isLoopback = (address: string): boolean => address.startsWith('127.') || address === '::1'

const readFile = ({ output, exitCode }: SectionOutput): CorosyncConfiguration | undefined =>
  exitCode === 0 ? readCorosyncConfiguration(output) : undefined

const protection = (totem: ReadonlyMap<string, string>, key: string, ofSecauth: string): string =>
  totem.get(key) ?? (totem.get('secauth') === 'on' ? ofSecauth : 'none')

const readKey = ({ output, exitCode }: SectionOutput) => {
  if (exitCode === 1) return { keyPresent: false, keyHash: undefined, keyMode: undefined, keyOwner: undefined }
  const { mode, owner, hash } =
    /^(?<mode>[0-7]{1,4}) (?<owner>[^\s:]{1,40}):\S{1,40} \d{1,10} bytes\n(?<hash>[0-9a-f]{64}) /.exec(output)
      ?.groups ?? {}
  if (exitCode !== 0 || hash === undefined) return undefined
  return { keyPresent: true, keyHash: hash.slice(0, 12), keyMode: mode, keyOwner: owner }
}

const membersIn = (
  cmap: Cmap,
  known: readonly ConfiguredNode[],
  controllerOf: (node: ConfiguredNode) => NodeName | undefined,
  context: ProbeContext
): readonly string[] => {
  const joined = [...cmap].flatMap(([key, value]) => {
    const id = /^runtime\.members\.(\d{1,10})\.status$/.exec(key)?.[1]
    return id === undefined || value !== 'joined' ? [] : [id]
  })
  return joined
    .map((id) => {
      const addresses = [...(cmap.get(`runtime.members.${id}.ip`) ?? '').matchAll(/ip\(([^)\s]{1,60})\)/g)]
      const node = known.find((one) => one.id === id)
      return (
        controllerWith(
          addresses.flatMap(([, address]) => address ?? []),
          context
        ) ??
        (node && (controllerOf(node) ?? node.name)) ??
        `node ${id}`
      )
    })
    .sort()
}

const controllerWith = (addresses: readonly string[], { topology }: ProbeContext): NodeName | undefined =>
  nodeNames.find((name) => addresses.some((address) => isOf(name, address, topology.nodes[name])))

const isOf = (name: NodeName, address: string, own: { management: string; cluster: string }): boolean =>
  address === own.management || address === own.cluster || address === name

/** Tells whether the entry of a controller, or an entry without a name, has one of the addresses. */
const hasEntry = (entries: readonly ConfiguredNode[], controller: NodeName, addresses: readonly string[]): boolean =>
  entries.some(
    ({ name, addresses: own }) =>
      (name === controller || name === '') && [...own.values()].some((address) => addresses.includes(address))
  )

const isMisplaced = ({ name, addresses }: ConfiguredNode, { topology }: ProbeContext): boolean => {
  const node = nodeNames.find((known) => known === name)
  return node !== undefined && [...addresses.values()].some((address) => !isOf(node, address, topology.nodes[node]))
}

/** Lists the settings that have another value in the running corosync than in the file. */
const differences = (
  sections: readonly { readonly name: string; readonly settings: ReadonlyMap<string, string> }[],
  entries: readonly ConfiguredNode[],
  cmap: Cmap
): readonly string[] => {
  const other = (key: string, value: string): boolean => {
    const current = cmap.get(key)
    return current !== undefined && current !== value
  }
  const plain = sections
    .filter(({ name }) => name === 'totem' || name === 'quorum')
    .flatMap(({ name, settings }) => [...settings].map(([key, value]) => [`${name}.${key}`, value] as const))
    .flatMap(([key, value]) => (other(key, value) ? [key] : []))
  const ofNodes = entries.flatMap(({ id, addresses }, index) => {
    const at = `nodelist.node.${index}`
    const changed = [...addresses].some(([link, address]) => cmap.get(`${at}.ring${link}_addr`) !== address)
    return changed || other(`${at}.nodeid`, id) ? [`nodelist.node.${id}`] : []
  })
  return [...plain, ...ofNodes]
}

const readOnlyAtStart = /^(?:totem\.(?:cluster_name|transport|ip_version|netmtu|secauth|version)|quorum\.provider)$/

/** A reload can add and remove nodes and links, but cannot give a link another address. */
const needsRestart = (key: string, written: readonly ConfiguredNode[], running: readonly ConfiguredNode[]): boolean => {
  const isNamed = ({ id }: ConfiguredNode): boolean => key === `nodelist.node.${id}`
  const now = running.find(isNamed)?.addresses
  const wanted = [...(written.find(isNamed)?.addresses ?? [])]
  return readOnlyAtStart.test(key) || wanted.some(([link, address]) => (now?.get(link) ?? address) !== address)
}

const isRecent = (log: readonly LogLine[], sign: RegExp): boolean =>
  log.some(({ secondsAgo, text }) => secondsAgo <= recently && sign.test(text))

/** Returns the seconds since the last change of the membership or of a link. */
const membershipSecondsAgo = (log: readonly LogLine[]): number =>
  Math.min(
    Number.POSITIVE_INFINITY,
    ...log
      .filter(({ text }) => /new membership|link: \d+ is (?:down|up)|has no active links/i.test(text))
      .map(({ secondsAgo }) => secondsAgo)
  )
