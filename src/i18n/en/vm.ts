import { otherWays } from './downloads.ts'

type Kind = 'lima' | 'wsl'

const names = { lima: 'Lima', wsl: 'WSL' } as const

const reasons = {
  'no-linux': 'The controllers need Linux, so Quorate runs',
  'no-apt': 'The controllers are built with the tools of Debian, and this Linux has no apt. So Quorate runs',
  asked: 'As QUORATE_VM asks, Quorate runs'
} as const

/** Adds the virtual machine to the advice of an error or a finding, as the way out where containers cannot work. */
export const orInVm = (fix: string): string =>
  `${fix.replace(/\.$/, '')}. Or let Quorate run in one virtual machine with Debian 13: QUORATE_VM=lima quorate up`

export const vm = {
  plan: (
    kind: Kind,
    reason: 'no-linux' | 'no-apt' | 'asked'
  ) => `${reasons[reason]} in one virtual machine on this computer. It will:
  1 Make a machine named quorate. It has Debian 13, which ${names[kind]} downloads.
  2 Install Node, Quorate and the engine Incus in it.
  3 Build the image of a controller, and start three controllers as containers in that machine.
That downloads about 1 GB, and takes up to 12 GB of disk and 6 GB of memory. Each call is shown before it is made.`,
  question: 'Do that now?',
  declined:
    'Nothing was changed. Lessons can be read without controllers: quorate labs. Three separate virtual machines: quorate --engine vagrant',
  absent: (p: { kind: Kind; version: string }) => ({
    message: `${names[p.kind]} ${p.version} is installed. The virtual machine for the controllers is not made yet.`,
    fix: 'Run: quorate up'
  }),
  labIsHere:
    'This computer has controllers of its own, so the command runs here. To move into the virtual machine, first run: quorate destroy. Your progress is kept.',
  lowDisk: (p: { folder: string; free: number }) =>
    `Only ${p.free} GB are free on the disk of ${p.folder}. Free some space now: if it gets full, the virtual machine may not start again, and your progress is in there.`,
  localProxy:
    'Your proxy has a loopback address, which WSL cannot reach, so WSL downloads without it. To use it, write the lines [wsl2] and networkingMode=mirrored into the file .wslconfig in your Windows user folder (this needs Windows 11). Then run: quorate down, and in PowerShell: wsl --shutdown',
  notForClasses: 'Other computers cannot reach this machine. For a class, run Quorate on one of its servers.',
  removeQuestion:
    'Remove the virtual machine, with all files in it, the controllers and their snapshots? Your progress and the recordings of drills are copied out first. Labs and exams are graded on the controllers, so hand them in before.',
  done: {
    stopped: 'The virtual machine is stopped. To go on: quorate up',
    absent: 'The virtual machine is removed. Your progress is kept, and goes into the next one.'
  }
} as const

const withoutMachine = 'Lessons and questions work without controllers: quorate read LAB, quorate quiz LAB'

export const vmErrors = {
  'vm-manager-missing': (p: { kind: Kind; leastVersion: string; version: string | undefined; platform: string }) => ({
    message: `The controllers run in a virtual machine with Debian, which needs ${names[p.kind]} ${p.leastVersion} or newer. This computer has ${p.version ?? 'none'}.`,
    fix: `${
      p.kind === 'wsl'
        ? `In PowerShell as administrator, run: ${p.version ? 'wsl --update' : 'wsl --install --no-distribution'}. Restart Windows if it asks for that.`
        : p.platform === 'linux'
          ? 'Install QEMU (Fedora: sudo dnf install qemu-kvm qemu-img; Arch: sudo pacman -S qemu-base; openSUSE: sudo zypper install qemu qemu-tools; Debian and Ubuntu: sudo apt install qemu-system qemu-utils). Get Lima from your distribution, or unpack its release as https://lima-vm.io/docs/installation/ shows.'
          : 'Run: brew install lima (or see https://lima-vm.io).'
    } Then repeat the command. If you have Vagrant: quorate --engine vagrant`
  }),
  'vm-manager-gone': (p: { kind: Kind; file: string }) => ({
    message: `Your controllers and your progress are in a virtual machine of ${names[p.kind]}, which is not found on this computer.`,
    fix: `Install ${names[p.kind]} again, or add its folder to PATH. If you have removed that machine yourself, delete ${p.file}`
  }),
  'vm-memory-small': (p: { memory: number; needed: number }) => ({
    message: `This computer has ${p.memory} GB of memory. With the virtual machine for the controllers, it needs at least ${p.needed} GB.`,
    fix: `Use a larger computer, or ask your instructor for a seat in a class. ${withoutMachine}`
  }),
  'vm-disk-small': (p: { folder: string; free: number; needed: number }) => ({
    message: `Only ${p.free} GB are free on the disk of ${p.folder}, and the virtual machine needs up to ${p.needed} GB there.`,
    fix: `Free some space, then repeat the command. ${withoutMachine}`
  }),
  'vm-not-created': (p: { kind: Kind; call: string }) => ({
    message: `The virtual machine was not made, for the reason that this call has printed above: ${p.call}`,
    fix:
      p.kind === 'lima'
        ? 'Lima needs cloud.debian.org, and on Linux also QEMU and access to /dev/kvm. Check these, then repeat the command.'
        : 'WSL needs raw.githubusercontent.com and salsa.debian.org. If your network blocks one of them, get the file of Debian for WSL from https://salsa.debian.org/debian/WSL, or from somebody who reaches it, and run: wsl --install --from-file FILE.wsl --no-launch --name quorate. Then repeat the command.'
  }),
  'vm-holds-class': (p: { kind: Kind; folder: string }) => ({
    message: `The virtual machine was not removed, because it holds a class in ${p.folder}, with the key to the servers and the work of the learners.`,
    fix: `Copy that folder out: ${p.kind === 'lima' ? `limactl copy --recursive "quorate:${p.folder}" .` : `the Explorer shows the machine as \\\\wsl.localhost\\quorate.`} Then delete it in quorate vm shell, and repeat the command.`
  }),
  'class-needs-apt': (_: object) => ({
    message: 'A class is made on Debian or a relative of it, which builds the image for the servers.',
    fix: 'Install Quorate on one of the servers, and run the commands of the class there, over ssh.'
  }),
  'vm-call-failed': (p: { call: string; reason?: string }) => ({
    message: p.reason
      ? `The call ${p.call} failed: ${p.reason}`
      : `This call failed, for the reason that it has printed above: ${p.call}`,
    fix: `Check the network and the free disk, then repeat the command: it continues where it stopped. ${otherWays}`
  }),
  'vm-not-made': (_: object) => ({
    message: 'The virtual machine is not there, although the call that makes it has ended well.',
    fix: 'If WSL has asked for a restart above, restart Windows. Then repeat the command.'
  }),
  'vm-progress-kept': (p: { call: string }) => ({
    message: 'Your progress could not be copied out of the virtual machine, so the machine was not removed.',
    fix: `Repeat the command. To remove the machine together with your progress: ${p.call}`
  }),
  'vm-absent': (_: object) => ({ message: 'There is no virtual machine yet.', fix: 'Run: quorate up' }),
  'vm-on-linux': (_: object) => ({
    message: 'On this computer, Quorate runs in no virtual machine of its own.',
    fix: 'To stop the controllers: quorate down. To remove them: quorate destroy'
  })
} as const
