// This module puts Quorate, its Node, the course and the labs' packages on a machine, once for all its desks.

import { createHash } from 'node:crypto'
import { createReadStream, globSync } from 'node:fs'
import { mkdtempDisposable, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { findNamedMirror } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { runProgram } from '../../base/programs/run.ts'
import { rootFolder } from '../../base/root.ts'
import { type CourseLab, listPackageSets } from '../../course/course.ts'
import { isOnlyForAuthors, onlyForAuthors } from '../../course/recordings.ts'
import type { Target } from '../../engines/image/recipe.ts'
import type { LxdClient } from '../../engines/lxd/client.ts'
import { removeInstance } from '../../engines/lxd/template.ts'
import { fetchPackages } from '../../engines/packages/fetch.ts'
import { fetchNode, getFetchedNode, hasFetchedNode } from '../../launch/fetch-node.js'
import { chooseMessages } from '../../launch/messages.js'
import { scriptFiles } from '../../probes/shell.ts'
import { deskPackages, inside } from '../names.ts'
import {
  ensureContainer,
  ensureItem,
  makeVolumeDevice,
  runInInstance,
  switchInstance,
  volumesPath
} from './containers.ts'
import type { ServerMachine } from './reach.ts'

export interface Shipment {
  readonly volume: string
  /** The volume gets the packages of these labs. */
  readonly labs: readonly CourseLab[]
  readonly courseFolder: string
  readonly target: Target
  /** The hash identifies the controllers' recipe. */
  readonly hash: string
  /** This folder of the instructor has files that can be made again. */
  readonly cache: string
  /** This flag is set if seats of this machine have controllers of an earlier recipe. */
  readonly hasOlderSeats?: true
}

/** The program reads these files while it runs on a desk. They are not in its bundle. */
const deskScripts = [scriptFiles, 'src/testbed/**/*.{sh,bash,pl,py}', 'src/class/seats/session.*']

export const listProgramFiles = (): readonly string[] => [
  'package.json',
  'dist',
  ...globSync(deskScripts, { cwd: rootFolder })
]

/** Hashes the files of a folder together with `more`. */
const digestOf = async (cwd: string, patterns = ['**'], more: unknown = ''): Promise<string> => {
  const digest = createHash('sha256').update(JSON.stringify(more))
  const isShipped = (name: string): boolean => !name.endsWith('.map') && !isOnlyForAuthors(name)
  for (const name of globSync(patterns, { cwd }).filter(isShipped).sort()) {
    if (!(await stat(join(cwd, name))).isFile()) continue
    digest.update(name)
    for await (const chunk of createReadStream(join(cwd, name))) digest.update(chunk)
  }
  return digest.digest('hex').slice(0, 12)
}

/** Copies files of this machine into a folder of a container. */
const send = async (
  to: (script: string, file: string) => Promise<unknown>,
  { cache }: Shipment,
  [from, ...names]: readonly [folder: string, ...names: string[]],
  folder: string
): Promise<void> => {
  await using aside = await mkdtempDisposable(join(cache, 'shipment-'))
  const file = join(aside.path, 'files.tar')
  const options = ['--create', '--dereference', '--exclude=*.map', '--exclude=.git', '--mode=u=rwX,go=rX']
  options.push(...onlyForAuthors.map((pattern) => `--exclude=./${pattern}`))
  const packed = await runProgram('tar', [...options, '--file', file, '--directory', from, ...names])
  if (packed.kind !== 'ended' || packed.exitCode !== 0)
    throw environmentError('file-unreadable', { path: from, detail: 'stderr' in packed ? packed.stderr : 'tar' })
  await to(`mkdir -p ${folder}; tar --extract --no-same-owner --directory ${folder}`, file)
}

/** Finds a Node that is a single file. The Node of a distribution needs libraries which a desk does not have. */
const nodeForDesks = async (cache: string): Promise<string> => {
  const usesLibraries = Object.entries(process.config.variables).some(
    ([name, value]) => name.startsWith('node_shared') && String(value) === 'true'
  )
  if (!usesLibraries) return process.execPath
  if (!hasFetchedNode(cache))
    await fetchNode(cache, chooseMessages(process.env)).catch((error: unknown) => {
      throw environmentError('class-no-node', {}, error)
    })
  return getFetchedNode(cache)
}

const marked = 'user.quorate.program'
const volumeSchema = z.object({ config: z.record(z.string(), z.string()) })

type Run = (script: string, file?: string) => Promise<string>

/**
 * Node needs libatomic, which the image of Debian 12 lacks. The archive for desks then has its package. The library
 * stays beside Node, because existing desks get a new Node without being set up again.
 */
const giveNodeItsLibrary = (folder: string): string => `cd ${folder}
package=$(tar --list --file ${deskPackages} | grep libatomic1) || exit 0
tar --extract --to-stdout --file ${deskPackages} "$package" >library.deb; dpkg-deb --extract library.deb library; rm library.deb
mv node library/node
printf '#!/bin/sh\\nLD_LIBRARY_PATH=%s exec %s "$@"\\n' "$PWD"/library/usr/lib/* "$PWD/library/node" >node; chmod 755 node`

/** Copies the program, its Node and the packages of the labs into a folder. */
const sendProgram = async (run: Run, shipment: Shipment, folder: string, job: Job): Promise<void> => {
  const { labs, target, cache } = shipment
  await run(`rm -rf ${folder}`)
  await send(run, shipment, [rootFolder, ...listProgramFiles()], folder)
  await run(`cat >${folder}/node; chmod 755 ${folder}/node`, await nodeForDesks(cache))
  // Desks have no network. A new controller has the least installed, so these packages are enough for any controller of
  // its template. A controller of an older template may need a newer version of any dependency, so it gets them all.
  const installed = await run('cat /var/lib/dpkg/status')
  const ofLabs = labs.flatMap(listPackageSets).map(({ id, packages }) => ({
    id,
    file: `packages/${id}.tar`,
    packages,
    installed: shipment.hasOlderSeats ? '' : installed
  }))
  for (const { id, file, ...wanted } of [
    { id: 'tmux', file: deskPackages, packages: ['tmux', 'libatomic1'], installed },
    ...ofLabs
  ]) {
    const downloads = join(cache, 'packages', `debian-${target.release}`)
    const order = { target, ...wanted, folder: downloads, mirror: findNamedMirror(process.env) }
    job.report({ step: 'ship-packages', subject: id })
    const archive = await fetchPackages(order, {
      ...job,
      report: (event) => job.report({ ...event, step: 'ship-packages', subject: id })
    })
    await run(`mkdir -p ${folder}/packages; cat >${folder}/${file}`, archive)
    await rm(archive)
  }
  await run(giveNodeItsLibrary(folder))
}

/**
 * Updates the volume of a machine. Running programs keep the folder that they were started from, and the folder before
 * that is removed. There is only one course, so that no program keeps a lab that has become part of an exam.
 */
export const shipProgram = async (
  client: LxdClient,
  machine: ServerMachine,
  shipment: Shipment,
  job: Job
): Promise<void> => {
  const { signal } = job
  const { courseFolder, hash } = shipment
  const packages = shipment.labs.flatMap(listPackageSets).map((set) => [set.id, set.packages])
  const program = await digestOf(rootFolder, ['dist/**', ...deskScripts], [process.version, hash, packages])
  const labs = `labs-${await digestOf(courseFolder)}`
  const volume = `${volumesPath}/${shipment.volume}`
  await ensureItem(client, volumesPath, { name: shipment.volume }, signal)
  if (volumeSchema.parse(await client.get(volume)).config[marked] === `${program} ${labs}`) return
  job.report({ step: 'copy-program' })
  const name = `${shipment.volume}-loader-${machine.members.indexOf(machine.member ?? '') + 1}`
  const devices = { program: makeVolumeDevice(shipment.volume, inside.programs, 'write') }
  await ensureContainer(client, { machine, hash }, { name, config: {}, devices }, signal)
  await switchInstance(client, name, 'Running')
  const run: Run = (script, file) =>
    runInInstance(client, name, script, {
      signal,
      seconds: 1800,
      stdin: file === undefined ? '' : createReadStream(file)
    })
  // An interrupted copy is made again, even if the volume was marked with the same course before.
  await client.change('PATCH', volume, { config: { [marked]: 'incomplete' } }, signal)
  const before = (await run(`chmod 755 ${inside.programs}; readlink ${inside.program} || true`)).trim()
  if (before !== program) await sendProgram(run, shipment, `${inside.programs}/${program}`, job)
  await send(run, shipment, [courseFolder, '.'], `${inside.programs}/${labs}`)
  await run(`cd ${inside.programs}; ${program}/node ${program}/dist/bin.js --version
before=$(readlink current || true); ln -sfn ${program} next
for one in *; do
  case $one in
    current|next|${labs}) ;;
    labs-*) old="\${old:-} $one" ;;
    *) if [ "$before" = ${program} ] || [ "$one" = ${program} ] || [ "$one" = "$before" ]; then
        [ -L "$one/labs" ] || rm -rf "$one/labs"; ln -sfn ../${labs} "$one/labs"
      else rm -rf "$one"; fi ;;
  esac
done
mv -T next current; rm -rf \${old:-}; sync`)
  await removeInstance(client, name, signal)
  await client.change('PATCH', volume, { config: { [marked]: `${program} ${labs}` } }, signal)
}
