import { orInVm } from '../vm.ts'

export interface FailedSelfTest {
  readonly failures: readonly { readonly part: keyof typeof parts; readonly detail: string }[]
  readonly units: readonly string[]
  /** The value is undefined if the kernel's log could not be read. */
  readonly denials?: readonly string[] | undefined
  readonly mend: 'apparmor' | 'nf_tables' | 'kernel' | 'veth' | 'wait' | 'unknown'
}

const parts = {
  boot: 'It does not finish its boot',
  journal: 'Its journal does not work',
  network: 'It gets no network address',
  sandbox: 'A service with a sandbox does not start or stop',
  filter: 'Its packet filter does not work',
  frames: 'It cannot filter ARP or whole frames'
} as const

const load = (module: string): string =>
  `The kernel lacks the module ${module}. Run: sudo modprobe ${module} (after an upgrade of the kernel, restart the machine first). Then repeat the command.`

export const switchOffCommand =
  'echo kernel.apparmor_restrict_unprivileged_unconfined=0 | sudo tee /etc/sysctl.d/61-quorate.conf | sudo sysctl -p -'

const switchOff = `A switch of AppArmor causes this. It keeps the programs of all users from choosing another AppArmor profile, so turning it off lowers a protection of the whole machine. If you accept that, run \`${switchOffCommand}\` on that machine, and repeat the command.`

export const apparmorSwitch = (p: { server?: string }): { message: string; fix: string } => ({
  message: `AppArmor on ${p.server === undefined ? 'this machine' : `the server ${p.server}`} denies signals between the processes of a container, so its systemd hangs.`,
  fix: p.server === undefined ? `${switchOff} Before that, stop the controllers: quorate down` : switchOff
})

export const switchedOnLater = {
  message:
    "AppArmor's restriction of profiles is on, and the self-test of the template has seen no effect of it. If an upgrade of the system has turned it on since, controllers hang while they boot.",
  fix: `Nothing to do while the controllers boot. Otherwise: ${switchOff}`
}

const mends = {
  apparmor: orInVm(switchOff),
  nf_tables: load('nf_tables'),
  kernel: orInVm(
    'The kernel lacks the families arp and netdev of nftables. In WSL, run wsl --update in PowerShell. Elsewhere, boot the standard kernel of your distribution. Then repeat the command.'
  ),
  veth: load('veth'),
  wait: 'No unit has failed, so this machine may only be very busy. Repeat the command.',
  unknown: orInVm('Please report this machine with the output of: quorate doctor --report')
} as const

export const templateNotWorking = ({
  failures,
  units,
  denials,
  mend
}: FailedSelfTest): { message: string; fix: string } => ({
  message: [
    'The template of the controllers does not work on this machine.',
    failures.map(({ part, detail }) => `${parts[part]}${detail && ` (${detail})`}.`).join(' '),
    ...(units.length > 0 ? [`Units: ${units.join(', ')}.`] : []),
    ...(denials?.length ? [`AppArmor denied: ${denials.join('; ')}.`] : []),
    ...(denials ? [] : ["Root on the engine's machine sees what AppArmor denied with `dmesg | grep DENIED`."])
  ].join(' '),
  fix: mends[mend] ?? mends.unknown
})
