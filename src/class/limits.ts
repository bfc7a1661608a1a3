// Limits of the containers in which a learner is root.

/** The requests of `ioctl` that make a subvolume of btrfs, by their last two bytes. */
const newSubvolume = ['0x9401', '0x940e', '0x9417', '0x9418']

/** ENOTTY, the answer of other file systems: programs then make a folder. */
const notSupported = 25

export const learnerLimits = {
  /** At most one processor. Below that, the kernel gives all containers equal shares. */
  'limits.cpu.allowance': '100ms/100ms',
  /** Files in a subvolume do not count for the limit of the disk, and anybody may make one. */
  'security.syscalls.deny': newSubvolume
    .map((request) => `ioctl errno ${notSupported} [1,${request},SCMP_CMP_MASKED_EQ,0xffff]`)
    .join('\n')
} as const

/** Settings of the root disk: more than an installation needs, and a small part of what a server's disk does. */
export const diskSpeed = { 'limits.read': '200MB', 'limits.write': '50MB' } as const

/**
 * Settings of each network card. All traffic of a seat ends at one of its own cards, so a limit on receiving is enough. A limit
 * on sending needs a module that not every kernel has.
 */
export const cardSpeed = { 'limits.ingress': '500Mbit' } as const

/** More than a busy server needs. A learner can change the record and slow the controllers, and every time limit grows with that. */
export const maxSlowness = 4
