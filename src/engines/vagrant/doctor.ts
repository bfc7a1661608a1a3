import { hideLogins } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { defaultRelease, type Release } from '../../base/release.ts'
import { formatGiB, gibibyte, rateSpace } from '../amounts.ts'
import type { CourseBox, DoctorFinding, DoctorFindingId } from '../engine.ts'
import type { Host } from '../host.ts'
import { findMissingPackages, installPackages } from '../install.ts'
import { hasOldKeyring } from '../lxd/requirements.ts'
import { markNeedsRoot } from '../user-rights.ts'
import { listMissingForBox, nameCourseBox } from './box.ts'
import { type BoxChoice, canBuildBox, findCourseBox, isProcessorTheReason } from './boxes.ts'
import { findObstacle, formatDetail, isEncodingFailure } from './failure.ts'
import { testKvm } from './hardware.ts'
import { getLibvirtUri } from './libvirt.ts'
import { findMachineFolder } from './virtualbox.ts'

/** Vagrant needs these programs for libvirt. The values are their packages in Debian. */
const libvirtPrograms = {
  libvirtd: 'libvirt-daemon-system',
  virsh: 'libvirt-clients',
  // libvirt needs these programs for its networks, but its package only recommends them.
  dnsmasq: 'dnsmasq-base',
  ip: 'iproute2',
  'qemu-system-x86_64': 'qemu-system-x86',
  'qemu-img': 'qemu-utils'
} as const satisfies Record<string, string>

/** The limits are in bytes, and `rateSpace` applies them. */
const limits = {
  /** The space holds three full disks, and about fifteen snapshots, which include the memory (docs/figures.md). */
  disk: { error: 8 * gibibyte, warn: 40 * gibibyte },
  /** Each of the three machines has 1.5 GiB. */
  memory: { error: 3 * gibibyte, warn: 5 * gibibyte }
} as const

/** The limits are in ms. Before its first answer, a new libvirtd asks QEMU what it can do, which can take long. */
const answerLimit = { running: 10_000, started: 90_000 } as const

/** @returns the version of the hypervisor, or why libvirt does not answer */
const askLibvirt = async (
  host: Host,
  state: keyof typeof answerLimit = 'running'
): Promise<{ readonly answers: boolean; readonly detail: string }> => {
  const result = await host.runProgram('virsh', ['--connect', getLibvirtUri(host.environment), 'version'], {
    environment: { LC_ALL: 'C.UTF-8' },
    limit: answerLimit[state]
  })
  if (result.kind !== 'ended') return { answers: false, detail: result.kind }
  if (result.exitCode !== 0) return { answers: false, detail: formatDetail(result.stderr) }
  return { answers: true, detail: formatDetail(/^Running hypervisor: (.+)$/m.exec(result.stdout)?.[1] ?? '') }
}

/** Lists the plug-ins of Vagrant. With a broken plug-in, every call of Vagrant fails. */
const askVagrant = async (host: Host): Promise<{ readonly works: boolean; readonly text: string }> => {
  // Windows reports a missing program as a failed program.
  if (host.platform === 'win32' && (await host.findProgram('vagrant')) === undefined) return { works: false, text: '' }
  const result = await host.runProgram('vagrant', ['plugin', 'list'], { limit: 60_000 })
  if (result.kind !== 'ended') return { works: false, text: '' }
  return { works: result.exitCode === 0, text: result.exitCode === 0 ? result.stdout : formatDetail(result.stderr) }
}

/** libvirt is the default on Linux. */
const wantsLibvirt = ({ platform, environment }: Host): boolean =>
  platform === 'linux' && (environment['VAGRANT_DEFAULT_PROVIDER'] || 'libvirt') === 'libvirt'

/** The Vagrant of HashiCorp's package has its own Ruby, and does not see the distribution's plug-ins. */
const isFromHashiCorp = (host: Host): Promise<boolean> => host.exists('/opt/vagrant/embedded')

