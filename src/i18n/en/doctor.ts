import { otherWays } from './downloads.ts'
import { buildObstacle } from './engines/build-obstacles.ts'
import { hostFindings } from './engines/host.ts'
import { lxd } from './engines/lxd.ts'
import { apparmorSwitch, templateNotWorking } from './engines/self-test.ts'
import { vagrant } from './engines/vagrant.ts'
import { orInVm } from './vm.ts'

export const doctor = {
  findings: { ...lxd.findings, ...vagrant.findings, ...hostFindings }
} as const

export const doctorErrors = {
  'image-tool-missing': (p: { program: string }) => ({
    message: `The program ${p.program}, with which the controller image is built, is not installed.`,
    fix: 'Run: quorate doctor --fix'
  }),
  'image-build-failed': (p: { program: string; detail: string }) => ({
    message: `The controller image could not be built: ${p.program} failed (${p.detail}).`,
    fix: `Repeat the command: the packages that were downloaded are kept. ${otherWays}`
  }),
  'image-not-as-user': (p: { obstacle: string }) => buildObstacle(p.obstacle),
  'image-mirror-lacks': (p: { detail: string }) => ({
    message: `The controller image could not be built: the mirror lacks parts of the controllers' release of Debian (${p.detail}).`,
    fix: 'The mirror may be in the middle of an update: repeat the command later. If it fails again, name a mirror that has both /debian and /debian-security: quorate --mirror URL'
  }),
  'image-not-signed': (p: { detail: string }) => ({
    message: `The controller image was not built, because Debian's signature on the package lists could not be verified (${p.detail}).`,
    fix: 'If this network has a login page, log in first. `quorate doctor` says whether the keys of this machine are too old. Otherwise name another mirror: quorate --mirror URL'
  }),
  'mirror-invalid': (p: { mirror: string }) => ({
    message: `"${p.mirror}" is not the address of a mirror, or it has a password.`,
    fix: 'In --mirror or QUORATE_MIRROR, name the folder of Debian on the mirror, such as https://mirror.example/debian. A password belongs into /etc/apt/auth.conf.'
  }),
  'apt-failed': (p: { command: string; detail: string }) => ({
    message: `The package sources of this machine could not be read: ${p.command} failed (${p.detail}).`,
    fix: 'Run `apt-get update` as root and fix the errors that it reports, then repeat the command.'
  }),
  'image-no-space': (p: { folder: string; needed: number }) => ({
    message: `There is not enough space in ${p.folder} to build the controller image: it takes ${p.needed} MiB.`,
    fix: 'Free some space there, or name a folder on another disk in QUORATE_HOME, then repeat the command.'
  }),
  'name-taken': (p: { name: string }) => ({
    message: `The engine already has something named ${p.name} that Quorate did not make.`,
    fix: 'Nothing was changed. Rename or remove it on the engine, then repeat the command.'
  }),
  'apparmor-switch': apparmorSwitch,
  'template-not-working': templateNotWorking,
  'template-not-settled': (p: { detail: string }) => ({
    message: `The template of the controllers could not read its package archive: ${p.detail}`,
    fix: 'Repeat the command: the template is made anew.'
  }),
  'platform-unsupported': (p: { platform: string }) => ({
    message: `Containers need Linux on a 64-bit Intel, AMD or ARM processor; this machine is ${p.platform}.`,
    fix: 'Use a Linux machine, or a Linux virtual machine on this one.'
  }),
  'machine-unfit': (p: { reasons: string; fixes: readonly string[] }) => ({
    message: `Nothing was installed. ${p.reasons}`,
    fix: `${p.fixes.map((fix) => fix.replace(/\.?$/, '.')).join(' ')} Lessons and questions work without controllers: quorate learn`
  }),
  'engine-group': (p: { group: string }) => ({
    message: `The engine runs, but you are not a member of the group ${p.group}, whose members may use it.`,
    fix: 'Run: quorate doctor --fix, which adds you. Then repeat the command.'
  }),
  'root-needed': (p: { command: string }) => ({
    message: 'The part of the setup that needs root was not done.',
    fix: `Try again, or let an administrator run this once as root: ${p.command}`
  }),
  'user-not-admitted': (p: { user: string; group: string; detail: string }) => ({
    message: `The user ${p.user} could not be added to the group ${p.group}: ${p.detail}`,
    fix: `Check the name of the user. If a directory service keeps your users, its administrator has to add this one to ${p.group}.`
  }),
  'user-without-fix': (_: object) => ({
    message: '--user changes this machine, so it needs --fix.',
    fix: 'Run as root: quorate doctor --fix --user NAME'
  }),
  'no-package-manager': (p: { packages: string }) => ({
    message: `This machine has no apt-get, so that Quorate cannot install the missing packages: ${p.packages}.`,
    fix: orInVm(
      'Install the programs of these Debian packages in the way of your distribution, then repeat the command.'
    )
  }),
  'packages-not-installed': (p: { packages: string; detail: string }) => ({
    message: `apt-get could not install ${p.packages}: ${p.detail}`,
    fix: `${otherWays} For other errors, run as root: apt-get install ${p.packages}, fix what it reports, then repeat the command.`
  }),
  'daemon-not-starting': (p: { name: string; folder: string }) => ({
    message: `The engine ${p.name} was started but does not answer in time.`,
    fix: `See its logs in ${p.folder} for the reason. Then run: quorate doctor --fix`
  })
} as const
