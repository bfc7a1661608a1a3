// A stock Debian under QEMU, without a network: only ssh from this machine's loopback address reaches it.

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { execa } from 'execa'
import { vi } from 'vitest'
import { runProgram } from '../../../src/base/programs/run.ts'
import { codeNames, type Release } from '../../../src/base/release.ts'
import { rootFolder } from '../../../src/base/root.ts'
import { findArchitecture, type Target } from '../../../src/engines/image/recipe.ts'
import { fetchPackages } from '../../../src/engines/packages/fetch.ts'
import { testKvm } from '../../../src/engines/vagrant/hardware.ts'
import { digestProduct, packages } from '../../../src/launch/fresh.js'
import { findNodePackage } from '../../../src/launch/node-version.js'
import { controllerImage, debianCache, need, silentJob, sourcesOf } from '../../support/debian.ts'

/** Node's name of the processor: `HOST_ARCH=arm64 npm run test:hosts` emulates that of Apple silicon. */
const processor = process.env['HOST_ARCH'] || process.arch
const [architecture, node] = [findArchitecture(processor), findNodePackage('linux', processor)]
if (architecture === undefined || node === undefined) throw new Error('HOST_ARCH is x64 or arm64')

/** The longest that one step takes where the processor is emulated. */
export const timeout = 45 * 60_000

const emulators = {
  amd64: { package: 'qemu-system-x86', options: ['-cpu', 'Nehalem'], console: 'ttyS0' },
  arm64: { package: 'qemu-system-arm', options: ['-machine', 'virt', '-cpu', 'cortex-a72'], console: 'ttyAMA0' }
} as const

const shell = (script: string, ...args: readonly string[]) => execa('sh', ['-ec', script, 'sh', ...args])

/** Writes an archive of the services that labs fetch when they are opened. @param image the controllers' root file system */
const fetchServices = async (image: string, target: Target, file: string): Promise<void> => {
  const { stdout: installed } = await execa('unsquashfs', ['-cat', image, 'var/lib/dpkg/status'])
  const packages = ['keystone', 'prometheus', 'prometheus-alertmanager']
  const folder = join(debianCache, `packages-${target.architecture.debian}`)
  renameSync(await fetchPackages({ target, packages, installed, folder }, silentJob), file)
}

/**
 * The student's home. Without a network and with an emulated processor, four downloads and builds are done beforehand: the
 * packages and the build of the clone, the newer Node, the controllers' image, and the services that labs fetch.
 */
const makeHome = async (folder: string): Promise<void> => {
  const home = join(folder, 'home', 'student')
  const clone = join(home, 'quorate')
  const images = join(home, '.local/share/quorate/cache/images')
  const { build, hash } = await controllerImage(architecture)
  for (const path of [clone, images, join(home, '.ssh')]) mkdirSync(path, { recursive: true })
  await shell('cp -a "$1" "$2"', join(build.imagesFolder, hash), images)
  await fetchServices(join(images, hash, 'rootfs.squashfs'), build.target, join(home, 'services.tar'))
  await shell('tar -c -C "$1" --anchored --exclude=./.cache --exclude=./.git . | tar -x -C "$2"', rootFolder, clone)
  writeFileSync(join(clone, packages.stampFile), digestProduct(clone, { ...packages, madeFor: `linux-${processor}` }))
  const fetching = ['--force', '--no-save', '--no-package-lock', '--prefix', join(clone, '.cache/node', node.version)]
  const cached = [`${node.name}@${node.version}`, '--cache', join(home, 'npm-cache')]
  await execa('npm', ['install', ...cached, ...fetching])
  // Debian's npm asks for the short form of a package's description, which only this puts into the cache.
  await execa('npm', ['cache', 'add', ...cached])
  await shell(
    `ssh-keygen -q -t ed25519 -N '' -f "$1/key"; cp "$1/key.pub" "$2/.ssh/authorized_keys"
    chown -R 1000:1000 "$2"; mke2fs -q -t ext4 -L home -d "$1/home" "$1/home.raw" 10G; rm -r "$1/home"`,
    folder,
    home
  )
}

const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

