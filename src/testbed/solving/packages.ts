import { hash } from 'node:crypto'
import { createReadStream, existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { waitForAll } from '../../base/all-of.ts'
import { isInDesk } from '../../base/desk.ts'
import { findNamedMirror } from '../../base/downloads.ts'
import { environmentError, Interrupted, internalError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { rootFolder } from '../../base/root.ts'
import { stripControl } from '../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import { megabyte } from '../../engines/amounts.ts'
import type { Controllers, ExecOptions } from '../../engines/engine.ts'
import { getAvailableMemory } from '../../engines/host.ts'
import { basePackages, findArchitecture } from '../../engines/image/recipe.ts'
import { keyring } from '../../engines/image/sources.ts'
import { downloadPackages, fetchPackages, type PackageOrder } from '../../engines/packages/fetch.ts'
import { fetchOnController } from '../../engines/packages/fetch-on-controller.ts'
import type { Lock } from '../../progress/store/lock.ts'
import { tryMachineLock, waitForMachineLock } from '../../progress/store/machine-lock.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { findDamage } from '../inspect/damage.ts'

type Lab = Pick<CourseLab, 'id' | 'packages' | 'resources'>

const archiveOf = ({ id }: Lab): string => `/srv/packages-${id}`

/** The mark is written last. It is on the controller, so that it goes and comes back with snapshots. */
const markOf = (lab: Lab): string => `${archiveOf(lab)}/complete-${hash('sha256', lab.packages.join()).slice(0, 12)}`

/** Builds the script that unpacks an archive from stdin. apt ignores its date, as a VM's clock may be behind. */
const unpack = (lab: Lab): string => `set -e
rm -rf ${archiveOf(lab)}; mkdir -p ${archiveOf(lab)}
tar --extract --directory ${archiveOf(lab)}
echo 'deb [trusted=yes check-date=no] file:${archiveOf(lab)} ./' >/etc/apt/sources.list.d/quorate-${lab.id}.list
apt-get update -qq
touch ${markOf(lab)}`

const demand = async (
  controllers: Controllers,
  node: NodeName,
  script: string,
  options: ExecOptions
): Promise<string> => {
  const { exitCode, stdout, stderr } = await controllers.exec(node, ['sh', '-c', script], options)
  if (options.signal?.aborted) throw new Interrupted()
  if (exitCode === 0) return stdout
  throw environmentError('lab-packages-not-copied', { node, detail: stripControl(stderr).trim().slice(-300) })
}

/** Finds the controllers that do not have the packages of a lab in their archive yet. */
export const findUnstockedNodes = async (controllers: Controllers, lab: Lab): Promise<readonly NodeName[]> => {
  if (lab.packages.length === 0) return []
  // A learner may have switched a controller off on purpose.
  const running = (await controllers.inspect()).flatMap(({ name, state }) => (state === 'running' ? name : []))
  const results = await Promise.all(running.map((node) => controllers.exec(node, ['test', '-e', markOf(lab)])))
  return running.filter((_, index) => results[index]?.exitCode !== 0)
}

/** This script prints the available memory and disk space, in KiB. */
const printResources = `awk '/^MemAvailable/ { print $2 }' /proc/meminfo; df --output=avail -k / | tail -n 1`

/** @throws environment error `lab-no-room` if a controller or the lab host lacks the memory or disk for a lab */
const requireResources = async (
  controllers: Controllers,
  lab: Lab,
  nodes: readonly NodeName[],
  { signal }: Job
): Promise<void> => {
  const resources = lab.resources
  if (resources === undefined) return
  const require = (kind: 'memory' | 'disk', bytes: number, node?: NodeName): void => {
    const needed = resources[kind] * (node === undefined ? nodes.length : 1)
    const free = Math.floor(bytes / megabyte)
    if (free < needed) throw environmentError('lab-no-room', { lab: lab.id, kind, node: node ?? '', needed, free })
  }
  // A desk sees only its own memory. The memory of its controllers is reserved.
  if (!isInDesk()) require('memory', getAvailableMemory())
  require('disk', (await controllers.space()).free)
  for (const node of nodes) {
    const [memory, disk] = (await demand(controllers, node, printResources, { signal })).split('\n')
    require('memory', Number(memory) * 1024, node)
    require('disk', Number(disk) * 1024, node)
  }
}

/** Adds a lab's missing packages to each controller's archive, and installs nothing. The caller holds the lock. */
export const providePackages = async (open: Testbed, lab: Lab, job: Job): Promise<void> =>
  provideOn(open, lab, await findUnstockedNodes(open.controllers, lab), job)

/** Provides the packages of the base system that a learner has removed. The archive of the image lacks them. */
export const provideBasePackages = async (
  open: Testbed,
  job: Job
): Promise<ReadonlyMap<NodeName, readonly string[]>> => {
  const provided = new Map<NodeName, readonly string[]>()
  for (const { node, kind, subjects } of await findDamage(open)) {
    if (kind !== 'packages') continue
    const packages = basePackages.filter((name) => subjects.includes(name))
    await provideOn(open, { id: 'base-system', packages }, [node], job)
    provided.set(node, packages)
  }
  return provided
}

const getDownloadFolder = ({ home, manifest }: Testbed): string =>
  join(home.cache, 'packages', `debian-${manifest.release}`)

/** `verify --record` shares the folder of downloads with the learner's testbed, and each fetch replaces its archive. */
const lockDownloads = async (open: Testbed, { report, signal }: Job): Promise<Lock> => {
  const purpose = `packages-${hash('sha256', getDownloadFolder(open)).slice(0, 12)}`
  const lock = await tryMachineLock(purpose)
  if (lock === undefined) report({ step: 'fetch-packages' })
  return lock ?? waitForMachineLock(purpose, signal)
}

const readInstalled = ({ controllers }: Testbed, node: NodeName, { signal }: Job): Promise<string> =>
  demand(controllers, node, 'cat /var/lib/dpkg/status', { signal })

const makeOrder = (open: Testbed, { packages }: Lab, installed: string): PackageOrder => {
  const architecture = findArchitecture(process.arch)
  if (architecture === undefined) throw internalError(`controllers on ${process.arch}`)
  const target = { architecture, release: open.manifest.release }
  return { target, packages, installed, folder: getDownloadFolder(open), mirror: findNamedMirror(process.env) }
}

/**
 * Downloads the packages of labs while the caller solves the labs before them. The disposal stops the download.
 * A failure is ignored, because `providePackages` tries again and explains it.
 */
export const downloadAhead = (open: Testbed, labs: readonly Lab[]): AsyncDisposable => {
  const stopping = new AbortController()
  const job: Job = { report: () => undefined, signal: stopping.signal }
  const download = async (): Promise<void> => {
    for (const lab of isInDesk() ? [] : labs) {
      const [node] = await findUnstockedNodes(open.controllers, lab)
      if (node === undefined) continue
      await using _lock = await lockDownloads(open, job)
      await downloadPackages(makeOrder(open, lab, await readInstalled(open, node, job)), job)
    }
  }
  const downloading = download().catch(() => undefined)
  return {
    [Symbol.asyncDispose]: () => {
      stopping.abort()
      return downloading
    }
  }
}

const provideOn = async (open: Testbed, lab: Lab, nodes: readonly NodeName[], job: Job): Promise<void> => {
  const { manifest, controllers } = open
  if (nodes.length === 0) return
  await requireResources(controllers, lab, nodes, job)
  const copy = (archive: string, to: readonly NodeName[]): Promise<void> => {
    job.report({ step: 'copy-packages' })
    return waitForAll(
      to.map((node) => demand(controllers, node, unpack(lab), { stdin: createReadStream(archive), signal: job.signal }))
    )
  }
  // A desk has no network: the instructor has put the packages beside the program.
  if (isInDesk()) return copy(join(rootFolder, 'packages', `${lab.id}.tar`), nodes)
  const states = await Promise.all(nodes.map((node) => readInstalled(open, node, job)))
  await using _lock = await lockDownloads(open, job)
  for (const [installed, alike] of Map.groupBy(nodes, (_, index) => states[index] ?? '')) {
    const order = makeOrder(open, lab, installed)
    const fetchThere = (): Promise<string> => fetchOnController(controllers, alike[0] ?? nodeNames[0], order, job)
    // Without the keys of Debian, the apt of this machine cannot verify the packages.
    const archive = await (manifest.engine === 'vagrant' && !existsSync(keyring)
      ? fetchThere()
      : fetchPackages(order, job)
    ).catch((error: unknown) => {
      const lacksApt = error instanceof QuorateError && error.code === 'lab-packages-need-apt'
      // Containers have no way to the internet.
      if (!lacksApt || manifest.engine !== 'vagrant') throw error
      return fetchThere()
    })
    await copy(archive, alike)
    await rm(archive)
  }
}
