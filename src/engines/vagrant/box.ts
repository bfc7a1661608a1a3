import { createHash } from 'node:crypto'
import { copyFile, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Job } from '../../base/job.ts'
import type { Release } from '../../base/release.ts'
import { rootFolder } from '../../base/root.ts'
import type { Host } from '../host.ts'
import { type BuildContext, bootstrapRoot, buildOnce, getBuildPaths, runOrExplain } from '../image/build.ts'
import { type CommandLine, containCommand } from '../image/contained.ts'
import { type Additions, getBootstrapArgs, hashRecipe } from '../image/recipe.ts'
import { keyring } from '../image/sources.ts'
import { findMissingPackages } from '../install.ts'
import type { BoxProvider } from './providers.ts'

/** Returns the name in Vagrant of a box that was built here. */
export const nameBuiltBox = (hash: string): string => `quorate/controller-${hash}`

/** Returns the name in Vagrant of the box that was named with `--box`. */
export const nameGivenBox = (release: Release): string => `quorate/given-${release}`

export const nameCourseBox = (sha256: string): string => `quorate/course-${sha256.slice(0, 12).toLowerCase()}`

/** Tests whether Quorate has added the box with this name in Vagrant. */
export const isBoxName = (name: string): boolean =>
  /^quorate\/(?:(?:controller|course)-[0-9a-f]{12}|given-\d+)$/.test(name)

/** This folder has the scripts that run while boxes and machines are created. */
export const boxFolder = join(rootFolder, 'src/engines/vagrant/box')

const scripts = {
  machine: join(boxFolder, 'machine.sh'),
  own: join(boxFolder, 'own.sh'),
  disk: join(boxFolder, 'disk.sh')
} as const

/** These files go into a box unchanged. */
const plainFiles = { libvirt: [], virtualbox: ['box.ovf', 'Vagrantfile'] } as const

/** The kernel for clouds is a third of the size, but has no drivers for the disk and the NICs of VirtualBox. */
const kernels = { libvirt: 'linux-image-cloud-amd64', virtualbox: 'linux-image-amd64' } as const

/** Returns the packages and scripts that a virtual machine needs in addition, to boot and to let Vagrant in. */
const additionsFor = (provider: BoxProvider): Additions => ({
  packages: [kernels[provider], 'initramfs-tools', 'sudo', 'kmod', 'e2fsprogs'],
  hooks: ['sh "$QUORATE_MACHINE" "$1"', 'sh "$QUORATE_OWN" "$1"']
})

/** The build of a box needs these programs. The values are their packages in Debian. */
const boxPrograms = {
  mmdebstrap: 'mmdebstrap',
  'apt-ftparchive': 'apt-utils',
  newuidmap: 'uidmap',
  sfdisk: 'fdisk',
  mcopy: 'mtools',
  syslinux: 'syslinux',
  mke2fs: 'e2fsprogs',
  'qemu-img': 'qemu-utils',
  'ssh-keygen': 'openssh-client'
} as const satisfies Record<string, string>

/** Lists the missing packages for the build of a box. Other distributions lack the keys of Debian by default. */
export const listMissingForBox = async (host: Host): Promise<readonly string[]> => [
  ...(await findMissingPackages(host, boxPrograms)),
  ...((await host.exists(keyring)) ? [] : ['debian-archive-keyring'])
]

/** Every box accepts this well-known key for the first login. So a build needs no Vagrant, which Ubuntu lacks. */
const vagrantPublicKey =
  'ssh-rsa AAAAB3NzaC1yc2EAAAABIwAAAQEA6NF8iallvQVp22WDkTkyrtvp9eWW6A8YVr+kz4TjGYe7gHzIw+niNltGEFHzD8+v1I2YJ6oXevct1YeS0o9HZyN1Q9qgCgzUFtdOKLv6IedplqoPkcmF0aYet2PkEDo3MlTBckFXPITAMzF8dJSIFo9D8HfdOV0IAdx4O7PtixWKn5y2hMNG0zQPyUecp4pzC6kivAIhyfHilFR61RGL+GPXQ2MWZWFYbAGjyiYJnAmCP3NOTd0jMZEnDkbUvxhMmBYSdETk1rRgm+R4LOzFUGaHqHDLKLX+FIPKcF96hrucXzcWyLbIbEgE98OHlnVYCzRdK8jlqm8tehUc9c9WhQ=='

