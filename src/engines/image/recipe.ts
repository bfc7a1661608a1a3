import { createHash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { codeNames, type Release } from '../../base/release.ts'
import { rootFolder } from '../../base/root.ts'

/**
 * This module has the recipe of a controller as data. `hashRecipe` digests everything that decides the image:
 * the values here, and the scripts and folders beside this file. The image is built again when the digest changes.
 */

export const recipeFolder = join(rootFolder, 'src/engines/image')

/** Debian and the engine have different names for a processor architecture. */
export interface Architecture {
  readonly debian: 'amd64' | 'arm64'
  readonly engine: 'x86_64' | 'aarch64'
}

/** Finds an architecture by Node's name. @returns undefined if there is no image for the architecture */
export const findArchitecture = (nodeName: string): Architecture | undefined => {
  if (nodeName === 'x64') return { debian: 'amd64', engine: 'x86_64' }
  if (nodeName === 'arm64') return { debian: 'arm64', engine: 'aarch64' }
  return undefined
}

/** A target describes the machines for which an image is built. */
export interface Target {
  readonly architecture: Architecture
  readonly release: Release
}

/** Every controller has these packages from the start. The packages that a lab installs are not among them. */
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
 * This package has the fence agent that the labs use. Debian 13 has a package for each agent,
 * and its `fence-agents` installs all agents with the libraries of a dozen clouds.
 */
const fenceAgents = { 12: 'fence-agents', 13: 'fence-agents-redfish' } as const satisfies Record<Release, string>

/** Lists the packages that the labs install. The package archive has these packages with their dependencies. */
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
  // Lessons test a line of OpenStack's configuration with these client libraries of its services.
  'python3-memcache',
  'python3-pymemcache',
  'python3-oslo.cache',
  'python3-keystonemiddleware',
  'python3-pymysql',
  'python3-pika'
]

const aptOptions: readonly string[] = ['APT::Install-Recommends "false"', 'Acquire::Languages "none"']

export interface BuildPaths {
  /** This folder has `libraries.sh`, `collect.sh`, `customize.sh`, `rootfs` and `templates`. */
  readonly recipe: string
  /** The package archive goes to this folder, which does not exist yet. */
  readonly archive: string
  /** The root file system goes to this tar file. */
  readonly root: string
}

export const getHookEnvironment = (paths: BuildPaths, release: Release): Record<string, string> => ({
  QUORATE_RECIPE: paths.recipe,
  QUORATE_ARCHIVE: paths.archive,
  QUORATE_PACKAGES: listLabPackages(release).join(' ')
})

/** These packages and hooks are added to the recipe of a container. The added hooks run last. */
export interface Additions {
  readonly packages: readonly string[]
  readonly hooks: readonly string[]
}

/** A container needs no additions. */
export const noAdditions: Additions = { packages: [], hooks: [] }

/** Returns the arguments of mmdebstrap. */
export const getBootstrapArgs = (
  paths: BuildPaths,
  release: Release,
  sources: readonly string[],
  { packages, hooks } = noAdditions
): string[] => [
  // mmdebstrap gets its own namespaces for mounts and processes, even as root, so that the kernel cleans up.
  '--mode=unshare',
  '--variant=minbase',
  '--verbose',
  `--include=${[...basePackages, ...packages].join(',')}`,
  ...aptOptions.map((option) => `--aptopt=${option}`),
  // With --dpkgopt, mmdebstrap would filter each package that it unpacks, which takes 15 seconds.
  '--setup-hook=cp "$QUORATE_RECIPE/rootfs/etc/dpkg/dpkg.cfg.d/quorate" "$1/etc/dpkg/dpkg.cfg.d/"',
  '--customize-hook=sh "$QUORATE_RECIPE/libraries.sh" "$1"',
  '--customize-hook=sh "$QUORATE_RECIPE/collect.sh" "$1"',
  '--customize-hook=sh "$QUORATE_RECIPE/customize.sh" "$1"',
  ...hooks.map((hook) => `--customize-hook=${hook}`),
  codeNames[release],
  paths.root,
  ...sources
]

/** mksquashfs takes 1 s at compression level 3 instead of 30 s at its default, and the file is a tenth larger. */
export const squashOptions: readonly string[] = [
  '-tar',
  // Otherwise everybody may write to `/`, and cautious programs refuse to run anything below `/`.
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
 * The engine writes these files into an instance when the instance is created or copied, from its `user.quorate.*`
 * keys. The files are not written at each start, so that a learner's changes survive a reboot.
 */
const instanceTemplates: Readonly<Record<string, string>> = {
  '/etc/hostname': 'hostname.tpl',
  '/etc/hosts': 'hosts.tpl',
  '/etc/machine-id': 'empty.tpl',
  '/etc/systemd/network/10-management.network': 'management.network.tpl',
  '/etc/systemd/network/20-cluster.network': 'cluster.network.tpl'
}

/** This property of an image on the engine has the hash of its recipe. */
export const recipeProperty = 'quorate.recipe'

/** Builds the content of the image's `metadata.yaml`. JSON is a subset of YAML. */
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

/** Lists the files that go into the image, as paths below the recipe's folder. */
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

/** Returns twelve hexadecimal digits, which name everything that is made from the recipe for a target. */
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