/** Ubuntu has no package of Vagrant. Without package lists, apt knows no libvirt either, and may still try. */
const isPackaged = async ({ runProgram }: Host): Promise<boolean> => {
  const offered = await runProgram('apt-cache', ['madison', 'vagrant', 'libvirt-clients'])
  return offered.kind !== 'ended' || offered.stdout.trim() === '' || /^ *vagrant /m.test(offered.stdout)
}

/** On Linux, VirtualBox allows host-only networks outside its default range only if this file names them. */
const allowsLabNetworks = async ({ platform, readText }: Host): Promise<boolean> =>
  platform !== 'linux' ||
  /^\s*\*(?:.*\s)?(?:10\.|0\.0\.0\.0\/0)/m.test((await readText('/etc/vbox/networks.conf')) ?? '')

/** The doctor has to know these facts about boxes. */
export interface BoxSituation {
  /** Chooses the provider and the box. The function is called only if Vagrant works. */
  readonly choose: () => Promise<BoxChoice>
  /** The machines of a testbed exist already, and need no box any more. */
  readonly hasLab: boolean
  readonly boxes?: readonly CourseBox[]
  readonly release?: Release
}

const finding = (
  id: DoctorFindingId,
  level: DoctorFinding['level'],
  detail?: string,
  fixable = false
): DoctorFinding => ({ id, level, fixable, ...(detail === undefined ? {} : { detail }) })

/** Finds out whether there is a box, or what its build lacks. @param choice undefined if Vagrant has no provider */
const examineBox = async (
  host: Host,
  choice: BoxChoice | undefined,
  { hasLab, boxes = [], release = defaultRelease }: BoxSituation
): Promise<readonly DoctorFinding[]> => {
  if (choice?.isThere) return [finding('vagrant.box', 'ok', choice.box)]
  const ofCourse = findCourseBox(boxes, host, choice?.provider)
  if (ofCourse !== undefined && nameCourseBox(ofCourse.sha256) !== choice?.foreignBox)
    return [finding('vagrant.box', 'ok', hideLogins(ofCourse.url))]
  const level = hasLab ? 'warn' : 'error'
  if ((choice !== undefined && choice.box === undefined) || !(await canBuildBox(host)))
    return isProcessorTheReason(boxes, choice)
      ? [finding('vagrant.box-processor', level)]
      : [finding('vagrant.box-source', level, choice?.provider ?? 'Vagrant')]
  const missing = await listMissingForBox(host)
  return [
    ...((await hasOldKeyring(host, release)) ? [finding('lxd.keyring', level, String(release))] : []),
    ...(missing.length === 0 ? [] : [finding('vagrant.box-tools', level, missing.join(' '), !hasLab)]),
    ...(choice === undefined ? [] : [finding('vagrant.box', 'warn', choice.box)])
  ]
}

