import { orInVm } from '../vm.ts'
import { buildObstacle } from './build-obstacles.ts'
import { disk, finding } from './finding.ts'
import { switchedOnLater } from './self-test.ts'

const switchedOff = ({ detail }: { detail: string }): { message: string } => ({
  message: `This machine denies parts of systemd's sandbox in containers, so services in the controllers run without: ${detail}.`
})

export const lxd = {
  setup: {
    machines: 'containers',
    start: 'Start the engine, and create what Quorate needs there: a project and a storage pool of its own.',
    image: (p: { download: string; disk: string; from: string | undefined }) =>
      `Build the image of a controller, one to three minutes: ${p.download} to download from ${p.from || 'the Debian mirror of this machine (a public one if it has none)'}, ${p.disk} on disk.`
  },
  findings: {
    'lxd.platform': finding(
      ({ detail }) => ({ message: `This machine can run containers (${detail}).` }),
      ({ detail }) => ({
        message: `Containers need Linux on a 64-bit Intel, AMD or ARM processor; this machine is ${detail}.`,
        fix: 'On Windows and macOS, leave out --engine: Quorate then makes a Linux virtual machine. Or use: quorate --engine vagrant'
      })
    ),
    'lxd.rights': finding(
      () => ({ message: 'Root may create containers here.' }),
      () => ({
        message:
          'Quorate runs in a container or a sandbox in which not even root may create namespaces and networks. The controllers need both.',
        fix: 'Run Quorate on the computer itself, or in a virtual machine. A container works only if it is privileged (docker run --privileged), which gives it the power of root on its host.'
      })
    ),
    'desk.gate': finding(
      () => ({ message: 'This is a desk of a class, and it reaches its controllers.' }),
      ({ detail }) => ({
        message: `This desk does not reach its controllers (${detail}).`,
        fix: 'Only your instructor can mend that. Raise your hand: quorate ask'
      })
    ),
    'lxd.packages': finding(
      () => ({ message: 'The programs that the engine needs are installed.' }),
      ({ detail }) => ({
        message: `Programs that the engine needs are missing. Their packages: ${detail}`,
        fix: 'Run: quorate doctor --fix'
      })
    ),
    'lxd.daemon': finding(
      ({ detail }) => ({ message: `The engine runs: ${detail}.` }),
      ({ detail }) => ({
        message: `The engine ${detail} does not run.`,
        fix: 'Run: quorate doctor --fix'
      })
    ),
    'lxd.permission': finding(
      () => ({ message: 'You may use the engine.' }),
      ({ detail }) => ({
        message: `The engine runs, but you are not a member of the group ${detail}, whose members may use it.`,
        fix: 'Run: quorate doctor --fix, which adds you. Members of that group can do on this machine what root can.'
      })
    ),
    'lxd.project': finding(
      () => ({ message: 'The engine has a project for Quorate.' }),
      () => ({
        message: 'The engine has no project for Quorate yet.',
        fix: 'Nothing to do: `quorate up` makes it. So does: quorate doctor --fix'
      })
    ),
    'lxd.pool': finding(
      ({ detail }) => ({ message: `The storage pool for the controllers is there (${detail}).` }),
      () => ({
        message: 'There is no storage pool for the controllers yet.',
        fix: 'Nothing to do: `quorate up` makes it. So does: quorate doctor --fix'
      })
    ),
    'lxd.pool-size': finding(
      () => ({ message: 'The storage pool is as large as the disk allows.' }),
      ({ detail }) => ({
        message: `The storage pool can grow to ${detail}, and then holds more learners.`,
        fix: 'Its contents stay, and controllers keep running. Run: quorate doctor --fix'
      })
    ),
    'lxd.lxcfs': finding(
      () => ({ message: 'Controllers see their own memory and processors.' }),
      () => ({
        message: "lxcfs does not run: controllers see this machine's memory and processors instead of their own.",
        fix: 'Run: quorate doctor --fix. Running controllers see them after a restart.'
      })
    ),
    'lxd.watchers': finding(
      ({ detail }) => ({ message: `Enough inotify instances are allowed for the controllers (${detail}).` }),
      ({ detail }) => ({
        message: `Only ${detail} inotify instances are allowed, which all controllers on this machine share: further controllers would come up without addresses.`,
        fix: 'Run: quorate doctor --fix, which raises fs.inotify.max_user_instances for now and for later starts.'
      })
    ),
    'lxd.keys': finding(
      ({ detail }) => ({ message: `The kernel's quota of keys is enough for the controllers (${detail}).` }),
      ({ detail }) => ({
        message: `The kernel's quota of keys (${detail}), which all controllers on this machine share, is too low: mounts such as /tmp may fail when a controller boots.`,
        fix: 'Run: quorate doctor --fix, which raises kernel.keys.maxkeys or maxbytes for now and for later starts.'
      })
    ),
    'lxd.buffers': finding(
      ({ detail }) => ({ message: `The kernel's limit for socket buffers is enough for Corosync (${detail}).` }),
      ({ detail }) => ({
        message: `The kernel's limit for socket buffers (${detail}) is too low: Corosync does not start on the controllers.`,
        fix: 'Run: quorate doctor --fix, which raises net.core.rmem_max and wmem_max for now and for later starts.'
      })
    ),
    'lxd.outer-limits': finding(
      () => ({ message: 'The limits of the kernel are enough for the controllers.' }),
      ({ detail }) => ({
        message:
          'Some limits of the kernel are too low for Corosync or for the controllers, and this container may not raise them.',
        fix: `Run this as root on the computer that hosts the container: ${detail}`
      })
    ),
    'lxd.image-tools': finding(
      () => ({ message: 'The programs that build the controller image are installed.' }),
      ({ detail }) => ({
        message: `Programs that build the controller image are missing. Their packages: ${detail}`,
        fix: 'Run: quorate doctor --fix'
      })
    ),
    'lxd.keyring': finding(
      ({ detail }) => ({ message: `This system has the keys that verify Debian ${detail}.` }),
      ({ detail }) => ({
        message: `The package debian-archive-keyring of this system is too old to verify Debian ${detail}, from which the controllers are built.`,
        fix: orInVm('Install the updates of your system. Ubuntu has the keys from 24.04 on, and Linux Mint from 22 on.')
      })
    ),
    'lxd.builder': finding(
      () => ({ message: 'You may build the controller image.' }),
      ({ detail }) => buildObstacle(detail)
    ),
    'lxd.mirror': {
      ok: ({ detail }: { detail: string }) => ({
        message: `The packages of the controller image come from the Debian mirror ${detail}.`
      }),
      warn: (_: { detail: string }) => ({
        message:
          "This machine has no Debian mirror: the packages of the controller image come from Debian's public mirror.",
        fix: 'Nothing to do if it can be reached. Otherwise name a mirror: quorate --mirror URL'
      }),
      error: (_: { detail: string }) => ({
        message: 'apt cannot read the package sources of this machine, from which the controller image is built.',
        fix: 'Run `apt-get update` as root and fix the errors that it reports.'
      })
    },
    'lxd.image': finding(
      () => ({ message: 'The controller image and its template are ready.' }),
      () => ({
        message: 'There is no controller image of this version of Quorate yet.',
        fix: 'Nothing to do: controllers that exist go on without it. For new controllers, `quorate up` builds it, which takes one to three minutes and a network.'
      })
    ),
    'lxd.self-test': finding(
      () => ({ message: 'The template has shown that its journal, network, sandboxed units and packet filter work.' }),
      ({ detail }) => ({
        message: `The template failed its last self-test: ${detail}`,
        fix: '`quorate up` tests it again, and says what to do.'
      })
    ),
    'lxd.units': finding(
      () => ({ message: 'No unit of the template has failed.' }),
      ({ detail }) => ({
        message: `The template works, but some of its units fail on this machine: ${detail}`,
        fix: 'Nothing to do while the labs work. If one does not, report it with the output of: quorate doctor --report'
      })
    ),
    'lxd.sandbox': finding(switchedOff, (p) => ({
      ...switchedOff(p),
      fix: 'Nothing to do: the labs work without them.'
    })),
    'lxd.apparmor': finding(
      () => ({ message: 'The template suits AppArmor on this machine.' }),
      () => switchedOnLater
    ),
    'lxd.disk': disk('8 GiB'),
    'lxd.memory': finding(
      ({ detail }) => ({ message: `${detail} of memory are free.` }),
      ({ detail }) => ({
        message: `Only ${detail} of memory are free; three controllers with every service of the course take 2 to 3 GiB.`,
        fix: 'Close other programs. A computer with less than 4 GB is too small: use a larger one, or ask your instructor for a seat in a class.'
      })
    )
  }
} as const