/** A new machine that is off. Its user is `student`, with that word as the password for sudo. */
export const newHost = async (release: Release = 13) => {
  const qemu = `qemu-system-${architecture.engine}`
  const emulator = emulators[architecture.debian]
  const isForeign = processor !== process.arch
  await need({
    [qemu]: emulator.package,
    'qemu-img': 'qemu-utils',
    ssh: 'openssh-client',
    'apt-ftparchive': 'apt-utils'
  })
  if (isForeign) {
    const user = `qemu-${architecture.engine}`
    await need({ [`${user}-static`]: 'qemu-user-static', 'update-binfmts': 'binfmt-support', 'arch-test': 'arch-test' })
    await execa('update-binfmts', ['--enable', user], { reject: false })
  }
  const stock = join(debianCache, `host-${release}-${architecture.debian}`)
  mkdirSync(stock, { recursive: true })
  if (!existsSync(join(stock, 'root.raw')))
    await execa('sh', [
      join(import.meta.dirname, 'stock-debian.sh'),
      codeNames[release],
      architecture.debian,
      stock,
      ...(await sourcesOf(release))
    ])
  const folder = mkdtempSync(join(debianCache, 'run-'))
  const file = (name: string): string => join(folder, name)
  await execa('qemu-img', ['create', '-f', 'qcow2', '-F', 'raw', '-b', join(stock, 'root.raw'), file('root.qcow2')])
  await makeHome(folder)
  const port = await freePort()
  const speed = !isForeign && (await testKvm(runProgram)) ? ['-accel', 'kvm', '-cpu', 'host'] : emulator.options

  /** The arguments of ssh before the command. */
  const ssh = [
    ...['-F', 'none', '-i', file('key'), '-p', String(port)],
    ...['StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'BatchMode=yes', 'LogLevel=ERROR'].map(
      (one) => `-o${one}`
    ),
    'student@127.0.0.1'
  ]
  const run = (command: string, input = '') => execa('ssh', [...ssh, command], { reject: false, input })
  let running: ChildProcess | undefined

  const cutPower = async (): Promise<void> => {
    if (running?.kill('SIGKILL')) await once(running, 'exit')
    running = undefined
  }

  return {
    ssh,
    run,
    cutPower,
    /** @param kernelOptions added to its command line */
    boot: async (kernelOptions = ''): Promise<void> => {
      const options = [
        ...[...speed, '-smp', '2', '-m', '5120', '-nodefaults', '-display', 'none'],
        ...['-kernel', join(stock, 'vmlinuz'), '-initrd', join(stock, 'initrd')],
        // Under QEMU 7.2, a kernel that patches its own code at boot sometimes panics. It then boots again.
        ...['-append', `root=LABEL=root rw mitigations=off panic=1 console=${emulator.console} ${kernelOptions}`],
        ...[
          '-drive',
          `file=${file('root.qcow2')},if=virtio`,
          '-drive',
          `file=${file('home.raw')},format=raw,if=virtio`
        ],
        ...['-netdev', `user,id=net,restrict=on,hostfwd=tcp:127.0.0.1:${port}-:22`],
        ...['-device', 'virtio-net-pci,netdev=net,romfile=', '-device', 'virtio-rng-pci'],
        ...['-serial', `file:${file('console.log')}`, '-monitor', `unix:${file('monitor')},server,nowait`]
      ]
      // It ends with this process.
      running = spawn('setpriv', ['--pdeathsig', 'KILL', qemu, ...options], { stdio: ['ignore', 'ignore', 'inherit'] })
      const isUp = async () => (await execa('ssh', ['-oConnectTimeout=60', ...ssh, 'true'], { reject: false })).exitCode
      await vi.waitUntil(async () => (await isUp()) === 0, { timeout: timeout, interval: 3000 })
    },
    /** As a laptop sleeps: the processors stop for a moment, and afterwards the clock is an hour later. */
    sleep: async (): Promise<void> => {
      const monitor = connect(file('monitor')).resume()
      await once(monitor.end('stop\ncont\n'), 'close')
      await run("sudo -S date --set '+1 hour'", 'student\n')
    },
    remove: async (): Promise<void> => {
      await cutPower()
      rmSync(folder, { recursive: true })
    }
  }
}

export type TestHost = Awaited<ReturnType<typeof newHost>>
