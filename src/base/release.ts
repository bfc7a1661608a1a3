/** Controllers can run these releases of Debian. Each release has the code name that its mirrors use. */
export const codeNames = { 12: 'bookworm', 13: 'trixie' } as const
export type Release = keyof typeof codeNames

export const releases: readonly Release[] = [12, 13]

/** A command line has the releases in this form. */
export const releaseNames: readonly `${Release}`[] = ['12', '13']

export const parseRelease = (name: `${Release}`): Release => (name === '12' ? 12 : 13)

/** A new testbed has this release, unless its course or its user chooses another release. */
export const defaultRelease: Release = 13
