import { disk, finding } from './finding.ts'

const boxWays =
  'If your instructor has given you a course or a box, use it: quorate course use FOLDER, or quorate up --box FILE-OR-URL. Otherwise leave out --engine: Quorate then uses containers, which need neither Vagrant nor a box. On Windows they run in WSL, and on a Mac in Lima. An instructor makes a box for Intel and AMD processors on Debian or Ubuntu: quorate box build --provider virtualbox'

const allowRange =
  "Add the line «* 10.0.0.0/8 192.168.56.0/21» to /etc/vbox/networks.conf, then repeat the command. The second range is VirtualBox's default. Other projects may use it, and VirtualBox allows it by itself only while there is no such file."

const encoding = (p: { detail: string }): { message: string; fix: string } => ({
  message: `Vagrant cannot handle letters outside ASCII in a path, such as a Chinese user name of Windows: ${p.detail}`,
  fix: 'Run: setx VAGRANT_HOME C:\\vagrant-home, and: setx QUORATE_HOME C:\\quorate. To keep your progress, move the files of %LOCALAPPDATA%\\quorate\\Data there. Also give VirtualBox such a folder for its machines, in its preferences. Then open a new terminal, and repeat the command.'
})

const tooOld = (_: object): { message: string; fix: string } => ({
  message: 'VirtualBox is installed, but this Vagrant is too old for that version of VirtualBox.',
  fix: "Install the newest Vagrant from HashiCorp (https://www.vagrantup.com). VirtualBox 7.2 needs Vagrant 2.4.9 or later; Debian's Vagrant knows VirtualBox only up to 7.0. Or leave out --engine: containers need no Vagrant."
})

const noModule = (_: object): { message: string; fix: string } => ({
  message:
    'VirtualBox is installed, but its kernel module vboxdrv is not loaded, so VirtualBox cannot start a machine.',
  fix: "Run: sudo modprobe vboxdrv. If the module is missing, install the headers of your kernel, and then the package virtualbox-dkms; with Oracle's package, run sudo /sbin/vboxconfig instead. With Secure Boot, the module has to be signed. Or leave out --engine: containers need no VirtualBox."
})

const otherProcessor = (_: object): { message: string; fix: string } => ({
  message:
    'The box for the controllers is made for another processor. Intel and AMD processors need a box for amd64; Apple silicon and other ARM processors need a box for arm64.',
  fix: 'If quorate up has begun to create controllers, run quorate destroy first. Then run quorate up without --engine and --box: Quorate uses containers, which need no box. Or ask your instructor for a box for your processor.'
})

