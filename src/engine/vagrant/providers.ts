/** The providers that can give a machine the three network cards that a lab needs, in order of preference. */
export const providers: readonly string[] = ['libvirt', 'virtualbox', 'vmware_desktop', 'parallels']

/** The providers for which Quorate can build a box. */
export const boxProviders = ['libvirt', 'virtualbox'] as const
export type BoxProvider = (typeof boxProviders)[number]
