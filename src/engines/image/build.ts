import { chmod, copyFile, mkdir, mkdtemp, readdir, rename, rm, rmdir, stat, statfs, writeFile } from 'node:fs/promises'
import { freemem } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { hideLogins } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { RunProgram } from '../../base/programs/run.ts'
import { type CommandLine, containCommand, findBuildObstacle, removeContained } from './contained.ts'
import { fetchMirror, type MirrorQuery, readAptSettings } from './mirror.ts'
import { advanceBuild, buildStart, getBuildProgress } from './progress.ts'
import {
  type Additions,
  type BuildPaths,
  buildImageMetadata,
  getBootstrapArgs,
  getHookEnvironment,
  noAdditions,
  recipeFolder,
  squashOptions
} from './recipe.ts'

/** A build needs these facts about this machine and its folders. */
export interface BuildContext extends MirrorQuery {
  readonly recipeFolder: string
  /** Each finished image has a subfolder, named by its recipe's hash. The sibling folder `downloads` keeps packages. */
  readonly imagesFolder: string
  readonly user: 'root' | 'other'
}

/** These are the files of a finished image. */
export interface BuiltImage {
  readonly metadata: string
  readonly root: string
  /** The folder of the package archive holds the packages and their index, without subfolders. */
  readonly archive: string
}

/** A build needs these programs. The values are their packages in Debian. */
export const buildPrograms = {
  mmdebstrap: 'mmdebstrap',
  mksquashfs: 'squashfs-tools',
  'apt-ftparchive': 'apt-utils',
  newuidmap: 'uidmap'
} as const satisfies Record<string, string>

const mebibyte = 1024 ** 2

/** The root file system and its packages need this space during the build. The measured size was 0.7 GiB. */
const buildBytes = 1536 * mebibyte

/** With this much free memory the root file system is built in memory, which takes half the time. */
const plentyOfMemory = 2 * buildBytes

const unfinishedName = /^building-(\d+)-/

const isAlive = (processId: number): boolean => {
  try {
    process.kill(processId, 0)
    return true
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM'
  }
}

/** Removes the folders of builds that were killed. */
const removeUnfinished = async ({ runProgram, imagesFolder, user }: BuildContext): Promise<void> => {
  for (const name of await readdir(imagesFolder)) {
    const processId = unfinishedName.exec(name)?.[1]
    if (processId !== undefined && !isAlive(Number(processId)))
      await removeContained(runProgram, join(imagesFolder, name), user)
  }
}

const complaint = /^(?:E: |W: Failed|dpkg: error|FATAL|mksquashfs: )|no space left on device/i

/** Finds the first complaints in a log, which cause the later complaints. Without any, the last lines are taken. */
const findCause = (log: string): string => {
  const lines = hideLogins(log)
    .split('\n')
    .filter((line) => line.trim() !== '')
  const complaints = lines.filter((line) => complaint.test(line)).slice(0, 2)
  return (complaints.length > 0 ? complaints : lines.slice(-2)).join('; ').slice(0, 500)
}

/** Runs a program of a build. @param shown its name in errors @throws environment error `image-build-failed` */
export const runOrExplain = async (
  { runProgram }: Pick<BuildContext, 'runProgram'>,
  [program, ...args]: CommandLine,
  options: Parameters<RunProgram>[2],
  shown: string
): Promise<void> => {
  const result = await runProgram(program, args, options)
  if (result.kind === 'missing') throw environmentError('image-tool-missing', { program })
  if (result.kind === 'time-out') throw environmentError('image-build-failed', { program: shown, detail: result.kind })
  if (result.exitCode === 0) return
  const log = result.stderr === '' ? result.stdout : result.stderr
  const detail = findCause(log)
  if (detail.includes('does not have a Release file')) throw environmentError('image-mirror-lacks', { detail })
  // apt also calls a list "not signed" that a proxy has refused to fetch.
  const isUnsigned = log.includes('NOSPLIT') || (detail.includes('is not signed') && !log.includes('Failed to fetch'))
  if (isUnsigned) throw environmentError('image-not-signed', { detail })
  throw environmentError('image-build-failed', { program: shown, detail })
}

export const getBuildPaths = (context: BuildContext, folder: string): BuildPaths => ({
  recipe: context.recipeFolder,
  archive: join(folder, 'archive'),
  root: join(folder, 'root.tar')
})

/**
 * Puts `cached-apt-get.sh` into a new folder, as `apt-get`. The script does not change the image,
 * so it is no part of the recipe. @returns the environment in which a build uses the script
 */
const installAptCache = async (
  { imagesFolder, target }: BuildContext,
  folder: string
): Promise<Readonly<Record<string, string>>> => {
  const path = process.env['PATH'] ?? ''
  await mkdir(folder)
  await copyFile(join(recipeFolder, 'cached-apt-get.sh'), join(folder, 'apt-get'))
  await chmod(join(folder, 'apt-get'), 0o755)
  return {
    PATH: `${folder}${delimiter}${path}`,
    QUORATE_PATH: path,
    QUORATE_DOWNLOADS: join(
      dirname(imagesFolder),
      'downloads',
      `debian-${target.release}-${target.architecture.debian}`
    )
  }
}

/** Removes the kept packages that the mirror no longer has. */
const pruneDownloads =
  '--extract-hook=APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -qq autoclean -o Dir::Cache::archives="$QUORATE_DOWNLOADS"'

