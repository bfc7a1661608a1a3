// These limits apply to the containers in which a learner is root.

/** These are the last two bytes of the `ioctl` requests that make a subvolume of btrfs. */
const newSubvolume = ['0x9401', '0x940e', '0x9417', '0x9418']

/** Other file systems answer with this code, ENOTTY. Programs then make a folder instead. */
const notSupported = 25

export const learnerLimits = {
  /** A container gets at most one processor. Below that, the kernel gives all containers equal shares. */
  'limits.cpu.allowance': '100ms/100ms',
  /** Files in a subvolume do not count for the limit of the disk, and anybody may make a subvolume. */
  'security.syscalls.deny': newSubvolume
    .map((request) => `ioctl errno ${notSupported} [1,${request},SCMP_CMP_MASKED_EQ,0xffff]`)
    .join('\n')
} as const

/** The root disk's speed is more than an installation needs, and a small part of a server's speed. */
export const diskSpeed = { 'limits.read': '200MB', 'limits.write': '50MB' } as const

/**
 * Each network card gets this limit. All traffic of a seat ends at one of its own cards, so a limit on receiving is
 * enough. A limit on sending needs a module that not every kernel has.
 */
export const cardSpeed = { 'limits.ingress': '500Mbit' } as const

/** A busy server needs less. The cap exists because a learner can fake slowness, which extends every time limit. */
export const maxSlowness = 4