/** Returns twelve hexadecimal digits, a digest of everything that decides the content of a box. */
export const hashBox = async (
  { recipeFolder, target }: Pick<BuildContext, 'recipeFolder' | 'target'>,
  provider: BoxProvider = 'libvirt'
): Promise<string> => {
  const placeholders = { recipe: 'recipe', archive: 'archive', root: 'root' }
  const hash = createHash('sha256')
    .update(await hashRecipe(recipeFolder, target))
    .update(JSON.stringify(getBootstrapArgs(placeholders, target.release, [], additionsFor(provider))))
  for (const script of Object.values(scripts)) hash.update(await readFile(script))
  for (const name of plainFiles[provider]) hash.update(await readFile(join(boxFolder, name)))
  return hash.digest('hex').slice(0, 12)
}

const metadata = {
  libvirt: { provider: 'libvirt', format: 'qcow2', architecture: 'amd64', virtual_size: 8 },
  virtualbox: { provider: 'virtualbox', architecture: 'amd64' }
} as const

/** Turns `box.img` into the files that a provider imports. @returns the names of these files */
const filesFor = async (
  context: BuildContext,
  provider: BoxProvider,
  work: string,
  { signal }: Job
): Promise<readonly string[]> => {
  if (provider === 'libvirt') return ['box.img']
  const [from, to] = [join(work, 'box.img'), join(work, 'box.vmdk')]
  const convert: CommandLine = ['qemu-img', 'convert', '-O', 'vmdk', '-o', 'subformat=streamOptimized', from, to]
  await runOrExplain(context, convert, { signal }, 'qemu-img')
  await rm(from)
  for (const name of plainFiles[provider]) await copyFile(join(boxFolder, name), join(work, name))
  return [...plainFiles[provider], 'box.vmdk']
}

const make = async (context: BuildContext, provider: BoxProvider, work: string, job: Job): Promise<void> => {
  const { signal } = job
  const file = (name: string): string => join(work, name)
  const publicKey = file('vagrant.pub')
  await writeFile(publicKey, `${vagrantPublicKey}\n`)
  await bootstrapRoot(context, work, job, {
    ...additionsFor(provider),
    environment: { QUORATE_MACHINE: scripts.machine, QUORATE_OWN: scripts.own, QUORATE_PUBLIC_KEY: publicKey }
  })
  const { root, archive } = getBuildPaths(context, work)
  job.report({ step: 'make-box' })
  // SYSLINUX looks in /proc for the file that it has open, so the namespace of processes needs its own /proc.
  const inWork = 'mount -t proc none /proc && cd "$1" && exec sh "$2" "$3" "$4"'
  const disk: CommandLine = ['sh', '-c', inWork, 'sh', work, scripts.disk, root, file('box.img')]
  await runOrExplain(context, containCommand(disk, context.user), { signal }, 'disk.sh')
  await writeFile(file('metadata.json'), JSON.stringify(metadata[provider]))
  await rm(root)
  await rm(archive, { recursive: true })
  await rm(publicKey)
  const names = ['metadata.json', ...(await filesFor(context, provider, work, job))]
  await runOrExplain(
    context,
    ['tar', '--sparse', '-cf', file('controller.box'), '-C', work, ...names],
    { signal },
    'tar'
  )
  for (const name of names) await rm(file(name))
}

/**
 * Builds a box from the distribution's packages, unless it exists.
 * @returns the path of the box, for `vagrant box add`
 */
export const ensureBox = async (context: BuildContext, provider: BoxProvider, job: Job): Promise<string> => {
  const name = `box-${await hashBox(context, provider)}`
  return join(await buildOnce(context, name, (work) => make(context, provider, work, job)), 'controller.box')
}
