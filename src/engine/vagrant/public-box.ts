import type { Release } from '../../release.ts'
import type { Architecture } from '../image/recipe.ts'

/**
 * Debian's own box exists for Intel and AMD only, and that of Debian 13 not for VirtualBox. Bento's exists for more providers and
 * processors.
 */
const boxes = {
  12: { debian: 'debian/bookworm64', bento: 'bento/debian-12' },
  13: { debian: 'debian/trixie64', bento: 'bento/debian-13' }
} as const satisfies Record<Release, object>

/** The providers that can give a machine the three network cards that a lab needs, in order of preference. */
export const providers: readonly string[] = ['libvirt', 'virtualbox', 'vmware_desktop', 'parallels']

/** The providers for which Quorate can build a box. */
export const boxProviders = ['libvirt', 'virtualbox'] as const
export type BoxProvider = (typeof boxProviders)[number]

/** The providers for which Debian makes a box. */
const ofDebian: Readonly<Record<Release, readonly string[]>> = { 12: ['libvirt', 'virtualbox'], 13: ['libvirt'] }

/** The public box for a provider, or undefined where the provider cannot run a lab. */
export const publicBox = (
  provider: string,
  architecture: Architecture | undefined,
  release: Release
): string | undefined => {
  if (!providers.includes(provider)) return undefined
  const isDebians = architecture?.debian === 'amd64' && ofDebian[release].includes(provider)
  return boxes[release][isDebians ? 'debian' : 'bento']
}
