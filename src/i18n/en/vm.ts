type Kind = 'lima' | 'wsl'

const names = { lima: 'Lima', wsl: 'WSL' } as const

/** Adds the virtual machine to the advice of an error or finding, as the way out where containers cannot work. */
export const orInVm = (fix: string): string =>
  `${fix.replace(/\.$/, '')}. Or let Quorate run in one virtual machine with Debian 13: QUORATE_VM=lima quorate up`

export const vm = {
  plan: (kind: Kind) => `The controllers need Linux, so Quorate runs in one virtual machine on this computer. It will:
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
  removeQuestion:
    'Remove the virtual machine, with the controllers, their snapshots and the recordings of drills? Your progress is copied out first.',
  done: {
    stopped: 'The virtual machine is stopped. To go on: quorate up',
    absent: 'The virtual machine is removed. Your progress is kept, and goes into the next one.'
  }
} as const

export const vmErrors = {
  'vm-manager-missing': (p: { kind: Kind; leastVersion: string; version: string | undefined }) => ({
    message: `The controllers run in a Linux virtual machine, which needs ${names[p.kind]} ${p.leastVersion} or newer. This computer has ${p.version ?? 'none'}.`,
    fix: `${
      p.kind === 'lima'
        ? 'Run: brew install lima (or see https://lima-vm.io).'
        : `In PowerShell as administrator, run: ${p.version ? 'wsl --update' : 'wsl --install --no-distribution'}. Restart Windows if it asks for that.`
    } Then repeat the command. If you have Vagrant: quorate --engine vagrant`
  }),
  'vm-call-failed': (p: { call: string }) => ({
    message: `This call failed, for the reason that it has printed above: ${p.call}`,
    fix: 'Check the network and the free disk, then repeat the command: it continues where it stopped. You can also make the call by hand.'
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
    message: 'On Linux, Quorate runs in no virtual machine of its own.',
    fix: 'To stop the controllers: quorate down. To remove them: quorate destroy'
  })
} as const