export const vagrant = {
  setup: {
    machines: 'virtual machines',
    start: 'Start libvirt, on which the virtual machines run.',
    image: (p: { download: string; disk: string; from: string | undefined }) =>
      `Build the box for the machines from Debian's packages, a few minutes: about ${p.download} to download, ${p.disk} on disk.`
  },
  findings: {
    'vagrant.program': finding(
      ({ detail }) => ({ message: `Vagrant is installed: ${detail}.` }),
      ({ detail }) => ({
        message: detail === '' ? 'Vagrant is not installed.' : `Vagrant does not work: ${detail}`,
        fix: 'On Debian, run: quorate doctor --engine vagrant --fix. Elsewhere, also on Ubuntu, install it from HashiCorp. A broken plug-in: vagrant plugin repair'
      })
    ),
    'vagrant.encoding': finding(() => ({ message: 'Vagrant can read its folders.' }), encoding),
    'vagrant.packages': finding(
      () => ({ message: 'The programs that virtual machines need are installed.' }),
      ({ detail }) => ({
        message: `Programs that virtual machines need are missing. Their packages: ${detail}`,
        fix: 'Run: quorate doctor --engine vagrant --fix'
      })
    ),
    'vagrant.provider': finding(
      ({ detail }) => ({ message: `Vagrant runs the machines on ${detail}.` }),
      () => ({
        message: 'Vagrant has no provider here that can run three machines with the networks that controllers need.',
        fix: 'Install libvirt (quorate doctor --engine vagrant --fix) or VirtualBox. If you have set VAGRANT_DEFAULT_PROVIDER, check its value.'
      })
    ),
    'vagrant.too-old': finding(() => ({ message: 'Vagrant knows this version of VirtualBox.' }), tooOld),
    'vagrant.module': finding(() => ({ message: 'The kernel module of VirtualBox is loaded.' }), noModule),
    'vagrant.plugin': finding(
      () => ({ message: 'Vagrant has its plug-in for libvirt.' }),
      () => ({
        message:
          "This Vagrant comes from HashiCorp's package and has no plug-in for libvirt. The distribution's plug-in does not work with it.",
        fix: 'Install the packages build-essential and libvirt-dev, then run without sudo: vagrant plugin install vagrant-libvirt'
      })
    ),
    'vagrant.ssh': finding(
      () => ({ message: 'There is an ssh client.' }),
      () => ({
        message: 'There is no ssh client. Quorate needs one to work in the machines.',
        fix: 'Install OpenSSH; on Windows: Settings, Optional features, OpenSSH Client.'
      })
    ),
    'vagrant.libvirt': finding(
      ({ detail }) => ({ message: `libvirt answers: ${detail}.` }),
      ({ detail }) => ({
        message: `libvirt does not answer: ${detail}`,
        fix: 'Run: quorate doctor --engine vagrant --fix, which starts libvirt and adds you to its group.'
      })
    ),
    'vagrant.hardware': finding(
      () => ({ message: 'The processor runs virtual machines itself (KVM).' }),
      () => ({
        message:
          'The processor cannot run virtual machines here (KVM does not work): they are emulated, about ten times slower.',
        fix: 'Switch on virtualisation in the firmware (VT-x, AMD-V, SVM), or accept the speed: Quorate extends its time limits.'
      })
    ),
    'vagrant.box-tools': finding(
      () => ({ message: 'The programs that build a box are installed.' }),
      ({ detail }) => ({
        message: `Programs that build a box are missing. Their packages: ${detail}`,
        fix: 'Only new controllers need them. Run: quorate doctor --engine vagrant --fix'
      })
    ),
    'vagrant.box': finding(
      ({ detail }) => ({ message: `The box for the controllers is ${detail}.` }),
      ({ detail }) => ({
        message: `The box for new controllers, ${detail}, is not in Vagrant yet.`,
        fix: 'Controllers that exist go on without it. For new controllers, quorate up builds it.'
      })
    ),
    'vagrant.box-source': finding(
      () => ({ message: 'This machine can build a box.' }),
      ({ detail }) => ({
        message: `New controllers need a box for ${detail}, and this machine cannot build one.`,
        fix: boxWays
      })
    ),
    'vagrant.box-processor': finding(() => ({ message: 'The box is made for this processor.' }), otherProcessor),
    'vagrant.range': finding(
      () => ({ message: 'VirtualBox allows the addresses of the controllers.' }),
      () => ({ message: 'VirtualBox does not allow the addresses of the controllers.', fix: allowRange })
    ),
    'vagrant.disk': disk('40 GiB'),
    'vagrant.memory': finding(
      ({ detail }) => ({ message: `${detail} of memory are free.` }),
      ({ detail }) => ({
        message: `Only ${detail} of memory are free; three machines take up to 4.5 GiB.`,
        fix: 'Close other programs. Or leave out --engine: containers need less memory.'
      })
    )
  },
  errors: {
    'vagrant-missing': (_: object) => ({
      message: 'Vagrant is not installed on this machine.',
      fix: 'Install it (https://www.vagrantup.com, or the package vagrant of your distribution), then run: quorate doctor --engine vagrant'
    }),
    'vagrant-plugin': (p: { detail: string }) => ({
      message: `Vagrant does not work, because of one of its plug-ins: ${p.detail}`,
      fix: 'Run: vagrant plugin repair. If that does not help: vagrant plugin expunge --reinstall'
    }),
    'vagrant-no-provider': (p: { detail: string }) => ({
      message: `Vagrant has no provider for virtual machines here: ${p.detail}`,
      fix: 'Install libvirt (quorate doctor --engine vagrant --fix) or VirtualBox, and check the value of VAGRANT_DEFAULT_PROVIDER if you have set it.'
    }),
    'vagrant-virtualisation': (p: { detail: string }) => ({
      message: `The processor does not run virtual machines: ${p.detail}`,
      fix: 'Switch on virtualisation in the firmware of this machine (VT-x, AMD-V or SVM). On Windows, Hyper-V may hold it for itself.'
    }),
    'vagrant-kvm-loaded': (p: { detail: string }) => ({
      message: `VirtualBox cannot use the processor while the KVM of Linux holds it: ${p.detail}`,
      fix: 'Stop other virtual machines, and run: sudo modprobe -r kvm_intel kvm_amd. That lasts until the next boot; a newer VirtualBox does not need it. Or use libvirt, or leave out --engine.'
    }),
    'vagrant-encoding': encoding,
    'vagrant-too-old': tooOld,
    'vagrant-module': noModule,
    'box-processor': otherProcessor,
    'vagrant-range': (p: { detail: string }) => ({
      message: `VirtualBox does not allow the addresses of the controllers: ${p.detail}`,
      fix: allowRange
    }),
    'vagrant-box': (p: { detail: string }) => ({
      message: `The box for the controllers cannot be used: ${p.detail}`,
      fix: boxWays
    }),
    'box-needed': (p: { provider: string; release: number }) => ({
      message: `New controllers need a box with Debian ${p.release} for ${p.provider}, and this machine cannot build one.`,
      fix: boxWays
    }),
    'box-not-as-user': (p: { provider: string; release: number }) => ({
      message: 'Only root can build a box on this machine, because users may not create the namespaces for it.',
      fix: `Run as root: quorate box build --provider ${p.provider} --release ${p.release} --out /var/tmp/quorate.box. Then, as yourself: quorate up --release ${p.release} --box /var/tmp/quorate.box`
    }),
    'vagrant-other-machine': (p: { node: string }) => ({
      message: `Another machine answers where Vagrant expects ${p.node}. Nothing was run on it.`,
      fix: `Start the machines again: quorate down, then quorate up. If you have changed the hardware addresses of ${p.node}, restore a snapshot.`
    }),
    'box-not-added': (p: { source: string; detail: string }) => ({
      message: `Vagrant could not take the box ${p.source}: ${p.detail}`,
      fix: 'Check the file, URL or name, and that the box is made for your provider and processor. A server has to send a metadata.json as application/json. A name needs a catalogue in VAGRANT_SERVER_URL, because HashiCorp has announced the end of its public one. An instructor makes a file with: quorate box build --provider virtualbox'
    }),
    'vagrant-locked': (p: { detail: string }) => ({
      message: `Another Vagrant process is working on this controller: ${p.detail}`,
      fix: 'Wait until it has ended, then repeat the command.'
    }),
    'vagrant-version': (p: { detail: string }) => ({
      message: `This version of Vagrant or of its provider does not work: ${p.detail}`,
      fix: 'Install a newer Vagrant (2.3 or later; 2.4.9 or later for VirtualBox 7.2) and a provider that it supports.'
    }),
    'vagrant-name-taken': (p: { detail: string }) => ({
      message: `The name or the addresses of the controllers are already in use on this machine: ${p.detail}`,
      fix: 'Nothing was changed. Remove what uses them, or make the controllers with other addresses: quorate destroy, then quorate up --prefix 10.N'
    }),
    'vagrant-disk-full': (p: { detail: string }) => ({
      message: `The disk is full: ${p.detail}`,
      fix: 'Free some space on the disk of the machines (for libvirt: /var/lib/libvirt/images), then repeat the command: it continues where it stopped.'
    }),
    'vagrant-libvirt-down': (p: { detail: string }) => ({
      message: `libvirt does not answer: ${p.detail}`,
      fix: 'Run: quorate doctor --engine vagrant --fix'
    }),
    'vagrant-failed': (p: { detail: string }) => ({
      message: `Vagrant failed: ${p.detail}`,
      fix: 'Repeat the command: it continues where it stopped. If it fails again: quorate doctor --engine vagrant'
    }),
    'vagrant-provider': (p: { provider: string; known: string }) => ({
      message: `Vagrant would make the machines with ${p.provider}, which cannot give a machine the networks that a controller needs.`,
      fix: `Install one of these and name it in VAGRANT_DEFAULT_PROVIDER: ${p.known}`
    }),
    'vagrant-memory': (p: { size: string; needed: string; has: string }) => ({
      message: `Three machines of size ${p.size} need ${p.needed} of memory; this machine has ${p.has}.`,
      fix: 'Use small ones: quorate destroy, then quorate --engine vagrant up. Containers need least: leave out --engine.'
    }),
    'vagrant-setup': (p: { detail: string }) => ({
      message: `A new machine could not be set up as a controller: ${p.detail}`,
      fix: 'The box has to be the Debian release of the controllers, and its first machine needs a network to download the packages of the labs. Check both, then repeat the command. It can use a mirror (quorate --mirror URL), and a proxy in http_proxy unless that has a loopback address. A box from quorate box build needs no network.'
    }),
    'vagrant-links': (_: object) => ({
      message: 'This provider of Vagrant cannot disconnect the networks of a running machine.',
      fix: 'Use libvirt or VirtualBox, which can.'
    }),
    'box-of-built-in': (_: object) => ({
      message:
        'The built-in course is in use. An update of Quorate replaces that course, so a box belongs in a course of your own.',
      fix: 'Name your course with --course DIR, or with quorate course use DIR. One file is enough for a course: see docs/teaching.md.'
    }),
    'box-url': (p: { url: string }) => ({
      message: `«${p.url}» is not a web address from which learners can download a box.`,
      fix: 'Put the file on a web server, and give its address after --url. The address begins with https:// or http://, and has no spaces.'
    }),
    'box-file': (p: { file: string; detail: string }) => ({
      message: `${p.file} is not a box that Quorate can use (${p.detail}).`,
      fix: 'Name a complete box: a tar archive with a metadata.json for VirtualBox, libvirt, VMware or Parallels. This command makes such a file: quorate box build --provider virtualbox'
    }),
    'box-not-listed': (p: { file: string; entry: string }) => ({
      message: `The box cannot be added to ${p.file}, because of the format of that file. Nothing was changed.`,
      fix: `Write this entry into the list «boxes» by hand: ${p.entry}`
    }),
    'box-unsupported': (p: { platform: string }) => ({
      message: `Building a box needs Debian or Ubuntu on a 64-bit Intel or AMD processor; this machine is ${p.platform}.`,
      fix: 'Build it on such a machine, and use the file here: quorate up --box FILE'
    }),
    'box-tools-missing': (p: { packages: string }) => ({
      message: `Programs that build a box are missing; install these packages: ${p.packages}.`,
      fix: `Run: quorate doctor --engine vagrant --fix. Or as root: apt-get install --no-install-recommends ${p.packages}`
    })
  }
} as const
