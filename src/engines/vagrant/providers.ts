/** These providers can give a machine the three network cards of a testbed. They are in order of preference. */
export const providers: readonly string[] = ['libvirt', 'virtualbox', 'vmware_desktop', 'parallels']

/** Quorate can build a box for these providers. */
export const boxProviders = ['libvirt', 'virtualbox'] as const
export type BoxProvider = (typeof boxProviders)[number]