/** Finds what this machine has and lacks. Nothing is changed. */
export const examineVagrant = async (host: Host, situation: BoxSituation): Promise<readonly DoctorFinding[]> => {
  const hasApt = (await host.findProgram('apt-get')) !== undefined
  const [vagrant, ssh, memory] = [await askVagrant(host), await host.findProgram('ssh'), host.freeMemoryBytes()]
  if (!vagrant.works && isEncodingFailure.test(vagrant.text))
    return [finding('vagrant.encoding', 'error', vagrant.text)]
  const version = await host.runProgram('vagrant', ['--version'], { limit: 60_000 })
  // The choice fails if Vagrant has no suitable provider.
  const choosing = vagrant.works ? situation.choose() : undefined
  const choice = await choosing?.catch(() => undefined)
  const obstacle = await choosing?.then(() => undefined, findObstacle)
  const onVirtualBox = obstacle !== undefined || choice?.provider === 'virtualbox'
  const onLibvirt = choice === undefined ? !onVirtualBox && wantsLibvirt(host) : choice.provider === 'libvirt'
  const lacksPlugin = onLibvirt && vagrant.works && !vagrant.text.includes('vagrant-libvirt')
  const installsPlugin = lacksPlugin && (await isFromHashiCorp(host))
  const findings = [
    vagrant.works
      ? finding('vagrant.program', 'ok', version.kind === 'ended' ? formatDetail(version.stdout) : '')
      : finding(
          'vagrant.program',
          'error',
          vagrant.text,
          onLibvirt && hasApt && vagrant.text === '' && (await isPackaged(host))
        ),
    ...(installsPlugin ? [finding('vagrant.plugin', 'error')] : []),
    // A missing plug-in explains a missing provider, so one finding is enough.
    ...(vagrant.works && !installsPlugin
      ? [
          finding(
            obstacle ?? 'vagrant.provider',
            choice === undefined ? 'error' : 'ok',
            choice?.provider,
            onLibvirt && hasApt
          )
        ]
      : []),
    ssh === undefined ? finding('vagrant.ssh', 'error') : finding('vagrant.ssh', 'ok')
  ]
  if (onLibvirt) {
    const missing = [
      ...((await isPackaged(host)) ? await findMissingPackages(host, { vagrant: 'vagrant' }) : []),
      ...(await findMissingPackages(host, libvirtPrograms)),
      ...(lacksPlugin && !installsPlugin ? ['vagrant-libvirt'] : [])
    ]
    const libvirt = await askLibvirt(host)
    findings.push(
      missing.length === 0
        ? finding('vagrant.packages', 'ok')
        : finding('vagrant.packages', 'error', missing.join(' '), hasApt),
      finding('vagrant.libvirt', libvirt.answers ? 'ok' : 'error', libvirt.detail, !libvirt.answers),
      finding('vagrant.hardware', (await testKvm(host.runProgram)) ? 'ok' : 'warn')
    )
  }
  findings.push(...(await examineBox(host, choice, situation)))
  if (onVirtualBox && !(await allowsLabNetworks(host))) findings.push(finding('vagrant.range', 'error'))
  const folder = onVirtualBox ? await findMachineFolder(host) : undefined
  const disk = await host.freeDiskBytes(folder ?? (onLibvirt ? '/var/lib' : '.'))
  return [
    ...markNeedsRoot(host, findings),
    finding('vagrant.disk', rateSpace(disk, limits.disk), formatGiB(disk)),
    finding('vagrant.memory', rateSpace(memory, limits.memory), formatGiB(memory))
  ]
}

/** Installs what libvirt and the build of a box need, and starts libvirt. Other providers have their own installers. */
export const fixVagrant = async (host: Host, situation: BoxSituation, job: Job): Promise<void> => {
  const findings = await examineVagrant(host, situation)
  const wanted = findings.flatMap(({ id, level, detail = '', fixable }) => {
    if (level !== 'error') return []
    if (id === 'vagrant.program') return fixable ? ['vagrant', 'vagrant-libvirt'] : []
    return id === 'vagrant.packages' || id === 'vagrant.box-tools' ? detail.split(' ') : []
  })
  const isDown = findings.some(({ id, level }) => id === 'vagrant.libvirt' && level === 'error')
  if (host.user !== 'root' && (wanted.length > 0 || isDown))
    throw environmentError('root-needed', { command: 'quorate doctor --engine vagrant --fix' })
  if (wanted.length > 0) await installPackages(host, [...new Set(wanted)], job)
  if (!isDown || (await askLibvirt(host)).answers) return
  job.report({ step: 'start-daemon' })
  const hasSystemd = await host.exists('/run/systemd/system')
  const commands = hasSystemd
    ? [['systemctl', 'enable', '--now', 'libvirtd.service']]
    : // Both move to the background by themselves.
      [
        ['virtlogd', '--daemon'],
        ['libvirtd', '--daemon']
      ]
  for (const [file, ...args] of commands) if (file !== undefined) await host.runProgram(file, args)
  const { answers, detail } = await askLibvirt(host, 'started')
  if (!answers) throw environmentError('vagrant-libvirt-down', { detail })
}