/** Builds a root file system and the package archive from Debian's packages. `environment` is for the added hooks. */
export const bootstrapRoot = async (
  context: BuildContext,
  folder: string,
  job: Job,
  additions: Additions & { readonly environment: Readonly<Record<string, string>> } = {
    ...noAdditions,
    environment: {}
  }
): Promise<void> => {
  const { runProgram, user, target } = context
  const paths = getBuildPaths(context, folder)
  const work = join(folder, 'work')
  const programs = join(folder, 'programs')
  await mkdir(work)
  const [mirror, settings] = await Promise.all([fetchMirror(context, work, job.signal), readAptSettings(runProgram)])
  if (mirror.kind === 'public' || mirror.kind === 'unknown') job.report({ step: 'public-mirror' })
  const settle = '--setup-hook=printf "%s\\n" "$QUORATE_APT" >>"$MMDEBSTRAP_APT_CONFIG"'
  const command: CommandLine = [
    'mmdebstrap',
    settle,
    pruneDownloads,
    ...getBootstrapArgs(paths, target.release, mirror.sources, additions)
  ]
  // The file system in memory disappears with the namespace.
  const inMemory: CommandLine = [
    'sh',
    '-c',
    `mount -t tmpfs -o size=${buildBytes},mode=755 none "$TMPDIR"; exec "$@"`,
    'sh',
    ...command
  ]
  let state = buildStart
  await runOrExplain(
    context,
    containCommand(freemem() > plentyOfMemory ? inMemory : command, user),
    {
      environment: {
        ...getHookEnvironment(paths, target.release),
        ...additions.environment,
        ...(await installAptCache(context, programs)),
        TMPDIR: work,
        // `getBuildProgress` reads the log.
        LC_ALL: 'C.UTF-8',
        QUORATE_APT: settings
      },
      signal: job.signal,
      onLine: (line) => {
        state = advanceBuild(state, line)
        job.report(getBuildProgress(state))
      }
    },
    'mmdebstrap'
  )
  await rmdir(work)
  await rm(programs, { recursive: true })
}

const imageIn = (folder: string): BuiltImage => ({
  metadata: join(folder, 'metadata.tar'),
  root: join(folder, 'rootfs.squashfs'),
  archive: join(folder, 'archive')
})

const build = async (context: BuildContext, hash: string, folder: string, job: Job): Promise<void> => {
  const image = imageIn(folder)
  const { root } = getBuildPaths(context, folder)
  await bootstrapRoot(context, folder, job)
  const { signal } = job
  const read = 'tar=$1; shift; exec mksquashfs - "$@" <"$tar"'
  const pack: CommandLine = ['sh', '-c', read, 'sh', root, image.root, ...squashOptions]
  await runOrExplain(context, pack, { signal }, 'mksquashfs')
  await rm(root)
  const metadata = join(folder, 'metadata.yaml')
  await writeFile(metadata, JSON.stringify(buildImageMetadata(context.target, hash, new Date()), undefined, 2))
  const owner = ['--owner=0', '--group=0', '--numeric-owner', '--mode=u=rwX,go=rX']
  const files = ['-C', folder, 'metadata.yaml', '-C', context.recipeFolder, 'templates']
  await runOrExplain(context, ['tar', '-cf', image.metadata, ...owner, ...files], { signal }, 'tar')
  await rm(metadata)
  job.report({ step: 'collect-archive', done: 1 })
}

/**
 * Builds something into a named folder, unless the folder exists. The folder gets its name only when it is complete,
 * so an interrupted build is never taken for a finished build.
 */
export const buildOnce = async (
  context: BuildContext,
  name: string,
  make: (folder: string) => Promise<void>
): Promise<string> => {
  const { imagesFolder, runProgram, user } = context
  const finished = join(imagesFolder, name)
  if (await stat(finished).catch(() => undefined)) return finished
  await mkdir(imagesFolder, { recursive: true })
  await removeUnfinished(context)
  const { bavail, bsize } = await statfs(imagesFolder)
  if (bavail * bsize < buildBytes)
    throw environmentError('image-no-space', { folder: imagesFolder, needed: buildBytes / mebibyte })
  const obstacle = await findBuildObstacle(runProgram, user)
  if (obstacle !== undefined) throw environmentError('image-not-as-user', { obstacle })
  const folder = await mkdtemp(join(imagesFolder, `building-${process.pid}-`))
  try {
    await make(folder)
    await rename(folder, finished)
  } catch (error) {
    await removeContained(runProgram, folder, user)
    throw error
  }
  return finished
}

/** Returns the image of a recipe, and builds the image unless it exists. */
export const ensureImage = async (context: BuildContext, hash: string, job: Job): Promise<BuiltImage> =>
  imageIn(await buildOnce(context, hash, (folder) => build(context, hash, folder, job)))

/** Removes the finished images of all recipes whose hash is not in `kept`. */
export const removeOtherImages = async ({ imagesFolder }: BuildContext, kept: readonly string[]): Promise<void> => {
  const others = (await readdir(imagesFolder).catch(() => [])).filter(
    (name) => /^[0-9a-f]{12}$/.test(name) && !kept.includes(name)
  )
  await Promise.all(others.map((name) => rm(join(imagesFolder, name), { recursive: true, force: true })))
}
