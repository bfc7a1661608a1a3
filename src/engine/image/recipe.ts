import { createHash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { codeNames, type Release } from '../../common/release.ts'
import { rootFolder } from '../../common/root.ts'

/**
 * The recipe of a controller, as data. `recipeHash` is a digest of all that decides the image: of the values here, and of
 * the scripts and folders beside this file. The image is built anew when that digest changes.
 */

/** The folder of those files. */
export const recipeFolder = join(rootFolder, 'src', 'engine', 'image')

/** Names of processor architectures: Debian's and the engine's. */
export interface Architecture {
  readonly debian: 'amd64' | 'arm64'
  readonly engine: 'x86_64' | 'aarch64'
}

/** The architecture of a machine from Node's name of it, or undefined where there is no image for it. */
export const findArchitecture = (nodeName: string): Architecture | undefined => {
  if (nodeName === 'x64') return { debian: 'amd64', engine: 'x86_64' }
  if (nodeName === 'arm64') return { debian: 'arm64', engine: 'aarch64' }
  return undefined
}

/** The machines that an image is for. */
export interface Target {
  readonly architecture: Architecture
  readonly release: Release
}

/** Packages that every controller has from the start. Those that a lab installs are not among them. */
export const basePackages: readonly string[] = [
  'systemd-sysv',
  'udev',
  'dbus',
  'iproute2',
  'iputils-ping',
  'netbase',
  'nftables',
  'tcpdump',
  'procps',
  'psmisc',
  'lsof',
  'curl',
  'netcat-openbsd',
  'socat',
  'jq',
  'less',
  'nano',
  'vim-tiny',
  'bash-completion',
  'ncurses-term',
  'man-db',
  'ca-certificates',
  // The HA guide copies keys from one controller to the next.
  'openssh-client',
  'openssh-server',
  'python3'
]

/**
 * The package with the fence agent that the labs use. Debian 13 has a package for each agent, and `fence-agents` there draws
 * in all of them with the libraries of a dozen clouds.
 */
const fenceAgents = { 12: 'fence-agents', 13: 'fence-agents-redfish' } as const satisfies Record<Release, string>

/** Packages that the labs install. The package archive has them with their dependencies. */
export const listLabPackages = (release: Release): readonly string[] => [
  'chrony',
  'memcached',
  'libmemcached-tools',
  'mariadb-server',
  'mariadb-backup',
  'galera-4',
  'rsync',
  'rabbitmq-server',
  'corosync',
  'pacemaker',
  'crmsh',
  'pcs',
  'resource-agents',
  fenceAgents[release],
  'haproxy',
  'keepalived',
  // The client libraries of OpenStack's services: lessons test a line of their configuration with them.
  'python3-memcache',
  'python3-pymemcache',
  'python3-oslo.cache',
  'python3-keystonemiddleware',
  'python3-pymysql',
  'python3-pika'
]

const aptOptions: readonly string[] = ['APT::Install-Recommends "false"', 'Acquire::Languages "none"']

/** The files of a build. */
export interface BuildPaths {
  /** The folder of `libraries.sh`, `collect.sh`, `customize.sh`, `rootfs` and `templates`. */
  readonly recipe: string
  /** The folder that the package archive goes to; it does not exist yet. */
  readonly archive: string
  /** The tar file of the root that is made. */
  readonly root: string
}

/** The environment in which the hooks run. */
export const getHookEnvironment = (paths: BuildPaths, release: Release): Record<string, string> => ({
  QUORATE_RECIPE: paths.recipe,
  QUORATE_ARCHIVE: paths.archive,
  QUORATE_PACKAGES: listLabPackages(release).join(' ')
})

/** Packages and hooks beyond those of a container. The hooks run last. */
export interface Additions {
  readonly packages: readonly string[]
  readonly hooks: readonly string[]
}

/** For a container. */
export const noAdditions: Additions = { packages: [], hooks: [] }

/** The arguments of mmdebstrap. */
export const getBootstrapArgs = (
  paths: BuildPaths,
  release: Release,
  sources: readonly string[],
  { packages, hooks } = noAdditions
): string[] => [
  // In its own namespaces for mounts and processes, also as root: the kernel cleans up after it.
  '--mode=unshare',
  '--variant=minbase',
  '--verbose',
  `--include=${[...basePackages, ...packages].join(',')}`,
  ...aptOptions.map((option) => `--aptopt=${option}`),
  // Not as --dpkgopt: mmdebstrap would then filter each package that it unpacks, which takes 15 seconds.
  '--setup-hook=cp "$QUORATE_RECIPE/rootfs/etc/dpkg/dpkg.cfg.d/quorate" "$1/etc/dpkg/dpkg.cfg.d/"',
  '--customize-hook=sh "$QUORATE_RECIPE/libraries.sh" "$1"',
  '--customize-hook=sh "$QUORATE_RECIPE/collect.sh" "$1"',
  '--customize-hook=sh "$QUORATE_RECIPE/customize.sh" "$1"',
  ...hooks.map((hook) => `--customize-hook=${hook}`),
  codeNames[release],
  paths.root,
  ...sources
]

/** Arguments of mksquashfs. Compression level 3 takes 1 s instead of the default's 30 s, for a file that is a tenth larger. */
export const squashOptions: readonly string[] = [
  '-tar',
  // Otherwise everybody may write to `/`, and cautious programs refuse to run anything below it.
  '-root-mode',
  '755',
  '-comp',
  'zstd',
  '-Xcompression-level',
  '3',
  '-quiet',
  '-no-progress'
]

/**
 * Files that the engine writes into an instance when it is created or copied, from the `user.quorate.*` keys of its
 * configuration. They are not written at each start, so that a learner's changes survive a reboot.
 */
const instanceTemplates: Readonly<Record<string, string>> = {
  '/etc/hostname': 'hostname.tpl',
  '/etc/hosts': 'hosts.tpl',
  '/etc/machine-id': 'empty.tpl',
  '/etc/systemd/network/10-management.network': 'management.network.tpl',
  '/etc/systemd/network/20-cluster.network': 'cluster.network.tpl'
}

/** The property of an image on the engine that has the hash of its recipe. */
export const recipeProperty = 'quorate.recipe'

/** The content of the image's `metadata.yaml`. JSON is a subset of YAML. */
export const buildImageMetadata = ({ architecture, release }: Target, hash: string, createdAt: Date): object => ({
  architecture: architecture.engine,
  creation_date: Math.floor(createdAt.getTime() / 1000),
  properties: {
    os: 'debian',
    release: codeNames[release],
    architecture: architecture.debian,
    description: 'A controller of Quorate',
    [recipeProperty]: hash
  },
  templates: Object.fromEntries(
    Object.entries(instanceTemplates).map(([path, template]) => [path, { when: ['create', 'copy'], template }])
  )
})

/** The files beside this one that go into the image, as paths below the recipe's folder. */
export const listRecipeFiles = async (folder: string): Promise<string[]> => {
  const trees = await Promise.all(
    ['rootfs', 'templates'].map(async (tree) => {
      const entries = await readdir(join(folder, tree), { recursive: true, withFileTypes: true })
      return entries
        .filter((entry) => entry.isFile())
        .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    })
  )
  return ['libraries.sh', 'collect.sh', 'customize.sh', ...trees.flat()].sort()
}

/** The digest of the recipe for a target: twelve hexadecimal digits, which name everything that is made from it. */
export const hashRecipe = async (folder: string, target: Target): Promise<string> => {
  const placeholders: BuildPaths = { recipe: 'recipe', archive: 'archive', root: 'root' }
  const hash = createHash('sha256').update(
    JSON.stringify([
      getBootstrapArgs(placeholders, target.release, []),
      getHookEnvironment(placeholders, target.release),
      squashOptions,
      buildImageMetadata(target, '', new Date(0))
    ])
  )
  for (const file of await listRecipeFiles(folder)) {
    const content = await readFile(join(folder, file))
    hash.update(JSON.stringify([file, content.length])).update(content)
  }
  return hash.digest('hex').slice(0, 12)
}
